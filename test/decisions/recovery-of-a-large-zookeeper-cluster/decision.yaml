question: We have 100,000 partitions on ZooKeeper. An article says that a failover takes minutes. Is that wrong?
command: claims
results: results/reference/unavailable
answer:
  - Recovery takes minutes with ZooKeeper and seconds with KRaft.
  - zk 3.9.2 the runs contradict the claim, but they tested only clusters with few partitions
reason: >-
  All runs have few partitions. A new controller needed 2.6 to 3.8 s more for 3,000 of them, so a large cluster can need minutes.
never:
  - Recovery takes minutes with ZooKeeper and seconds with KRaft. (zk 3.9.2 refuted, kraft
