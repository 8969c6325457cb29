import type { Claim } from '../claim.ts';

/** Claims about leader elections and the durability of acknowledged records. */
export const replication: readonly Claim[] = [
  {
    id: 'smallest-id-leads',
    says: 'The new leader is the in-sync replica with the smallest broker id.',
    evidence: [
      { experiment: 'first-in-list-leads', measure: 'replication.electedSmallestId', atLeast: 1 },
      { experiment: 'first-in-list-leads', measure: 'replication.electedFirstInList', atMost: 0 },
    ],
  },
  {
    id: 'first-in-list-leads',
    says: 'The new leader is the first in-sync replica in the replica list.',
    evidence: [
      { experiment: 'first-in-list-leads', measure: 'replication.electedFirstInList', atLeast: 1 },
      { experiment: 'first-in-list-leads', measure: 'replication.electedSmallestId', atMost: 0 },
    ],
  },
  {
    id: 'unclean-trades-loss',
    says: 'With unclean.leader.election.enable=true, a partition recovers but loses records. With false, the partition stays offline and loses no records.',
    evidence: [
      { experiment: 'unclean-on', measure: 'safety.lost', atLeast: 1 },
      { experiment: 'unclean-off', measure: 'safety.lost', atMost: 0 },
    ],
  },
  {
    id: 'min-isr-refuses',
    says: 'With one in-sync replica and min.insync.replicas=2, writes with acks=all fail with NotEnoughReplicas until the other replicas have caught up.',
    evidence: [
      { experiment: 'not-enough-replicas', measure: 'errors.NOT_ENOUGH_REPLICAS', atLeast: 1 },
      { experiment: 'not-enough-replicas', measure: 'safety.lost', atMost: 0 },
      { experiment: 'not-enough-replicas', measure: 'recovery.fullIsrMs', atMost: 120_000 },
    ],
  },
  {
    id: 'graceful-vs-kill',
    says: 'A controlled shutdown causes a shorter outage than a killed broker.',
    evidence: [
      { experiment: 'stop-leader', measure: 'produce.longestMs', atMost: 5_000 },
      { experiment: 'kill-leader', measure: 'produce.longestMs', atLeast: 5_000 },
    ],
  },
  {
    id: 'preferred-leader',
    says: 'Electing the preferred leaders restores the leader balance after a failure.',
    evidence: [{ experiment: 'preferred-leader', measure: 'replication.leaderChanges', atLeast: 2 }],
  },
];
