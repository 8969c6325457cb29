question: Our producers hang for 30 s when a machine freezes. Shall we lower their request timeout?
page: docs/findings.md
answer:
  - Lower the request timeout only for idempotent producers.
  - above `replica.lag.time.max.ms` (30 s)
reason: >-
  A retry of a write that was only late can write the record twice, unless the producer is idempotent. On a slow disk, the median write
  took 13 s.
never:
  - "**Lower it:**"
