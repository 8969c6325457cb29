/** From the output of a service to the line that is quoted. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { quoteErrors } from '../../../src/features/service/failure.ts';
import { selectErrors } from '../../../src/features/service/measure/errors.ts';
import { recordErrors } from '../../../src/features/service/run/errors.ts';
import type { Emit } from '../../../src/model/history/clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const [fault, exit] = [Symbol(), Symbol()];

/** A string is a line, and a number a pause in ms. The service stalls from the fault to the end. */
function play(steps: (string | number | symbol)[], isTested = true) {
  const now = (): number => performance.now() * 1e6;
  const events: never[] = [];
  const emit: Emit = (body) => void events.push({ ...body, timeNs: now() } as never);
  const print = recordErrors('worker', emit, isTested);
  let faultNs = now();
  for (const step of [...steps, 1_000]) {
    if (typeof step === 'string') print(step);
    if (typeof step === 'number') vi.advanceTimersByTime(step);
    if (step === fault) faultNs = now();
    if (step === exit) emit({ kind: 'pipeline-restarted', instance: 1, reason: 'exit code 1' });
  }
  return { events, errors: selectErrors(events, faultNs, [{ fromNs: faultNs, toNs: now() }]) };
}

const repeat = (length: number, line: (i: number) => string, everyMs: number): (string | number)[] =>
  Array.from({ length }, (_, i) => [line(i), everyMs]).flat();

test('quotes the exception, and no error that the service also prints without a fault', () => {
  const usual = (i: number): string => `Caused by: no tracing after ${i} attempts`;
  const steps = [
    usual(1),
    1_000,
    fault,
    usual(2),
    'send failed',
    '  except KeyError: pass',
    'ValueError: bad',
  ];
  expect(play(steps).errors).toEqual([{ service: 'worker', line: 'ValueError: bad' }]);
});

test('a line that is repeated through the stall beats single errors and short bursts, and is counted', () => {
  const { errors } = play([
    'ERROR Heartbeat failed: KafkaConnectionError: closed',
    ...repeat(2_000, () => 'ValueError: bad', 1),
    ...repeat(1_037, (i) => `${i} WARNING could not send to the coordinator: NodeNotReadyError(2)`, 100),
  ]);
  expect(errors).toMatchObject([{ line: expect.stringContaining('NodeNotReadyError'), count: 1_037 }]);
  expect(quoteErrors({ errors })[0]).toContain('1,037 times');
});

test('the crash of a consumer beats the errors around it, and only its message is quoted', () => {
  const log = (message: string): string => JSON.stringify({ level: 'ERROR', message, stack: 'Error: x' });
  const crash = '[Consumer] Crash: KafkaJSNumberOfRetriesExceeded: Connection timeout';
  const reset = log('[Connection] Connection error: read ECONNRESET');
  const { errors } = play([reset, log(crash), reset, ...repeat(50, () => 'TypeError: no consumer', 100)]);
  expect(errors).toEqual([{ service: 'worker', line: crash }]);
});

test('the last error before an exit wins, unless another service printed it', () => {
  const line = 'failed to dial kafka:9092: connection refused';
  const steps = ['ValueError: bad', 500, line, 50, exit];
  expect(play(steps).errors).toEqual([{ service: 'worker', line, isBeforeExit: true }]);
  expect(play(steps, false).errors).toEqual([{ service: 'worker', line: 'ValueError: bad' }]);
});

test.each([
  "[2ms] UPDATE jobs SET result = 'FAILED' WHERE id = 7",
  "Hibernate: select j.id from jobs j where j.result in ('ERROR', 'FAILED')",
  'payment 7 has status=FAILED',
  'batch done, errors=0',
  '{"level":30,"msg":"no error"}',
  'Error: read ECONNRESET',
  'ERROR Heartbeat failed for group billing',
  '%3|1.2|FAIL|rdkafka#producer-1| [thrd:b:9092/1]: b:9092/1: Disconnected',
])('does not quote %s', (line) => {
  expect(play(repeat(30, () => line, 500)).errors).toEqual([]);
});

test.each([
  ['ERROR: deadlock in UPDATE jobs SET a = 1'],
  ['ERROR cannot connect to db:5432'],
  ['{"level":50,"msg":"not stored","err":{"message":"disk full"}}', 'not stored: disk full'],
])('quotes %s', (...lines) => {
  expect(play([lines[0]]).errors).toMatchObject([{ line: lines.at(-1) }]);
});

test('a flood of different errors adds at most five events a second', () => {
  const toWord = (i: number): string => String(i).replaceAll(/\d/g, (digit) => 'ghijklmnop'[+digit]!);
  expect(play(repeat(3_000, (i) => `ERROR ${toWord(i)}`, 1)).events.length).toBeLessThanOrEqual(15);
});
