question: An article says that KRaft creates topics much faster, and that a slow ZooKeeper changes the controller. Is its author wrong?
command: claims
results: results/reference/kill-leader
answer:
  - Creating 1,000 topics takes 15 s with ZooKeeper and 2 s with KRaft. (the times depend on the hardware)
  - A slow ZooKeeper causes frequent controller changes. (the runs contradict the claim, but they tested only delays of up to 0.5 s)
  - after 1 to 3 s with KRaft. (the runs contradict the claim, but they tested only the default timeouts)
  - 7 inconclusive
reason: Other seconds on another machine, shorter delays and other timeouts refute none of these claims.
never:
  - 15 refuted
