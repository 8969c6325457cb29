question: Would our alerts have woken somebody in every long outage?
results: results/reference/alerts
command: report RESULTS
answer:
  - An alert fired in 14 of 35 failures that made writes unavailable for at least this long.
  - reformat kraft 3.9.2 32.3 s and 1,041 records lost; the first alert would have fired after 30.7 s
reason: >-
  An alert that would have fired if the failure had lasted woke nobody. In 21 of 35 failures writes were back, or
  records lost, before any alert fired.
