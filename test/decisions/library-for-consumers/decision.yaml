question: Does it matter which client library our consumers use, if a broker dies?
page: docs/guides/clients.md
answer:
  - "**For consumers it does.**"
reason: Groups waited for 15.6 s with kafkajs, and not at all with Java.
never:
  - If a broker dies or restarts, the library hardly matters.**
