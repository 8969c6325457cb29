/** Losses around a crash that look alike, and whose causes only the timeline tells apart. */
import { describe, expect, test } from 'vitest';
import { describeService } from '../../../src/features/service/answer.ts';
import { explainDamage, findDamage } from '../../../src/features/service/failure.ts';
import { describeGuarantee } from '../../../src/features/service/matchers.ts';
import { getRetryTimeMs } from '../../../src/features/service/run/catch-up.ts';
import { followRuns } from '../../../src/features/service/run/current-run.ts';
import { trackLastLine } from '../../../src/features/service/run/errors.ts';
import { atOnce, commit, fault, group, measure, type Outputs, signal, type Timed } from './timed-history.ts';
import { client, eachSecond, fetch, lose, request, sentCommit } from './wire-events.ts';

type Service = ReturnType<typeof measure>;

const crash: Timed[] = [group(0, { a: [0, 1] }), [10, fault({ instance: 1 })[1]], signal(10.05, 'SIGKILL')];
const requests = [
  client({ group: 'billing', software: 'librdkafka', acks: -1 }),
  request(9, 9.1, 'Produce', 'ok'),
  ...eachSecond(1, 11, (second) => fetch(second, 10 * second)),
];
const commitOften = eachSecond(1, 10, (second) => sentCommit(second, 10 * second));

const print = (service: Service): string => {
  const { action, evidence, advice } = explainDamage(findDamage(service));
  return [action, ...evidence, ...advice].join('\n');
};

describe('a service that loses what was written while it was down', () => {
  const events = [...crash, commit(10, 101), commit(21, 210)];
  const measureWith = (...more: Timed[]) =>
    measure([lose(10.1, 20)], [...events, ...requests, sentCommit(10, 101), sentCommit(21, 210), ...more]);

  test('has skipped the records if it never fetched them, even if it never asked for its offsets', () => {
    expect(measureWith(fetch(20, 200)).causes).toMatchObject([
      { kind: 'skipped-offsets', committedOffset: 101, offset: 200 },
    ]);
  });

  test('has dropped the records if it fetched them', () => {
    const service = measureWith(fetch(19.5, 101), fetch(20, 200));
    expect(service.kinds).toEqual(['skipped-record']);
    expect(print(service)).not.toContain('kept running');
  });

  test('has no cause if the fetches show neither', () => {
    expect(print(measureWith())).toContain('the cause is unknown');
  });

  test('fails in Vitest with the cause, the first record and the log', () => {
    const service = measure([lose(10.1, 20)], events);
    const result = { ...service, answer: describeService(service), logFile: 'service.log' };
    expect(describeGuarantee(result).message().split('\n').slice(1)).toEqual([
      'Why: the group had committed offset 101 when an instance ended, but the output resumed at offset 200 of in-0',
      expect.stringMatching(/^What to do: .* must not seek/),
      expect.stringMatching(/^First lost: in-0, offset 101; .*; and \d+ more$/),
      'Log: service.log',
    ]);
  });
});

describe('a service that had committed past a lost record when it crashed', () => {
  /** Every tenth record takes a second. */
  const concurrent: Outputs = (second) => (second === 9.5 ? [] : [second + (second % 1 === 0.5 ? 1 : 0)]);
  const measureWith = (outputs: Outputs, commits: Timed[]) =>
    measure([outputs], [...crash, ...requests, ...commits, sentCommit(10, 100)]);

  test('commits out of order if the later records came out', () => {
    const service = measureWith(concurrent, commitOften);
    expect(service.causes).toMatchObject([
      { kind: 'commit-out-of-order', committedOffset: 100, outputOffset: 95 },
    ]);
    expect(print(service)).not.toMatch(/each send|auto.commit/);
  });

  test.each([
    ['every second', commitOften, false],
    ['every 5 s', [sentCommit(5, 50)], true],
  ])('commits too early if they did not, and commits %s', (_, commits, isSuspected) => {
    const service = measureWith(lose(9.5, 10.1), commits);
    expect(service.kinds).toEqual(['early-commit']);
    expect(print(service).includes('enable.auto.commit')).toBe(isSuspected);
  });
});

test.each([
  [{ request: 'lose-request for Produce' }, ['early-commit']],
  [{ pid: 7 }, []],
])('without the requests, a commit before a crash during the fault %j shows %j', (evidence, kinds) => {
  expect(measure([lose(8, 10.1)], [...crash, fault(evidence), commit(9.9, 100)]).kinds).toEqual(kinds);
});

describe('the time that a service has had to retry a missing input', () => {
  /** The instance was killed at 10 s, and it is now 30 s. The input has the offset 100. */
  function getTimeMs(sentAt: number, events: Timed[], instances = 1): number {
    let atNs = 0;
    const scene = { clock: { now: () => atNs }, record() {}, signal: new AbortController().signal };
    const run = followRuns(scene as never, 120_000);
    for (const [second, body] of [...events, request(1, 1.1, 'Fetch', 'ok'), signal(10, 'SIGKILL')]) {
      atNs = second * 1e9;
      run.emit(body);
    }
    atNs = 30e9;
    const pending = {
      listMissing: () => [1],
      locate: () => [{ number: 1, source: 'in-0', offset: 100 }],
      getAgeMs: () => (30 - sentAt) * 1_000,
    };
    return getRetryTimeMs({ pending, currentRun: run, started: { instances: Array(instances) } } as never);
  }

  test.each<[string, number, number, Timed[], number?]>([
    ['no instance has fetched it', Infinity, 12, [fetch(20, 200)]],
    ['another instance may have fetched it', 0, 12, [fetch(20, 200)], 2],
    ['the killed instance may have fetched it', 0, 9, [fetch(20, 200)]],
    ['the killed instance had committed it', 20_000, 9, [sentCommit(9.5, 101), fetch(20, 101)]],
    ['the running instance has fetched it', 0, 12, [fetch(20, 100), sentCommit(21, 200)]],
  ])('if %s is %d ms', (_, timeMs, sentAt, events, instances) => {
    expect(getTimeMs(sentAt, events, instances)).toBe(timeMs);
  });
});

describe('the last line of a service', () => {
  const lastLine = 'INFO the quota is used up, so no more orders are read';
  const alive = eachSecond(10, 60, (second) => request(second, second + 0.1, 'Heartbeat', 'ok'));

  test('is shown if it has stopped reading, and nothing blames its library', () => {
    const events = [group(0, { a: [0, 1] }), fault(), ...requests, ...alive];
    const service = measure([lose(10.1, 60)], events, { state: 'stuck', lastLine });
    expect(service.kinds).toEqual(['stopped-fetching']);
    expect(print(service)).toContain(`the service last printed "${lastLine}"`);
    expect(print(service)).not.toContain('newer version');
  });

  test('is shown if the cause of a loss is unknown, and is not stored if all is well', () => {
    expect(print(measure([lose(10, 11)], [], { lastLine }))).toContain(lastLine);
    expect(measure([atOnce], [], { lastLine }).lastLine).toBeUndefined();
  });

  test('is no empty line, stack frame or routine error of its library', () => {
    const { add, get } = trackLastLine();
    const noise = '%3|1.2|FAIL|rdkafka#producer-1| [thrd:b:9092/1]: b:9092/1: Disconnected';
    for (const line of ['started', JSON.stringify({ msg: lastLine }), '  at main.js:1', '', noise]) add(line);
    expect(get()).toBe(lastLine);
  });
});
