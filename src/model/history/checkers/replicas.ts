import { createColumn } from '../column.ts';
import type { Operation } from '../entry.ts';
import { createOffsetIndex, type ValueIndex } from '../write-ledger.ts';
import { defineChecker } from './checker.ts';

/** One record as it was read from one replica. */
type ReplicaRecord = Operation & { kind: 'replica-read'; offset: number; broker: number };

const isReplicaRecord = (operation: Operation): operation is ReplicaRecord =>
  operation.kind === 'replica-read' && operation.offset !== undefined && operation.broker !== undefined;

interface Partition {
  replicas: ReturnType<typeof compareReplicas>;
  isr: readonly number[];
  /** A partition with one replica cannot have different ones. */
  replicaCount: number;
  /** Brokers that stopped answering before their replica was read to its end. */
  unread: Set<number>;
  /** The last record of the final read, and its offset. */
  lastRead: Operation | undefined;
  lastOffset: number;
}

/**
 * After healing, all replicas of a partition have the same records at the same offsets and from the same
 * leader epochs. Each offset at which they differ is a finding. So is each replica that ends before the final
 * read did, unless its broker did not answer.
 *
 * Records are compared between replicas only, because the final read skips aborted records. The checker
 * passes only if every replica in the ISR was read, and at least two of each partition that has several.
 */
export const replicasAgree = defineChecker('replicas-agree', ({ writes, findings }) => {
  const partitions = new Map<number, Partition>();
  /** Brokers of which any replica was read. */
  const brokers = new Set<number>();
  const getPartition = (partition: number): Partition => {
    const known = partitions.get(partition);
    if (known !== undefined) return known;
    const replicas = compareReplicas(writes, (finding, proof) => findings.add(finding, () => proof));
    const created = {
      replicas,
      isr: [],
      replicaCount: 0,
      unread: new Set<number>(),
      lastRead: undefined,
      lastOffset: -1,
    };
    partitions.set(partition, created);
    return created;
  };
  return {
    addEvent(event) {
      if (event.kind === 'leadership') {
        const partition = getPartition(event.partition);
        partition.isr = event.isr;
        // Older histories have only the ISR, which may have shrunk.
        partition.replicaCount = event.replicas?.length ?? Math.max(partition.replicaCount, event.isr.length);
      }
      if (event.kind === 'replica-unread') getPartition(event.partition).unread.add(event.broker);
    },
    addOperation(operation) {
      const { kind, partition, offset } = operation;
      if (isReplicaRecord(operation)) {
        brokers.add(operation.broker);
        getPartition(partition).replicas.add(operation);
      } else if (kind === 'read' && offset !== undefined && offset > getPartition(partition).lastOffset) {
        Object.assign(getPartition(partition), { lastRead: operation, lastOffset: offset });
      }
    },
    finish(all) {
      for (const { replicas, isr, unread, lastRead, lastOffset } of partitions.values()) {
        // An empty replica has no records, but it was read if others of its broker were.
        const read = new Set([...replicas.last.keys(), ...isr.filter((broker) => brokers.has(broker))]);
        for (const broker of [...read].filter((each) => !unread.has(each))) {
          const last = replicas.last.get(broker);
          if (lastRead === undefined || (last?.offset ?? -1) >= lastOffset) continue;
          const end = last === undefined ? 'is empty' : `ends at offset ${last.offset}`;
          all.add(
            `the replica on broker ${broker} ${end}, but reading the partition at the end of the run returned records up to offset ${lastOffset}`,
            () => (last === undefined ? [lastRead] : [last, lastRead]),
          );
        }
      }
    },
    hasEvidence() {
      const withRecords = [...partitions.values()].filter((each) => each.lastOffset >= 0);
      return (
        withRecords.length > 0 &&
        withRecords.every(
          ({ replicas: { last }, isr, replicaCount, unread }) =>
            last.size > (replicaCount === 1 ? 0 : 1) &&
            unread.size === 0 &&
            isr.every((broker) => last.has(broker)),
        )
      );
    },
  };
});

/**
 * Compares the replicas of a partition record by record. Each replica is read in order of offset, but
 * replicas may be read one after the other or at once. Each offset is reported once, however many replicas
 * differ there.
 */
function compareReplicas(values: ValueIndex, report: (finding: string, proof: ReplicaRecord[]) => void) {
  /** The record of the first replica that was read at each offset. */
  const known = createReplicaRecords(values);
  /** By broker, the last record so far. */
  const last = new Map<number, ReplicaRecord>();
  const isReported = createColumn();

  const reportOnce = (offset: number, finding: string, getProof: () => ReplicaRecord[]) => {
    if (isReported.get(offset) === 1) return;
    isReported.set(offset, 1);
    report(`replicas differ: ${finding}`, getProof());
  };
  const reportMissing = (broker: number, offset: number, getProof: () => ReplicaRecord) =>
    reportOnce(offset, `broker ${broker} has no record at offset ${offset}, but another broker does`, () => [
      getProof(),
    ]);

  return {
    last,
    add(record: ReplicaRecord): void {
      const { broker, offset } = record;
      const lastOffset = last.get(broker)?.offset ?? -1;
      // The same record was read again.
      if (offset <= lastOffset) return;
      last.set(broker, record);
      for (let between = lastOffset + 1; between < offset; between++) {
        if (known.has(between)) reportMissing(broker, between, () => known.at(between));
      }
      if (!known.has(offset)) {
        known.put(record);
        for (const [other, { offset: reached }] of last) {
          if (reached > offset) reportMissing(other, offset, () => record);
        }
      } else if (!known.isSame(record)) {
        const other = known.at(offset);
        reportOnce(offset, `${formatRecord(other)}, ${formatRecord(record)}`, () => [other, record]);
      }
    },
  };
}

function formatRecord({ broker, value, leaderEpoch, corrupted }: ReplicaRecord): string {
  const damage = corrupted ? ', corrupted' : '';
  return `broker ${broker} has ${value} from leader epoch ${leaderEpoch ?? 'unknown'}${damage}`;
}

/** One replica-read by offset, in columns. */
function createReplicaRecords(values: ValueIndex) {
  const records = createOffsetIndex(values);
  const brokers = createColumn();
  const readAtNs = createColumn();
  const corrupted = createColumn();
  /** By broker, the process that read its replica, and the partition. */
  const readers = new Map<number, Pick<Operation, 'process' | 'partition'>>();
  return {
    has: (offset: number) => records.at(offset) !== undefined,
    put(record: ReplicaRecord): void {
      const { offset, broker, partition, process } = record;
      records.put(offset, record.value, record.leaderEpoch);
      brokers.set(offset, broker);
      readAtNs.set(offset, record.completedNs);
      if (record.corrupted === true) corrupted.set(offset, 1);
      if (!readers.has(broker)) readers.set(broker, { process, partition });
    },
    /**
     * Whether a record equals the known one at its offset. Leader epochs are compared only if both are known.
     */
    isSame(record: ReplicaRecord): boolean {
      const { offset, value, leaderEpoch } = record;
      const known = records.at(offset)!;
      const areEpochsKnown = known.leaderEpoch !== undefined && leaderEpoch !== undefined;
      if (areEpochsKnown && known.leaderEpoch !== leaderEpoch) return false;
      const isSameDamage = (corrupted.get(offset) === 1) === (record.corrupted === true);
      return isSameDamage && known.row === values.rowOf(value);
    },
    at(offset: number): ReplicaRecord {
      const { row, leaderEpoch } = records.at(offset)!;
      const broker = brokers.get(offset);
      const ns = readAtNs.get(offset);
      return {
        type: 'operation',
        kind: 'replica-read',
        ...readers.get(broker)!,
        scheduledNs: ns,
        invokedNs: ns,
        completedNs: ns,
        outcome: 'ok',
        value: values.valueAt(row),
        broker,
        offset,
        ...(leaderEpoch !== undefined && { leaderEpoch }),
        ...(corrupted.get(offset) === 1 && { corrupted: true }),
      };
    },
  };
}
