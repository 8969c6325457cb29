/** The whole check of services whose results are not one for each input, with a simulated clock. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { describeService } from '../../../src/features/service/answer.ts';
import { listServiceGaps } from '../../../src/features/service/gaps.ts';
import type { MeasuredService } from '../../../src/features/service/measure/schema.ts';
import type { ServiceRecord } from '../../../src/features/service/run/records.ts';
import type { ServiceOptions } from '../../../src/features/service/run/service-options.ts';
import { type Application, createRun, passTime, simulate } from './simulation.ts';

vi.mock('../../../src/features/service/run/send-http.ts');
vi.mock('../../../src/kafka/requests/follow-topic.ts');
vi.mock('../../../src/kafka/requests/keyed-producer.ts', { spy: true });
vi.mock('../../../src/features/service/run/topics.ts', { spy: true });
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, ms)),
}));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const record = '{"id":"{id}","amount":{amount}}';
const parse = ({ value }: ServiceRecord): { id: string; amount: number } => JSON.parse(String(value));
const text = (value: unknown): Buffer => Buffer.from(String(value));

/** The fault lasts 5 s. */
async function judge(application: Application, options: Partial<ServiceOptions>): Promise<MeasuredService> {
  const { world, checker, ...started } = await simulate(application, { record, ...options });
  await using service = started.service;
  world.isChanged = true;
  await vi.advanceTimersByTimeAsync(5_000);
  world.isChanged = false;
  await passTime(service.finish());
  return checker.result()!;
}

const listGaps = (service: MeasuredService): string[] =>
  listServiceGaps(service, { workload: {}, faults: [] } as never).map(({ subject }) => subject);

/** @param countCopies how often it adds the nth input of the fault */
function addUp(
  results: string,
  countCopies: (nth: number, totals: Map<string, number>) => number,
): Application {
  const totals = new Map<string, number>();
  let nth = 0;
  return (input, { write, isChanged }) => {
    const key = String(input.key);
    const amount = results === 'sum-per-key' ? parse(input).amount : 1;
    for (let copies = isChanged ? countCopies(nth++, totals) : 1; copies > 0; copies--) {
      totals.set(key, (totals.get(key) ?? 0) + amount);
      write({ key: input.key, value: text(totals.get(key)) });
    }
  };
}

describe.each(['sum-per-key', 'count-per-key'])('%s', (results) => {
  test('right totals pass, also in the next run of the same service', async () => {
    const { service, checker } = await simulate(
      addUp(results, () => 1),
      { record, results },
    );
    await passTime(service.finish(async () => {}));
    const next = createRun();
    await passTime(service.continueIn(next.scene, ['first']));
    await vi.advanceTimersByTimeAsync(5_000);
    await passTime(service.finish());
    for (const each of [checker, next.checker])
      expect(each.result()).toMatchObject({ violations: 0, lost: 0, duplicated: 0 });
  });

  test('counts losses and duplicates, and names an input only if that is known', async () => {
    const application = addUp(results, (nth) => (nth < 7 ? 0 : nth >= 97 ? 2 : 1));
    const service = await judge(application, { results });
    expect(service).toMatchObject({ lost: 7, duplicated: 3 });
    expect(service.firstAffected === undefined).toBe(results === 'count-per-key');
  });

  test('totals that begin at 0 again have gone back', async () => {
    const forget = (nth: number, totals: Map<string, number>): number => {
      if (nth === 0) totals.clear();
      return 1;
    };
    const service = await judge(addUp(results, forget), { results });
    expect(service.lost).toBeGreaterThan(0);
    expect(service.causes).toMatchObject([{ kind: 'overwritten' }]);
  });

  test('an unreadable result for the key of an invalid record does not hide a loss', async () => {
    const ofValid = addUp(results, (nth) => Math.min(nth, 1));
    const application: Application = (input, world) =>
      input.value.includes('invalid')
        ? world.write({ key: input.key, value: text('null') })
        : ofValid(input, world);
    const { service, world, checker } = await simulate(application, { record, results });
    world.isChanged = true;
    await passTime(service.sendOddInput('invalid'));
    await vi.advanceTimersByTimeAsync(1_000);
    await passTime(service.finish());
    expect(checker.result()).toMatchObject({ lost: 1, duplicated: 0 });
  });

  test('totals in another unit end the warm-up', async () => {
    const inCents: Application = ({ key }, { write }) => write({ key, value: text(7_070_707) });
    await expect(judge(inCents, { results })).rejects.toThrow(/^before any fault, the results .* too high/);
  });
});

describe('last-per-key', () => {
  const options = { results: 'last-per-key', expect: 'at-least-once' } as const;

  test('a replay passes, and the answer says what a last value hides', async () => {
    const seen: ServiceRecord[] = [];
    const service = await judge((input, { write }) => {
      seen.push(input);
      for (const each of input.offset % 100 === 0 ? seen.slice(-60) : [input]) write(each);
    }, options);
    expect(describeService(service)).toMatch(/^kept the last value of each key, after \d+ inputs$/);
    expect(listGaps(service)).toContain('whether your service loses inputs that later ones overwrite');
  });

  test('a late retry leaves stale values', async () => {
    const retryLater: Application = (input, { write, isChanged }) =>
      write(input, isChanged && input.offset % 3 === 0 ? 3_000 : 10);
    const service = await judge(retryLater, options);
    expect(service.lost).toBeGreaterThan(5);
    expect(service.causes).toEqual([{ kind: 'overwritten', inputs: service.lost }]);
  });

  test('an input that a fault has repeated may be the last value of its key', async () => {
    const seen = new Set<string>();
    const delayCopies: Application = (input, { write }) => {
      write(input, seen.has(parse(input).id) ? 2_000 : 10);
      seen.add(parse(input).id);
    };
    const { service, checker } = await simulate(delayCopies, { record, ...options });
    for (let copies = 0; copies < 10; copies++) {
      await service.sendOddInput('repeated');
      await vi.advanceTimersByTimeAsync(50);
    }
    await vi.advanceTimersByTimeAsync(5_000);
    await passTime(service.finish());
    expect(checker.result()).toMatchObject({ lost: 0 });
  });

  test('lost updates are found', async () => {
    const service = await judge((input, { write, isChanged }) => isChanged || write(input), options);
    expect(service).toMatchObject({ lost: 100, causes: [] });
  });
});

describe('3-per-input', () => {
  const results = '3-per-input';
  let serial = 0;
  const writeLines =
    (duringFault: number[], otherwise = [1, 2, 3]): Application =>
    (input, { write, isChanged }) => {
      for (const line of isChanged ? duringFault : otherwise)
        write({ value: text(JSON.stringify({ serial: serial++, order: parse(input).id, line })) });
    };

  test.each([
    [[3, 1, 2], 0, 0],
    [[1], 100, 0],
    [[1, 2, 1, 2], 100, 0],
    [[1, 1, 2, 3], 0, 100],
  ])('with the lines %j, %i inputs are lost and %i duplicated', async (lines, lost, duplicated) => {
    expect(await judge(writeLines(lines), { results })).toMatchObject({ lost, duplicated });
  });

  test.each([
    [[1, 2], 'most inputs had 2 outputs, but --results says 3'],
    [[1, 2, 3, 4], 'most inputs had 4 outputs, but --results says 3'],
    [[1, 1, 2], 'the 3 outputs of an input are indistinguishable'],
  ])('the lines %j end the warm-up', async (lines, message) => {
    await expect(judge(writeLines(lines, lines), { results })).rejects.toThrow(message);
  });

  test('a function that picks one line no longer proves exactly once', async () => {
    const find = ({ value }: ServiceRecord): string | undefined => {
      const { line, order } = JSON.parse(String(value));
      return line === 1 ? order : undefined;
    };
    const service = await judge(writeLines([1]), { record: { find } });
    expect(describeService(service)).toMatch(/^wrote at least one output for each of \d+ inputs$/);
    expect(listGaps(service)).toContain('whether your service loses some of the outputs of an input');
  });
});
