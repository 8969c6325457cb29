/**
 * The events of the background load. A history has no entry for its records, only totals. Rates are in bytes
 * per second.
 */

import { z } from 'zod';
import { bytes, count, rate, rateOrNull } from '../../model/history/measures/schema.ts';
import type { EventFields } from '../../model/history/validate.ts';

/** Sizes and rates count only the values of the records. */
export const loadShape = z.object({
  bytesPerSecond: rate('Requested rate of the load, in bytes per second'),
  recordBytes: bytes('Size of the value of each record, in bytes'),
  partitions: count("Partitions of the load's topic"),
  replicationFactor: count("Replication factor of the load's topic"),
  brokers: count('Number of brokers'),
  consumers: count('Consumers that each read the whole load'),
  dataBytes: bytes('Data that was written before the run, in bytes'),
  capacity: rateOrNull("Limit of each broker's network in each direction, in bytes per second; null if none"),
  replicationThrottle: rateOrNull('Replication throttle of each broker, in bytes per second; null if none'),
});
export type LoadShape = z.output<typeof loadShape>;

/** What the load generator did in the last `forMs`, about a second, and its state at the end of that time. */
export interface LoadTotals {
  forMs: number;
  /** Acknowledged. */
  writtenBytes: number;
  lostRecords: number;
  /** From the time at which the records were due. */
  latencies: [ms: number, records: number][];
  /** Failed requests, by Kafka's name of the error. For fetch requests, the name begins with `FETCH_`. */
  errors: Record<string, number>;
  /** Due, and not acknowledged yet. */
  backlogBytes: number;
  /** The age of the oldest record of the backlog. */
  waitMs: number;
  /** The longest time for which a partition has not accepted its batch. */
  silentMs: number;
  /** Acknowledged, and not read yet by the slowest consumer. */
  lagBytes: number;
  /** The share of the time in which the generator's only thread was working. */
  generatorBusy: number;
}

export interface LoadSample extends LoadTotals {
  /** The same for all processors of the test machine. */
  machineBusy: number;
}

/** A broker's replicas of the load's topic. The sizes are null if the broker did not report them. */
export interface BrokerReplicas {
  id: number;
  /** Whether it is in the cluster's metadata. */
  isOnline: boolean;
  /** How many of its replicas are not in the ISR. */
  outOfSync: number;
  bytes: number | null;
  /** What these replicas still have to copy. */
  missingBytes: number | null;
}

type LoadEventBody =
  | ({ kind: 'load-began'; processors: number } & LoadShape)
  | ({ kind: 'load' } & LoadSample)
  | { kind: 'load-replicas'; brokers: BrokerReplicas[] }
  /** The processor time that each broker has used since it started. */
  | { kind: 'load-cpus'; usedMs: number[] };

declare module '../../base/extension-types.ts' {
  interface AddedEvents {
    load: LoadEventBody;
  }
}

export const events: EventFields<LoadEventBody> = {
  'load-began': { bytesPerSecond: 'number', recordBytes: 'number', brokers: 'number' },
  load: { forMs: 'number', writtenBytes: 'number', latencies: 'array', errors: 'object' },
  'load-replicas': { brokers: 'array' },
  'load-cpus': { usedMs: 'array' },
};
