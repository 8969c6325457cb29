question: >-
  May we upgrade from 3.9.2 to 4.4.0? Our brokers have default.replication.factor=3 and min.insync.replicas=3.
command: report RESULTS
answer:
  - "No-go, Kafka 3.9.2 to 4.4.0 in KRaft:"
  - >-
    min.insync.replicas=3 requires all 3 replicas of a topic, so every broker restart blocks
    writes (measured: 13.3 to 13.6 s)
  - 1. Set min.insync.replicas=2 on the brokers.
  - exit status 1
reason: >-
  With 3 of 3 replicas required, every restart of a broker stops all writes to its partitions, for as long as it lasts.
never:
  - "Go, Kafka"
  - limit 10.0 s
