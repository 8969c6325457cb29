question: Our brokers pause for up to 5 s. Should broker.session.timeout.ms be 9 s or 3 s?
command: recommend RESULTS --longest-pause 5s
results: results/reference/broker-session-timeout
answer:
  - "Recommended: broker.session.timeout.ms=9000 (Kafka's default)."
  - With 3000, writes would be unavailable for 1.9 s instead of 8.6 s after kill-leader
  - But this pause triggered an election in 3 of 3 runs with 3000.
reason: With 3 s and with 6 s, such pauses move all leaders of the broker. The team also learns what it gives up to avoid that.
never:
  - "Recommended: broker.session.timeout.ms=6000"
  - "Recommended: broker.session.timeout.ms=18000"
