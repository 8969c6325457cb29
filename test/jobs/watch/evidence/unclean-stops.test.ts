import { expect, test } from 'vitest';
import type { Silence } from '../../../../src/jobs/watch/events.ts';
import { trackEvidence } from '../../../../src/jobs/watch/evidence/index.ts';
import { encodeClusterStates } from '../../../../src/model/history/cluster-state.ts';
import type { Entry, EventBody } from '../../../../src/model/history/entry.ts';
import { partition, say, silence, snapshot } from './context.ts';

const testTopic = 'kafka-chaos-watch-1';

/** The second, the ISR of all partitions, the silent brokers, and whether a test record was acknowledged. */
type Poll = [second: number, isr: number[], silent?: ReadonlyMap<number, Silence>, isWritten?: boolean];

function follow(polls: Poll[], allowed: string[] = []): string[] {
  const encode = encodeClusterStates();
  const poll = (second: number, isr: number[]) => {
    const partitions = ['parcels-0', `${testTopic}-0`].map((name) => partition(name, { isr }));
    return encode(snapshot(second, partitions, isr), second * 1e9);
  };
  const visible = { allTopics: true, allGroups: true };
  const facts = { topic: testTopic, kafkaVersion: '4.0', allowed, limitMs: 10_000, visible, unsupported: {} };
  const evidence = trackEvidence(facts, { type: 'event', timeNs: 0, ...poll(0, [1, 2, 3]) });
  for (const [second, isr, silent = new Map(), isWritten] of polls) {
    const timeNs = second * 1e9;
    const emit = (body: EventBody) => evidence.add({ type: 'event', timeNs, ...body });
    const write = { kind: 'produce', outcome: 'ok', partition: 0, invokedNs: timeNs, completedNs: timeNs };
    if (isWritten) evidence.add({ type: 'operation', process: 'probe', ...write } as Entry);
    emit({ kind: 'silent-brokers', brokers: [...silent] });
    emit(poll(second, isr));
  }
  return say(evidence.listFindings());
}

const all = [1, 2, 3];
const killed: Poll[] = [
  [2, all, silence(1, 2)],
  [8, all, silence(1, 2)],
  [9, [1, 3]],
  [15, all],
];

test('a killed broker is a no-go, however short the outage was, unless the user allows it', () => {
  expect(follow(killed)).toEqual([expect.stringMatching(/^broken: broker-2 .* controlled shutdown/)]);
  expect(follow(killed, ['unclean-stops'])).toEqual([expect.stringMatching(/^noted: broker-2/)]);
});

test.each<[string, Poll, Poll, Poll]>([
  ['leaves the ISR before it closes its port', [2, [1, 3]], [8, [1, 3], silence(3, 2)], [15, all]],
  ['closes its port a moment before the metadata changes', [2, all, silence(1.2, 2)], [3, [1, 3]], [15, all]],
  ['keeps replicating while its pod is not ready', [8, all, silence(1, 2), true], [9, [1, 3]], [15, all]],
  ['pauses, and is shut down later', [4, all, silence(1, 2)], [5, all], [9, [1, 3]]],
])('a broker that %s has had a controlled shutdown', (_, ...polls) => {
  expect(follow(polls)).toEqual([]);
});
