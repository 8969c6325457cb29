import { expect, test } from 'vitest';
import { trackTruncation } from '../../../../src/jobs/watch/evidence/truncation.ts';
import { createContext, partition, sampleEnds, say, silence, snapshot } from './context.ts';
import { type Log, leadersOf } from './logs.ts';

async function follow(states: Log[], allowed: string[] = []) {
  const logs: Record<string, Log> = {};
  const { context, said } = createContext(allowed, leadersOf(logs));
  const truncation = trackTruncation(context);
  const cluster = snapshot(0, [partition('payments-0')]);
  for (const state of states) {
    logs['payments-0'] = state;
    await sampleEnds(context, truncation, cluster);
  }
  truncation.conclude(cluster, []);
  return [...say(truncation.listLosses()), ...said()];
}

const lost = (count: string) =>
  `topic payments lost at least ${count} records: the log of payments-0 was truncated`;
const cutAt100: Log[] = [
  { end: 1_100 },
  {
    end: 5_000,
    epochs: [
      [0, 0],
      [1, 100],
    ],
  },
];

test('finds a truncation although the log has grown again', async () => {
  expect((await follow(cutAt100))[0]).toBe(`broken: ${lost('1,000')}`);
});

test('a loss that two samples find is one finding', async () => {
  const logs: Record<string, Log> = { 'payments-0': { end: 70 }, 'payments-1': { end: 30 } };
  const { context } = createContext([], leadersOf(logs));
  const truncation = trackTruncation(context);
  const cluster = snapshot(0, [partition('payments-0'), partition('payments-1')]);
  await sampleEnds(context, truncation, cluster);
  for (const name of Object.keys(logs)) {
    logs[name] = { end: 0, epochs: [[2, 0]] };
    await sampleEnds(context, truncation, cluster);
  }
  expect(truncation.listLosses()).toMatchObject([
    { text: 'topic payments lost at least 100 records: the log of payments-0, payments-1 was truncated' },
  ]);
});

test('clean elections lose nothing', async () => {
  const states: Log[] = [
    { end: 1_100 },
    {
      end: 1_200,
      epochs: [
        [0, 0],
        [3, 1_105],
      ],
    },
  ];
  expect(await follow(states)).toEqual(['proved: no records lost in 1 topic']);
});

test('a high watermark that is lower for a moment after a restart is no loss', async () => {
  const states: Log[] = [
    { end: 1_100 },
    {
      end: 1_000,
      epochs: [
        [0, 0],
        [1, 1_100],
      ],
    },
  ];
  expect(await follow(states)).toEqual(['proved: no records lost in 1 topic']);
});

test('finds an empty disk', async () => {
  expect((await follow([{ end: 70 }, { end: 0, epochs: [[2, 0]] }]))[0]).toBe(`broken: ${lost('70')}`);
});

test('finds a leader that has a longer log, but of an older epoch', async () => {
  const second: Log['epochs'] = [
    [0, 0],
    [1, 100],
  ];
  const states: Log[] = [
    { end: 100, epochs: second },
    { end: 500, epochs: second },
    {
      end: 1_000,
      epochs: [
        [0, 0],
        [2, 1_000],
      ],
    },
  ];
  expect((await follow(states))[0]).toBe(`broken: ${lost('400')}`);
});

test('a topic that may stop may not lose records, unless that is allowed, too', async () => {
  expect((await follow(cutAt100, ['*']))[0]).toMatch(/^broken/);
  expect((await follow(cutAt100, ['payments', 'lost-records']))[0]).toMatch(/^noted/);
});

test('an unclean election is not proved harmless by an old high watermark', () => {
  const { context, said } = createContext();
  const truncation = trackTruncation(context);
  truncation.add(snapshot(1, [partition('payments-0', { isr: [1] })]), silence(0, 1));
  const after = snapshot(9, [partition('payments-0', { isr: [2] })]);
  truncation.add(after, new Map());
  truncation.conclude(after, []);
  expect(said()).toEqual([
    'unknown: payments-0 may have lost its newest records: broker-2 became the leader without being in the ISR',
  ]);
});

test('a partition without a leader is not checked', async () => {
  const { context, said } = createContext([], leadersOf({ 'ledger-1': { end: 5 } }));
  const truncation = trackTruncation(context);
  const cluster = snapshot(0, [partition('ledger-0', { leader: null }), partition('ledger-1')]);
  truncation.conclude(cluster, await sampleEnds(context, truncation, cluster));
  expect(said()).toEqual(['not-checked: the records of ledger-0', 'proved: no records lost in 1 topic']);
});
