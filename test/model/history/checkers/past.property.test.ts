import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareWithLedger } from '../../../../src/model/history/checkers/past.ts';
import type { BodyOf } from '../../../../src/model/history/entry.ts';

const place = { topic: 'work', partition: 0 };
const brokers = [1, 2, 3];

const attempt = fc.record({
  key: fc.constantFrom('a', 'b', 'c', 'd'),
  deletes: fc.boolean(),
  outcome: fc.constantFrom('ok', 'fail', 'unknown'),
  /** For an unknown outcome: a request can also arrive after all others. */
  effect: fc.constantFrom('never', 'at once', 'late'),
});

/** What a correct cluster makes of the attempts. */
const histories = fc.array(attempt, { minLength: 1, maxLength: 30 }).map((attempts) => {
  const all = attempts.map((each, index) => ({ ...each, value: each.deletes ? null : `value-${index}` }));
  const takesEffect = (when: string) =>
    all.filter(
      ({ outcome, effect }) => (outcome === 'ok' ? 'at once' : outcome === 'unknown' && effect) === when,
    );
  const values: Record<string, string> = {};
  for (const { key, value } of [...takesEffect('at once'), ...takesEffect('late')]) {
    if (value === null) delete values[key];
    else values[key] = value;
  }
  const writes = all.map(
    ({ key, value, outcome }): BodyOf<'past-write'> => ({
      kind: 'past-write',
      origin: 'compacted key',
      entries: [{ ...place, key, value }],
      outcome,
    }),
  );
  return { writes, values };
});

const read = (broker: number, values: Record<string, string>): BodyOf<'past-read'> => ({
  kind: 'past-read',
  ...place,
  broker,
  values,
});

test('a correct cluster has no discrepancy, whatever became of the unknown writes', () =>
  fc.assert(
    fc.property(histories, ({ writes, values }) => {
      const reads = brokers.map((broker) => read(broker, values));
      expect(compareWithLedger(writes, reads)).toEqual([]);
    }),
  ));

type Planted = [outcome: 'ok' | 'fail', value: string | null][];

test.for<[string, Planted, Record<string, string>, string]>([
  ['a missing record', [['ok', 'x']], {}, 'lost'],
  [
    'an overwritten value',
    [
      ['ok', 'x'],
      ['ok', 'y'],
    ],
    { planted: 'x' },
    'lost',
  ],
  [
    'a deleted key',
    [
      ['ok', 'x'],
      ['ok', null],
    ],
    { planted: 'x' },
    'revived',
  ],
  ['an aborted record', [['fail', 'x']], { planted: 'x' }, 'aborted'],
])('%s in one replica is found', ([, planted, wrong, is]) =>
  fc.assert(
    fc.property(histories, fc.constantFrom(...brokers), ({ writes, values }, damaged) => {
      const added = planted.map(([outcome, value]) => ({
        ...writes[0]!,
        entries: [{ ...place, key: 'planted', value }],
        outcome,
      }));
      const [, last] = planted.findLast(([outcome]) => outcome === 'ok') ?? [];
      const right = last ? { planted: last } : {};
      const reads = brokers.map((broker) =>
        read(broker, { ...values, ...(broker === damaged ? wrong : right) }),
      );
      expect(compareWithLedger([...writes, ...added], reads)).toMatchObject([
        { is, key: 'planted', broker: damaged },
      ]);
    }),
  ),
);
