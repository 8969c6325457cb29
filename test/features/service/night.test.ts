/** One service in several runs, and the rate that it gets. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ServiceRecord } from '../../../src/features/service/run/records.ts';
import type { ServiceOptions } from '../../../src/features/service/run/service-options.ts';
import type { EventBody } from '../../../src/model/history/entry.ts';
import { type Application, createRun, passTime, simulate } from './simulation.ts';

vi.mock('../../../src/features/service/run/send-http.ts');
vi.mock('../../../src/kafka/requests/follow-topic.ts');
vi.mock('../../../src/kafka/requests/keyed-producer.ts', { spy: true });
vi.mock('../../../src/features/service/run/topics.ts', { spy: true });
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number, _: unknown, options?: { signal: AbortSignal }) =>
    new Promise((resolve) => setTimeout(resolve, options?.signal.aborted ? 0 : ms)),
}));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A service that copies its inputs, unless `state.drops` says otherwise. */
async function beginNight(options: Partial<ServiceOptions> = {}) {
  const inputs: ServiceRecord[] = [];
  const state = { drops: 0 };
  const { service, world, ...first } = await simulate((input, { write }) => {
    inputs.push(input);
    if (state.drops > 0) state.drops--;
    else write(input);
  }, options);
  const runs: (typeof first)[] = [];
  const revisions: EventBody[] = [];
  const run = async (fault = () => {}, { endsInstance = false } = {}) => {
    const own = runs.length === 0 ? first : createRun();
    if (own !== first)
      await passTime(
        service.continueIn(
          own.scene,
          runs.map((_, index) => `run-${index}`),
        ),
      );
    runs.push(own);
    await passTime(service.prepareForFault(endsInstance));
    fault();
    await vi.advanceTimersByTimeAsync(5_000);
    await passTime(
      service.finish(async (events) => {
        revisions.push(...events);
        for (const event of events) own.checker.add({ type: 'event', timeNs: 0, ...event });
      }),
    );
  };
  const repeat = (count: number, afterMs = 10) => {
    for (const input of inputs.slice(-count)) world.write(input, afterMs);
  };
  const end = async () => {
    await passTime(Promise.resolve(service[Symbol.asyncDispose]()));
    return runs.map(({ checker }) => checker.result()!);
  };
  return { service, state, revisions, runs, run, repeat, end };
}

describe('a service that outlives its run', () => {
  test('is judged by the inputs of each run', async () => {
    const { run, repeat, end } = await beginNight();
    await run();
    await run(() => repeat(2));
    await run();
    const results = await end();
    expect(results.map(({ violations }) => violations)).toEqual([0, 2, 0]);
    expect(results.map((each) => each.earlierFailures)).toEqual([undefined, ['run-0'], ['run-0', 'run-1']]);
  });

  test.each([
    ['before the next fault', 9_000],
    ['during the next fault', 15_000],
    ['two runs later', 26_000],
    ['after the last run', 55_000],
  ])('has a duplicate that comes %s in the run that caused it', async (_, afterMs) => {
    const { run, repeat, end, revisions } = await beginNight();
    await run(() => repeat(3, afterMs));
    expect(revisions).toEqual([]);
    await run();
    await run();
    expect((await end()).map(({ duplicated }) => duplicated)).toEqual([3, 0, 0]);
  });

  test('may write the same id again after the patience', async () => {
    const { run, repeat, end, revisions } = await beginNight();
    await run(() => repeat(3, 130_000));
    await vi.advanceTimersByTimeAsync(130_000);
    expect(await end()).toMatchObject([{ duplicated: 0 }]);
    expect(revisions.at(-1)).toMatchObject({ kind: 'note' });
  });

  test('leaves a late duplicate undecided if the next fault gets it stuck', async () => {
    const { run, repeat, state, end, revisions } = await beginNight();
    await run(() => repeat(3, 15_000));
    await run(() => void Object.assign(state, { drops: Infinity }));
    await end();
    expect(revisions).toMatchObject([{ kind: 'trouble' }]);
  });

  test('that goes back to the inputs of an earlier run fails only the run that made it do so', async () => {
    const { run, repeat, end } = await beginNight();
    await run();
    await run(() => repeat(10_000));
    expect((await end()).map(({ duplicated }) => duplicated > 0)).toEqual([false, true]);
  });

  test.each([
    ['exactly-once', { kind: 'trouble', task: 'environment' }],
    ['at-least-once', { kind: 'note' }],
  ] as const)('that goes back between two runs fails neither, with %s', async (guarantee, revision) => {
    const { run, repeat, end, revisions } = await beginNight({ expect: guarantee });
    await run();
    repeat(100);
    await run();
    expect((await end()).map(({ duplicated }) => duplicated)).toEqual([0, 0]);
    expect(revisions).toMatchObject([revision]);
  });

  test.each([true, false])(
    'is killed only when late duplicates have had their time: %s',
    async (endsInstance) => {
      const { run, end } = await beginNight();
      await run();
      const endedMs = performance.now();
      await run(() => expect(performance.now() - endedMs >= 29_000).toBe(endsInstance), { endsInstance });
      await end();
    },
  );

  test.each([
    [0, true],
    [1, false],
    [Infinity, false],
  ])('can continue after %d missing inputs: %s', async (drops, canContinue) => {
    const { run, state, service, end } = await beginNight();
    await run(() => void Object.assign(state, { drops }));
    expect(service.canContinue()).toBe(canContinue);
    await end();
  });

  test('and then stops working makes that run inconclusive', async () => {
    const { run, state, revisions, end } = await beginNight();
    await run();
    state.drops = Infinity;
    await expect(run()).rejects.toThrow('stopped working');
    expect(revisions).toMatchObject([{ kind: 'trouble' }]);
    await end();
  });

  test('does not wait after an interruption, which leaves that run inconclusive', async () => {
    const { run, runs, revisions, end } = await beginNight();
    await run();
    runs[0]!.interruption.abort();
    await end();
    expect(revisions).toMatchObject([{ kind: 'trouble', task: 'environment' }]);
  });
});

/** Handles one input at a time. */
function work(perSecond: number, { startMs = 0, flushMs = 1 } = {}): Application {
  let doneMs: number | undefined;
  return (input, { write }) => {
    doneMs = Math.max(doneMs ?? performance.now() + startMs, performance.now()) + 1_000 / perSecond;
    write(input, Math.ceil(doneMs / flushMs) * flushMs - performance.now());
  };
}

function waitForBatch(size: number): Application {
  const batch: ServiceRecord[] = [];
  return (input, { write }) => {
    if (batch.push(input) === size) for (const each of batch.splice(0)) write(each);
  };
}

test.each<[string, Application, number]>([
  ['3 a second', work(3), 1],
  ['4 a second after a start of 25 s', work(4, { startMs: 25_000 }), 1],
  ['15 a second', work(15), 5],
  ['30 a second', work(30), 10],
  ['1,000 a second', work(1_000), 20],
  ['1,000 a second, but flushes every 10 s', work(1_000, { flushMs: 10_000 }), 20],
])('a service that handles %s passes with a rate that fits', async (_, application, rate) => {
  const { checker, said, ...started } = await simulate(application, { fitsRate: true });
  await using service = started.service;
  await passTime(service.finish());
  expect(service.rate).toBe(rate);
  expect(said).toHaveLength(rate < 20 ? 1 : 0);
  expect(checker.result()).toMatchObject({ violations: 0 });
});

test.each([
  [30, 20, 20],
  [1_000, 5, 5],
  [15, 20, 5],
])(
  "a service that handles %d a second, with a baseline's rate of %d, gets %d",
  async (capacity, rate, expected) => {
    const { service } = await simulate(work(capacity), { fitsRate: true, isRateOfBaseline: true, rate });
    await using _ = service;
    await passTime(service.finish());
    expect(service.rate).toBe(expected);
  },
);

test('a capacity that cannot be measured is reported, and leaves the rate as it is', async () => {
  const { checker, said, service } = await simulate(waitForBatch(100), { fitsRate: true });
  await using _ = service;
  await passTime(service.finish());
  expect([service.rate, said.length]).toEqual([20, 1]);
  expect(checker.result()).toMatchObject({ violations: 0, isCapacityUnknown: true });
});
