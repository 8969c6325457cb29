question: Our brokers never pause for a second. Should broker.session.timeout.ms be 9 s or 3 s?
command: recommend RESULTS --longest-pause 900ms
results: results/reference/broker-session-timeout
answer:
  - "Recommended: broker.session.timeout.ms=3000."
  - Unlike the default, 3000 triggers an election after a pause of 3.2 s
  - Also set broker.heartbeat.interval.ms=1000
  - There are no lines to paste, because broker.session.timeout.ms below its default is safe only with acks=all
reason: Writes return 6.7 s sooner after a death, and such pauses cost no election. With the default heartbeats, one lost heartbeat would.
never:
  - "Recommended: broker.session.timeout.ms=9000"
