question: Our brokers never pause for a second. Should broker.session.timeout.ms be 9 s or 3 s?
command: recommend RESULTS --longest-pause 900ms
results: results/reference/broker-session-timeout
answer:
  - "Recommended: broker.session.timeout.ms=3000."
  - Unlike the default, 3000 triggers an election after a pause of 3.2 s
  - "server.properties of the brokers: broker.heartbeat.interval.ms=1000"
reason: Writes return 6.7 s sooner after a death, and such pauses cost no election. With the default heartbeats, one lost heartbeat would.
never:
  - "Recommended: broker.session.timeout.ms=9000"
