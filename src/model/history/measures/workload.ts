import { memoize } from '../../../base/memoize.ts';
import type { Operation } from '../entry.ts';
import { type Fold, filterEntries } from './fold.ts';

/** The workload that sends raw attempts without retries. The cluster is measured by it. */
export const probeWorkload = 'probe';

/** Each of its transactions writes one record to every partition. */
export const transactionsWorkload = 'transactions';

/** "Unavailable" is what a client feels that gives up each attempt after this time, and asks again. */
export const defaultProbeTimeoutMs = 2_000;

/** The workloads that write and read in a zone. */
export const zoneWorkloads = (zone: string) => ({ writer: `zone-${zone}`, reader: `zone-${zone}-reader` });

/** The consumer group that every run has. A number follows in its name. */
export const groupOfRun = 'kafka-chaos-consumer';

/** The workload of a process: `kafkajs` for `kafkajs-2`, which writes to partition 2. */
export const getWorkload = ({ process }: Operation): string => removePartition(process);

const removePartition = memoize((process) => process.replace(/-\d+$/, ''));

/** Hides the produce operations of other workloads. All other entries pass. */
export function filterWorkload<T>(workload: string, fold: Fold<T>): Fold<T> {
  return filterEntries(
    fold,
    (entry) => entry.type === 'event' || entry.kind !== 'produce' || getWorkload(entry) === workload,
  );
}

/** Hides the reads in other zones than this one; without a zone, those in all zones. */
export function filterReads<T>(zone: string | undefined, fold: Fold<T>): Fold<T> {
  return filterEntries(
    fold,
    (entry) =>
      entry.type === 'event' ||
      entry.kind !== 'fetch' ||
      /^zone-(.+)-reader-\d+$/.exec(entry.process)?.[1] === zone,
  );
}

/**
 * Hides the second of the three requests in each round of the admin probe. It describes a topic, which any
 * broker answers from its cache, so it does not show whether there is a controller.
 */
export function ignoreTopicQueries<T>(fold: Fold<T>): Fold<T> {
  return filterEntries(fold, (entry) => {
    if (entry.type !== 'operation' || entry.kind !== 'administer') return true;
    return Number(/^admin\/(\d+)$/.exec(entry.value)?.[1]) % 3 !== 1;
  });
}
