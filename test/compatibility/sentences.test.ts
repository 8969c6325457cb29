/** The sentences are those that 0.2.0 stored. */
import { expect, test } from 'vitest';
import { translate, translateEntry } from '../../src/base/compatibility/formats.ts';

test.each([
  [
    { kind: 'action', what: 'finalize', detail: 'metadata.version from 21 to 30, group.version from 0 to 1' },
    { raised: { 'metadata.version': '30', 'group.version': '1' } },
  ],
  [{ kind: 'action', what: 'raise-protocol', detail: 'inter.broker.protocol.version was already 3.9' }, {}],
  [
    { kind: 'finding', statement: 'groups-resume', text: 'group billing lost all of its members' },
    { group: 'billing' },
  ],
  [
    { kind: 'finding', statement: 'topic-records', text: 'the records of a-0, b.c-12' },
    { partitions: ['a-0', 'b.c-12'] },
  ],
  [
    { kind: 'trouble', what: 'roll: broker-2 did not start' },
    { task: 'roll', node: 'broker-2' },
  ],
  [
    { kind: 'trouble', what: 'roll: cannot restart node-3 while node-1 is down' },
    { task: 'roll', node: 'node-3' },
  ],
  [{ kind: 'trouble', what: 'revert: my-broker-0 has no leader' }, { task: 'revert' }],
  [{ kind: 'trouble', what: 'roll: the engine is gone', task: 'environment' }, {}],
  [
    { kind: 'note', what: 'the service exited (1) after "Closed connection" and was restarted' },
    { hasProxyError: true },
  ],
])('the event %j gets the fields %j', (event, fields) => {
  expect(translateEntry(event)).toEqual({ ...event, ...fields });
});

test('an earlier run gets its timeout, and the ids of its failed checks', () => {
  const predicted = { because: 'broker.session.timeout.ms 9000 ms and 1125 ms' };
  const decision = { checklist: [{ title: 'Pipeline: exactly once', passed: false }] };
  expect(translate({ schema: 'kafka-chaos/run/3', predicted, decision })).toMatchObject({
    predicted: { setting: 'broker.session.timeout.ms=9000' },
    decision: { checklist: [{ id: 'service-guarantee' }] },
  });
});

test('an earlier risk gets the topics that it names', () => {
  const problem = 'while one broker is down, writes to a, b, c and 12 more fail (only 1 replica)';
  const { assessment } = translate({
    schema: 'kafka-chaos/suite/4',
    assessment: { risks: [{ name: 'too-few-replicas', problem }] },
  });
  expect(assessment.risks[0].fragileTopics).toEqual(['a', 'b', 'c']);
});
