question: Should broker.session.timeout.ms be 9 s or 3 s? Nobody knows how long our brokers pause.
command: recommend RESULTS
results: results/reference/broker-session-timeout
answer:
  - "Recommended: broker.session.timeout.ms=9000 (Kafka's default)."
  - 3000 if the pause is at most 1.0 s, 6000 if the pause is at most 3.2 s, 9000 if the pause is at most 7.0 s. A longer pause can trigger an election. 18000 tolerates 10.2 s
reason: Without the pauses, nothing speaks against the default. The team learns which number decides.
never:
  - 9000 if the pause is longer
  - "Recommended: broker.session.timeout.ms=18000"
