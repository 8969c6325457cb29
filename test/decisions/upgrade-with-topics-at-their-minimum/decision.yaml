question: May we upgrade from 3.9.2 to 4.4.0? "kafka-topics.sh --describe" shows a topic with one replica, and one with min.insync.replicas=3.
command: report RESULTS
answer:
  - "No-go, Kafka 3.9.2 to 4.4.0 in KRaft:"
  - "Topic legacy has only 1 replica, so it is offline whenever its broker restarts (measured: up to 14.2 s)"
  - "Writes to payments require 3 of 3 replicas, so every broker restart blocks them (measured: up to 14.2 s)"
  - exit status 1
reason: >-
  The measured topic was nearly always available. But nobody can write to these two while a broker restarts, and in production that takes
  longer than here.
never:
  - "Go, Kafka"
