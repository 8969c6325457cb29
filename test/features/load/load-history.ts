/** Writes the history of a load, second by second. */

import type { BrokerReplicas, LoadSample, LoadShape } from '../../../src/features/load/events.ts';
import { measureLoad } from '../../../src/features/load/measure/index.ts';
import type { Event, EventBody, PhaseName } from '../../../src/model/history/entry.ts';

export const shape: LoadShape = {
  bytesPerSecond: 5e6,
  recordBytes: 1_000,
  partitions: 6,
  replicationFactor: 3,
  brokers: 3,
  consumers: 1,
  dataBytes: 0,
  capacity: 10e6,
  replicationThrottle: null,
};

export const calm: LoadSample = {
  forMs: 1_000,
  writtenBytes: 5e6,
  lostRecords: 0,
  latencies: [[10, 5_000]],
  errors: {},
  backlogBytes: 0,
  waitMs: 0,
  silentMs: 0,
  lagBytes: 0,
  generatorBusy: 0.1,
  machineBusy: 0.5,
};

type Second = Partial<LoadSample> & { broker?: Partial<BrokerReplicas> | null; brokerCpus?: number };

export function writeHistory(changes: Partial<LoadShape> = {}) {
  const events: Event[] = [];
  let [second, usedMs] = [0, 0];
  const add = (body: EventBody) =>
    events.push({ type: 'event', timeNs: second * 1e9 + events.length, ...body });
  add({ kind: 'load-began', processors: 2, ...shape, ...changes });
  const history = {
    enter(name: PhaseName) {
      add({ kind: 'phase', name });
      return history;
    },
    inject(fault: string) {
      add({ kind: 'fault-injected', fault, nodes: [], links: [], evidence: {} });
      return history;
    },
    /** @param describe what differs from a calm second, and the state of broker 1: null without the topic */
    pass(seconds: number, describe: (index: number) => Second = () => ({})) {
      for (let index = 0; index < seconds; index++) {
        const { broker, brokerCpus = 0.5, ...sample } = describe(index);
        second++;
        usedMs += brokerCpus * 1_000;
        add({ kind: 'load', ...calm, ...sample });
        if (broker !== null)
          add({
            kind: 'load-replicas',
            brokers: [{ id: 1, isOnline: true, outOfSync: 0, bytes: 0, missingBytes: 0, ...broker }],
          });
        if (second % 3 === 0) add({ kind: 'load-cpus', usedMs: [usedMs] });
      }
      return history;
    },
    measure() {
      const fold = measureLoad();
      for (const event of events) fold.add(event);
      return fold.result()!;
    },
  };
  return history.enter('steady');
}
