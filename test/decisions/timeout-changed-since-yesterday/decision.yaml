question: Our brokers got another configuration yesterday. Is anything worse?
command: report RESULTS/tuesday --since RESULTS/monday
answer:
  - >-
    Worse than before: 1 of 1 experiment. kill-leader kraft: writes unavailable 17.4 s instead of 6.0 s Changed since
    then: controller:broker.session.timeout.ms 6000 -> 18000
reason: >-
  One run of each night is enough here, because the outage is far outside its usual range.
never:
  - Nothing got worse
  - may be due to chance
