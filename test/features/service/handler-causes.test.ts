import { expect, test } from 'vitest';
import { describeWaiting } from '../../../src/features/service/answer.ts';
import type { RecordedEvidence } from '../../../src/features/service/causes/evidence.ts';
import { findCauses } from '../../../src/features/service/causes/index.ts';

const span = (from: number, to: number) => ({ fromNs: from * 1e9, toNs: to * 1e9 });

/** One input in each second. @param copies of those that do not come out once, by second */
function findAll(copies: Record<number, number>, more: Partial<RecordedEvidence>) {
  // The service is 8 s behind, and waits for its store.
  const getOutputNs = (sentNs: number): number =>
    Math.max(sentNs + 8e9, more.storeOutages?.findLast(({ fromNs }) => fromNs < sentNs + 8e9)?.toNs ?? 0);
  const inputs = Array.from({ length: 60 }, (_, second) => ({
    ...{ source: 'orders-0', key: 0, sentNs: second * 1e9, offset: second, copies: copies[second] ?? 1 },
    ...(copies[second] !== 0 && {
      first: { timeNs: getOutputNs(second * 1e9), partition: 0, offset: second, key: 0 },
    }),
  }));
  const evidence = {
    ...{ states: [], changes: [], commits: [], interruptions: [], blockedOutputs: [], stalls: [] },
    ...{ storeOutages: [], oddInputs: [], hasStore: true, isStuck: false, inputs },
    lost: inputs.filter((input) => input.copies === 0),
    ...{ outages: [], absences: [], outputTopics: [], reordered: [], faultNs: 0, wire: undefined },
    ...{ oldAddressDialsNs: [], healedNs: 40e9, endNs: 60e9, untilNs: 60e9 },
    ...{
      hasClusterFault: false,
      mayHaveLostRecords: false,
      hasGroupRequestFault: false,
      isExactlyOnce: true,
    },
    ...more,
  };
  return findCauses(evidence);
}

const listCauses = (...options: Parameters<typeof findAll>) => findAll(...options).map(({ kind }) => kind);

test.each([
  [{ 3: 0, 35: 0 }, ['swallowed-error']],
  [{ 30: 0 }, ['commit-before-store']],
  [{ 55: 0 }, []],
  [{ 30: 2 }, ['not-idempotent']],
])('with two outages of the store and a crash in the second, %j shows %j', (copies, causes) => {
  const interruptions = [{ instance: 1, by: 'SIGKILL' as const, ...span(38, 38) }];
  expect(listCauses(copies, { storeOutages: [span(10, 20), span(30, 40)], interruptions })).toEqual(causes);
});

test('an early commit of a sink gets the advice for a store', () => {
  const interruptions = [{ instance: 1, by: 'SIGKILL' as const, ...span(35, 35) }];
  const commits = [{ source: 'orders-0', offset: 31, timeNs: 31e9 } as never];
  expect(listCauses({ 30: 0 }, { interruptions, commits })).toEqual(['commit-before-store']);
});

test('an invalid record is the cause only if the service has not passed it', () => {
  const stuckWith = (offset: number) =>
    listCauses(
      {},
      { isStuck: true, oddInputs: [{ oddity: 'invalid', source: 'orders-0', offset } as never] },
    );
  expect([stuckWith(60), stuckWith(20)]).toEqual([['invalid-record'], []]);
});

test('of several odd records, the cause names the first that the service has not passed', () => {
  const oddInputs = (['tombstone', 'keyless', 'empty-object'] as const).map(
    (oddity, index) => ({ oddity, source: 'orders-0', offset: [20, 60, 61][index] }) as never,
  );
  expect(findAll({}, { isStuck: true, oddInputs })).toMatchObject([{ oddity: 'keyless', offset: 60 }]);
});

test.each([
  ['is stuck after a silent loss', {}, ['no-timeout']],
  ['has recovered', { isStuck: false }, []],
  ['got an error for each failure', { storeOutages: [span(30, 40)] }, []],
  ['has exited since', { interruptions: [{ instance: 1, by: 'exit' as const, ...span(45, 45) }] }, []],
])('looks for a missing timeout in a service that %s', (_, more, causes) => {
  const storeOutages = [{ ...span(30, 40), hasSilentLoss: true }];
  expect(listCauses({}, { isStuck: true, storeOutages, ...more })).toEqual(causes);
});

test('names a delay that is longer than the silence', () => {
  expect(describeWaiting({ silenceMs: 20_000, slowestMs: 45_000 } as never)).toContain(
    'delayed for up to 45.0 s',
  );
});
