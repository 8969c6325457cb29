/**
 * The probes of one place, such as a zone: a writer, and a reader of what it wrote. Both send single attempts
 * without retries.
 */
import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import type { Acks } from '../requests/attempt.ts';
import type { LeaderOptions } from '../requests/leaders.ts';
import type { Isolation } from '../requests/log-requests.ts';
import { rawProducer } from '../requests/raw-producer.ts';
import { rawReader } from '../requests/raw-reader.ts';
import { type Probe, type ProbeOptions, startProbe } from './probe.ts';

/**
 * How often the clients of a zone write to each partition and read from it. There are several zones, so it is
 * seldom.
 */
export const zoneIntervalMs = 200;

interface ProbesOptions
  extends Omit<LeaderOptions, 'clientId'>,
    Pick<ProbeOptions, 'partitions' | 'intervalMs' | 'brokerAt' | 'record' | 'maxInFlight'> {
  acks: Acks;
  isolation: Isolation;
}

export function probesAt(clock: RunClock, { acks, isolation, ...options }: ProbesOptions) {
  const newestOffsets = new Map<number, number>();
  const recordWrite = (write: Operation) => {
    if (write.outcome === 'ok' && write.offset !== undefined)
      newestOffsets.set(write.partition, write.offset);
    options.record(write);
  };
  return {
    async startWriter(name: string): Promise<Probe> {
      const producer = await rawProducer({ ...options, acks, clientId: `kafka-chaos-${name}` });
      return startProbe(clock, { ...options, name, producer, record: recordWrite });
    },
    async startReader(name: string): Promise<Probe> {
      const newestOffset = (partition: number) => newestOffsets.get(partition);
      const producer = await rawReader({
        ...options,
        isolation,
        newestOffset,
        clientId: `kafka-chaos-${name}`,
      });
      return startProbe(clock, { ...options, name, kind: 'fetch', producer });
    },
  };
}
