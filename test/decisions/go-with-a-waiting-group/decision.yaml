question: What will the owners of our services notice when we upgrade?
results: results/reference/upgrade
command: report RESULTS
answer:
  - "Go, Kafka 3.9.2 to 4.3.1 in KRaft:"
  - "No acknowledged record was lost"
  - "Writes were unavailable for 865 ms to 1.2 s"
  - "A kafkajs consumer group received no records for up to 35.9 s"
reason: Writes were away for a second, but a consumer group waited for half a minute. People who read only the first number are surprised.
