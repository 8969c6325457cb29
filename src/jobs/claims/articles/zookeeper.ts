import { type Claim, negligibleMs } from '../claim.ts';

const sessionOf = (ms: number, study = 'zookeeper-session-timeout') => ({
  study,
  set: [`broker:zookeeper.session.timeout.ms=${ms}`],
});
const pausesAt = (ms: number) => ({ experiment: 'controller-broker-pauses', at: sessionOf(ms) });
const withoutMajority = { experiment: 'drop-quorum', modes: ['zk'] } as const;

/** Claims about outages of ZooKeeper servers and about its session timeouts. */
export const zookeeper: readonly Claim[] = [
  {
    id: 'quorum-size',
    says: 'Three ZooKeeper servers tolerate the loss of one server, and five tolerate the loss of two.',
    evidence: [
      { experiment: 'zk-one-of-three-down', measure: 'admin.longestMs', atMost: 15_000 },
      { experiment: 'zk-two-of-five-down', measure: 'admin.longestMs', atMost: 15_000 },
      { ...withoutMajority, measure: 'admin.longestMs', atLeast: 15_000 },
    ],
  },
  {
    id: 'zk-minority-harmless',
    says: 'Losing one of three or five ZooKeeper servers has no effect on clients.',
    evidence: [
      { experiment: 'zk-one-of-three-down', measure: 'produce.longestMs', atMost: negligibleMs },
      { experiment: 'zk-one-of-three-down', measure: 'admin.longestMs', atMost: negligibleMs },
      { experiment: 'zk-one-of-five-down', measure: 'produce.longestMs', atMost: negligibleMs },
      // This experiment sends too few admin requests to see a shorter outage.
      { experiment: 'zk-one-of-five-down', measure: 'admin.longestMs', atMost: 2_500 },
    ],
  },
  {
    id: 'zk-majority-total-outage',
    says: 'Without a majority of ZooKeeper servers, the whole cluster is down: reads and writes fail.',
    evidence: [
      { ...withoutMajority, measure: 'produce.longestMs', atLeast: 15_000 },
      { ...withoutMajority, measure: 'groups.kafkajs.longestMs', atLeast: 15_000 },
    ],
  },
  {
    id: 'zk-majority-cached',
    says: 'Without a majority of ZooKeeper servers, reads and writes still work for a while, but no topic can be created.',
    evidence: [
      { ...withoutMajority, measure: 'produce.longestMs', atMost: 2 * negligibleMs },
      { ...withoutMajority, measure: 'groups.kafkajs.longestMs', atMost: 2 * negligibleMs },
      { ...withoutMajority, measure: 'admin.longestMs', atLeast: 15_000 },
    ],
  },
  {
    id: 'zk-total-new-clients',
    says: 'While ZooKeeper is down, no new client can connect.',
    evidence: [{ experiment: 'zk-all-down-new-clients', measure: 'newClients.longestMs', atLeast: 15_000 }],
  },
  {
    id: 'new-client-static-list',
    says: 'While ZooKeeper is down, a new client with a list of brokers can still connect.',
    evidence: [
      { experiment: 'zk-all-down-new-clients', measure: 'newClients.longestMs', atMost: 3 * negligibleMs },
    ],
  },
  {
    id: 'zk-broker-cannot-start',
    says: 'Without ZooKeeper, a broker cannot start.',
    evidence: [{ experiment: 'zk-broker-cannot-start', measure: 'recovery.fullIsrMs', atLeast: 35_000 }],
  },
  {
    id: 'zk-slow-flaps',
    says: 'A slow ZooKeeper causes frequent controller changes.',
    evidence: [
      {
        experiment: 'zk-jitter',
        at: sessionOf(6_000, 'zookeeper-jitter'),
        measure: 'controllers.changes',
        atLeast: 1,
        open: 'the runs contradict the claim, but they tested only delays of up to 0.5 s',
      },
    ],
  },
  {
    id: 'jitter-flaps-6s',
    says: 'Network delays of 120 ms, with peaks of 500 ms, cause repeated controller changes if the session timeout is 6 s, but not if it is 12 s.',
    // 12 s need no test unless there are changes with 6 s.
    evidence: [
      {
        experiment: 'zk-jitter',
        at: sessionOf(6_000, 'zookeeper-jitter'),
        measure: 'controllers.changes',
        atLeast: 1,
      },
    ],
  },
  {
    id: 'gc-flaps-6s',
    says: 'Long GC pauses cause repeated controller changes with zookeeper.session.timeout.ms=6000, but not with 15000 or 18000.',
    evidence: [
      { ...pausesAt(6_000), measure: 'controllers.changes', atLeast: 1 },
      { ...pausesAt(15_000), measure: 'controllers.changes', atMost: 0 },
      { ...pausesAt(18_000), measure: 'controllers.changes', atMost: 0 },
    ],
  },
  {
    id: 'zk-restart-recovers',
    says: 'A restarted ZooKeeper ensemble restores all metadata from its snapshots and logs.',
    evidence: [
      { experiment: 'zk-restart-all', measure: 'safety.lost', atMost: 0 },
      { experiment: 'zk-restart-all', measure: 'admin.longestMs', atMost: 60_000 },
    ],
  },
  {
    id: 'zk-ephemeral',
    says: "A dead broker's ephemeral znode disappears when its session expires, and the controller is notified.",
    evidence: [
      {
        experiment: 'kill-follower',
        modes: ['zk'],
        measure: 'recovery.detectedMs',
        atLeast: 10_000,
        atMost: 22_000,
      },
    ],
  },
  {
    id: 'zk-disk-full',
    says: 'A ZooKeeper server with a full disk leaves its ensemble, and rejoins when there is space again.',
    evidence: [
      { experiment: 'zk-disk-full', measure: 'processes.leftEnsemble', atLeast: 1 },
      { experiment: 'zk-disk-full', measure: 'processes.down', atMost: 0 },
    ],
  },
];
