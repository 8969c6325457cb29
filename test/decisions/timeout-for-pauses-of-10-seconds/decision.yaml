question: Our brokers pause for up to 10 s. Do we need a longer broker.session.timeout.ms?
command: recommend RESULTS --longest-pause 10s
results: results/reference/broker-session-timeout
answer:
  - "Recommended: broker.session.timeout.ms=9000 (Kafka's default)."
  - With 18000, writes would be unavailable for 17.2 s instead of 8.6 s after kill-leader, and for 10.5 s instead of 8.6 s during a pause
reason: Only 18 s avoids the election, but clients then wait longer in both cases.
never:
  - "Recommended: broker.session.timeout.ms=18000"
