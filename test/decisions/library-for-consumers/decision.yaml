question: Does it matter which client library our consumers use, if a broker dies?
page: docs/findings.md
answer:
  - the library hardly matters for producers, but it matters for consumers.
reason: Groups of kafkajs and @platformatic/kafka resumed many seconds after the cluster was back, and Java groups within a second.
never:
  - the library hardly matters.**
