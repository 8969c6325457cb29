question: Is anything worse than last night?
command: report RESULTS/tuesday --since RESULTS/monday
answer:
  - >-
    Worse than before: 1 of 1 experiment. kill-follower zk: "writes become unavailable" failed (new failure)
reason: A run that passed yesterday and fails today comes first, whatever its numbers are.
never:
  - Nothing got worse
