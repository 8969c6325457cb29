import { describe, expect, test } from 'vitest';
import { checkSpeed, listLoadStatements } from '../../../src/features/load/checks.ts';
import { measureLoad } from '../../../src/features/load/measure/index.ts';
import { getSpareCapacity, predictCatchUpMs } from '../../../src/features/load/measure/spare-capacity.ts';
import { collectReasons } from '../../../src/judge/verdicts/decide-run.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { literalRun } from '../../judge/literal-results.ts';
import { shape, writeHistory } from './load-history.ts';

const offline = { broker: { isOnline: false, outOfSync: 6, bytes: null, missingBytes: null } };
const behind = (missingBytes: number) => ({ broker: { outOfSync: 6, missingBytes } });
const untilFault = () => writeHistory().pass(10).enter('fault');
const outage = (second: number) => ({
  writtenBytes: 0,
  latencies: [],
  waitMs: (second + 1) * 1_000,
  silentMs: (second + 1) * 1_000,
  backlogBytes: (second + 1) * 5e6,
});
const slow = (second: number) => ({ writtenBytes: 4e6, waitMs: 1_200 + second * 200, silentMs: 300 });

test('a run without a load has no measures of it', () => {
  expect(measureLoad().result()).toBeNull();
});

test('the period after a fault begins when everything has caught up', () => {
  const load = untilFault()
    .pass(9, outage)
    .pass(1, () => ({ writtenBytes: 50e6, latencies: [[9_000, 50_000]] }))
    .enter('recovery')
    .pass(4, () => ({ lagBytes: 20e6, latencies: [[300, 5_000]] }))
    .pass(11)
    .measure();
  expect(load.before).toMatchObject({ forMs: 10_000, bytesPerSecond: 5e6, p99Ms: 10 });
  expect(load.during).toMatchObject({ forMs: 15_000, p50Ms: 9_000 });
  expect(load.after).toMatchObject({ forMs: 10_000, maxMs: 10 });
  expect(load.producers).toEqual({
    backlogBytes: 45e6,
    behindMs: 9_000,
    outageMs: 9_000,
    caughtUpMs: 10_000,
  });
  expect(load.consumers).toEqual({ lagBytes: 20e6, caughtUpMs: 15_000 });
  expect(load).toMatchObject({ stillBehind: 0, overload: null, machineLimit: null });
});

test('a go names an outage of the load that the probe did not have', () => {
  const check = (seconds: number, probeMs: number) => {
    const load = untilFault().pass(seconds, outage).enter('recovery').pass(21).measure();
    return listLoadStatements(load, literalRun({}, probeMs))[0]!;
  };
  expect(check(4, 1_000)).toMatchObject({ claims: [expect.stringContaining('4.0 s')] });
  expect(check(4, 3_500).claims).toEqual([]);
});

describe('a broker', () => {
  test('catches up from its return on, not from its death', () => {
    const { catchUps, catchUpMs } = untilFault()
      .pass(20, () => offline)
      .enter('healing')
      .pass(20, (second) => behind(100e6 - second * 5e6))
      .enter('recovery')
      .pass(5)
      .measure();
    expect(catchUps).toMatchObject([
      { broker: 1, fromMs: 30_000, isFinished: true, behindBytes: 100e6, predictedMs: 22_727 },
    ]);
    expect(catchUpMs).toBe(21_000);
  });

  test('that shuts down does not catch up while it leaves the ISR', () => {
    const history = untilFault().pass(2, () => behind(1e6));
    expect(history.pass(5, () => offline).measure().catchUps).toEqual([]);
  });

  test('that is cut off from its leaders begins to catch up when the fault is healed', () => {
    const { catchUps } = untilFault()
      .pass(30, (second) => behind((second + 1) * 5e6))
      .enter('healing')
      .pass(3, (second) => behind(150e6 - second * 50e6))
      .pass(1)
      .measure();
    expect(catchUps).toMatchObject([{ forMs: 4_000, behindBytes: 150e6 }]);
  });

  test('that never catches up has no time, and the run has no period after the fault', () => {
    const load = untilFault()
      .pass(5, () => offline)
      .enter('recovery')
      .pass(30, (second) => behind(25e6 + second * 1e6))
      .measure();
    expect(load).toMatchObject({ catchUpMs: null, after: null, stillBehind: 1, machineLimit: null });
    expect(load.catchUps).toMatchObject([{ isFinished: false, remainingBytes: 54e6 }]);
  });

  test.each([
    [0.5, 'failed'],
    [1, 'inconclusive'],
  ])(
    'that is too slow, while the test machine is busy for a share of %d, has the outcome %s',
    (machineBusy, outcome) => {
      const load = untilFault()
        .pass(5, () => offline)
        .pass(30, (second) => ({ ...behind(30e6 - second * 1e6), machineBusy }))
        .enter('recovery')
        .pass(5)
        .measure();
      const expectation = { name: 'quick', measure: 'load.catchUpMs', atMost: 10_000 } as const;
      expect(judgeExpectations([expectation], { ...literalRun(), load })).toMatchObject([{ outcome }]);
    },
  );

  test('that is throttled below the rate of writes is not held back by a busy test machine', () => {
    const load = writeHistory({ replicationThrottle: 2e6 })
      .pass(10)
      .enter('fault')
      .pass(5, () => offline)
      .enter('recovery')
      .pass(30, (second) => ({ ...behind(25e6 + second * 3e6), machineBusy: 1 }))
      .measure();
    expect(load).toMatchObject({ machineLimit: null, catchUps: [{ wasMachineSaturated: false }] });
  });

  test.each([
    ['what it can receive', { bytesPerSecond: 2e6 }, 7.7e6],
    ['what the leaders can send', { bytesPerSecond: 6e6 }, 1.4e6],
    ['the consumers', { bytesPerSecond: 3e6, consumers: 4 }, 1.4e6],
    ['a throttle', { bytesPerSecond: 3e6, replicationThrottle: 2e6 }, -1e6],
  ])('is held back by %s', (_, changes, spare) => {
    expect(getSpareCapacity({ ...shape, ...changes })).toBe(spare);
  });
});

describe('an overload', () => {
  test('is a time in which all partitions accept too little', () => {
    const load = untilFault().enter('recovery').pass(30, slow).measure();
    expect(load.overload).toEqual({ forMs: 30_000, bytesPerSecond: 4e6, wasMachineSaturated: false });
    expect(load).toMatchObject({ machineLimit: null, producers: { caughtUpMs: null } });
  });

  test('is not the outage of some partitions', () => {
    const history = untilFault().pass(30, (second) => ({ ...outage(second), writtenBytes: 4e6 }));
    expect(history.measure().overload).toBeNull();
  });

  test.each([{ machineBusy: 0.98 }, { generatorBusy: 1 }])(
    'is charged to the test machine with %o',
    (busy) => {
      const history = untilFault().pass(30, (second) => ({ ...slow(second), ...busy }));
      expect(history.measure().machineLimit).toBe(4e6);
    },
  );
});

describe('the speed after an upgrade', () => {
  const took = (ms: number) => ({ latencies: [[ms, 5_000]] as [number, number][] });
  const compare = (describeAfter: Parameters<ReturnType<typeof writeHistory>['pass']>[1], seconds = 21) => {
    const { before, after } = writeHistory()
      .pass(21)
      .enter('fault')
      .pass(3)
      .enter('recovery')
      .pass(seconds, describeAfter)
      .measure();
    return checkSpeed(before, after, '5 MB/s');
  };

  test('passes with a small difference', () => {
    expect(compare(() => took(13)).state).toBe('held');
  });

  test('is unknown if noise before the upgrade hides a slower cluster', () => {
    const { before, after } = writeHistory()
      .pass(21, (second) => took(second < 9 ? 35 : 80))
      .enter('fault')
      .pass(3)
      .enter('recovery')
      .pass(21, () => took(86))
      .measure();
    expect(collectReasons([checkSpeed(before, after, '5 MB/s')], 'inconclusive')).toEqual([
      expect.stringContaining('before the upgrade was too noisy'),
    ]);
  });

  test('is slower with three times the latency, or twice the CPU time', () => {
    expect(collectReasons([compare(() => took(30))], 'broken')).toEqual([
      'the cluster became slower at 5 MB/s: median latency 10 ms before, 30 ms after',
    ]);
    expect(collectReasons([compare(() => ({ brokerCpus: 1, machineBusy: 0.75 }))], 'broken')[0]).toContain(
      '100 ms before, 200 ms after',
    );
  });

  test('is compared with the period after the topics were seeded', () => {
    const seeded = untilFault().pass(15, () => took(90));
    const history = seeded.pass(21, () => took(40)).enter('fault');
    expect(history.pass(3).measure().before).toMatchObject({ p50Ms: 40, maxMs: 40 });
  });

  const busierBrokers = { brokerCpus: 0.7, machineBusy: 0.6 };
  test.each<[string, Parameters<typeof compare>[0]]>([
    ['a latency that one version can also have', () => took(25)],
    ['a CPU time that one version can also have', () => ({ brokerCpus: 0.8, machineBusy: 0.65 })],
    ['brokers that are still warming up', (second) => took(second < 15 ? 60 : 13)],
    ['brokers that compete for the CPUs', () => ({ ...took(50), ...busierBrokers })],
    ['busier programs beside the brokers', () => ({ ...took(110), machineBusy: 0.65 })],
  ])('is no reason for a no-go with %s', (_, describeAfter) => {
    expect(collectReasons([compare(describeAfter)], 'inconclusive')).toEqual([
      expect.stringContaining('is not established'),
    ]);
  });

  test('is slower with ten times the latency, even if the brokers are busier', () => {
    expect(compare(() => ({ ...took(100), ...busierBrokers })).state).toBe('broken');
  });

  test.each([
    ['too noisy', () => compare((second) => took(second < 9 ? 10 : 30))],
    ['other programs', () => compare(() => ({ ...took(30), machineBusy: 0.9 }))],
    ['not steady for long enough', () => compare(() => took(30), 7)],
  ])('is unknown if the reason is "%s"', (reason, check) => {
    expect(check()).toMatchObject({ state: 'inconclusive', reasons: [expect.stringContaining(reason)] });
  });
});

test('the leaders send the backlog of the producers to both followers and to the consumer', () => {
  expect(predictCatchUpMs(shape, 44e6, 0)).toBe(10_000);
  expect(predictCatchUpMs(shape, 44e6, 44e6)).toBe(40_000);
  expect(predictCatchUpMs({ ...shape, replicationThrottle: 6e6 }, 44e6, 44e6)).toBe(88_000);
});

test('the headers of small records use up spare capacity', () => {
  expect(getSpareCapacity({ ...shape, recordBytes: 10 })).toBeLessThan(0);
  expect(predictCatchUpMs({ ...shape, recordBytes: 100 }, 44e6, 0)).toBe(14_363);
});
