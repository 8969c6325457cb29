import type { Mode } from '../../../model/cluster/mode.ts';
import { type Claim, negligibleMs, openReasons } from '../claim.ts';

const inMode = (experiment: string, mode: Mode) => ({ experiment, modes: [mode] });
const electionWithZooKeeper = {
  experiment: 'zk-controller-killed',
  measure: 'controllers.electedMs',
} as const;
const electionWithKRaft = {
  ...inMode('kill-controller', 'kraft'),
  measure: 'controllers.electedMs',
} as const;

const detection = (mode: Mode) =>
  ({
    ...inMode('kill-leader', mode),
    measure: 'recovery.detectedMs',
    open: openReasons.otherTimeouts,
  }) as const;

/** Claims about the loss of controllers, the time until another takes over, and their load. */
export const controllers: readonly Claim[] = [
  {
    id: 'controller-loss-no-data-impact',
    says: 'Losing the controller does not affect reads and writes. Only metadata changes are delayed.',
    evidence: [
      { ...inMode('kill-controller', 'kraft'), measure: 'produce.longestMs', atMost: negligibleMs },
      { ...inMode('kill-controller', 'kraft'), measure: 'groups.kafkajs.longestMs', atMost: negligibleMs },
      { experiment: 'zk-controller-killed', measure: 'produce.longestMs', atMost: negligibleMs },
    ],
  },
  {
    id: 'no-controller-no-topics',
    says: 'Without a controller, topics cannot be created and leaders cannot be elected.',
    evidence: [
      { experiment: 'all-controllers-down', measure: 'admin.longestMs', atLeast: 12_000 },
      { experiment: 'leader-dies-without-quorum', measure: 'produce.longestMs', atLeast: 24_000 },
    ],
  },
  {
    id: 'kraft-quorum-lost',
    says: 'Without a majority of controllers, metadata cannot change and the cluster is unavailable.',
    evidence: [
      { ...inMode('drop-quorum', 'kraft'), measure: 'admin.longestMs', atLeast: 10_000 },
      { ...inMode('drop-quorum', 'kraft'), measure: 'produce.longestMs', atLeast: 10_000 },
    ],
  },
  {
    id: 'failover-30-120-vs-1',
    says: 'Controller failover takes 30 to 120 s with ZooKeeper, and less than 1 s with KRaft.',
    evidence: [
      { ...electionWithZooKeeper, atLeast: 30_000, atMost: 120_000, open: openReasons.largeClusters },
      { ...electionWithKRaft, atMost: 1_000 },
    ],
  },
  {
    id: 'failover-seconds-vs-ms',
    says: 'Controller failover takes seconds with ZooKeeper, and milliseconds with KRaft.',
    evidence: [
      { ...electionWithZooKeeper, atLeast: 1_000, atMost: 60_000 },
      { ...electionWithKRaft, atMost: 999 },
    ],
  },
  {
    id: 'election-timeouts',
    says: 'With controller.quorum.election.timeout.ms=1000 and fetch.timeout.ms=2000, controller failover takes 1 to 2 s.',
    evidence: [
      { experiment: 'election-timeouts', measure: 'controllers.electedMs', atLeast: 500, atMost: 2_500 },
    ],
  },
  {
    id: 'detection-6-12-vs-1-3',
    says: 'A dead broker is detected after 6 to 12 s with ZooKeeper, and after 1 to 3 s with KRaft.',
    evidence: [
      { ...detection('zk'), atLeast: 6_000, atMost: 12_000 },
      { ...detection('kraft'), atLeast: 1_000, atMost: 3_000 },
    ],
  },
  {
    id: 'recovery-minutes-vs-seconds',
    says: 'Recovery takes minutes with ZooKeeper and seconds with KRaft.',
    evidence: [
      {
        ...inMode('kill-leader', 'zk'),
        measure: 'recovery.firstAckMs',
        atLeast: 60_000,
        open: openReasons.largeClusters,
      },
      { ...inMode('kill-leader', 'kraft'), measure: 'recovery.firstAckMs', atMost: 60_000 },
    ],
  },
  {
    id: 'create-1000-topics',
    says: 'Creating 1,000 topics takes 15 s with ZooKeeper and 2 s with KRaft.',
    evidence: [
      {
        ...inMode('create-1000-topics', 'zk'),
        measure: 'actions.createTopicsMs',
        atLeast: 10_000,
        atMost: 20_000,
        open: openReasons.otherMachines,
      },
      {
        ...inMode('create-1000-topics', 'kraft'),
        measure: 'actions.createTopicsMs',
        atMost: 3_000,
        open: openReasons.otherMachines,
      },
    ],
  },
  {
    id: 'load-partitions',
    // For 3,000 partitions that would be 1.35 s and 0.15 s.
    says: 'A new controller loads 100,000 partitions in 45 s with ZooKeeper and in 5 s with KRaft (tested with 3,000 partitions).',
    evidence: [
      {
        ...inMode('load-3000-partitions', 'zk'),
        measure: 'controllers.loadingMs',
        atLeast: 700,
        atMost: 2_700,
        open: openReasons.otherMachines,
      },
      {
        ...inMode('load-3000-partitions', 'kraft'),
        measure: 'controllers.servesMs',
        atMost: 300,
        open: 'KRaft does not report the loading time separately, so the measured time also includes the election',
      },
    ],
  },
  {
    id: 'controller-memory',
    // 20 and 5 KB for each partition.
    says: 'For 100,000 partitions, the controller needs 2 GB of memory with ZooKeeper and 500 MB with KRaft (tested with 3,000 partitions; scaled to that size, the claim is 60 MB with ZooKeeper and 15 MB with KRaft).',
    evidence: [
      { ...inMode('controller-memory', 'zk'), measure: 'heap.grownBytes', atLeast: 60_000_000 },
      { ...inMode('controller-memory', 'kraft'), measure: 'heap.grownBytes', atMost: 15_000_000 },
    ],
  },
];
