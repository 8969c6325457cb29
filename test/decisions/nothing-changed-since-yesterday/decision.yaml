question: Is anything worse than last night?
results: test/decisions/timeout-changed-since-yesterday
command: report RESULTS/monday --since test/decisions/timeout-changed-since-yesterday/monday
answer:
  - Nothing got worse in 1 experiment.
reason: Both nights have the same numbers.
never:
  - Worse than before
  - Changed since then
