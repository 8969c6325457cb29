/** The whole check of a service, with topics in memory and a simulated clock. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { describeService } from '../../../src/features/service/answer.ts';
import type { RecordFunctions, ServiceRecord } from '../../../src/features/service/run/records.ts';
import type { ServiceOptions } from '../../../src/features/service/run/service-options.ts';
import type { RawRecord } from '../../../src/kafka/requests/record-batches.ts';
import { type Application, passTime, simulate, type World } from './simulation.ts';

vi.mock('../../../src/features/service/run/send-http.ts');
vi.mock('../../../src/kafka/requests/follow-topic.ts');
vi.mock('../../../src/kafka/requests/keyed-producer.ts', { spy: true });
vi.mock('../../../src/features/service/run/topics.ts', { spy: true });
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, ms)),
}));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** @returns the answer after a fault of 5 s, behind what was said before the fault */
async function judge(
  application: Application,
  options: Partial<ServiceOptions> = {},
  start: Partial<World> = {},
): Promise<string> {
  const { world, checker, said, ...started } = await simulate(application, options, start);
  await using service = started.service;
  world.isChanged = true;
  if (world.oddity) await passTime(service.sendOddInput(world.oddity));
  await vi.advanceTimersByTimeAsync(5_000);
  await passTime(service.finish());
  const result = checker.result()!;
  const odd = result.oddInputs?.map((each) => JSON.stringify(each)) ?? [];
  return [...said, describeService(result), ...odd].join('\n');
}

const text = (value: string) => ({ value: Buffer.from(value) });
const copy: Application = (input, { write }) => write(input);
const fanOut: Application = ({ value }, { write }) => {
  for (const kind of ['invoice', 'audit']) write(text(`${kind} ${value}`));
};
const wrap: Application = ({ value }, { write }) => {
  const { id } = JSON.parse(String(value));
  write(text(`{"before":${id - 1},"after":${id}}`));
};
/** Copies until the fault. */
const changeTo =
  (changed: Application): Application =>
  (input, world) =>
    (world.isChanged ? changed : copy)(input, world);

test.each<[string, Application, RegExp]>([
  ['a copy is right', copy, /^exactly once in this run/],
  [
    'a retry queue sends outputs again 20 s later',
    changeTo((input, { write }) => {
      write(input);
      if (input.offset % 5 === 0) write(input, 20_000);
    }),
    /^at least once: 20 of \d+ inputs appeared in the output twice$/,
  ],
  [
    'values become null, and the headers are forwarded',
    changeTo(({ headers }, { write }) => write({ headers })),
    /^wrong output: 100 of \d+ inputs appeared with an empty value$/,
  ],
  [
    'values lose the id, and the headers are forwarded',
    changeTo(({ headers }, { write }) => write({ headers, ...text('{"error":true}') })),
    /^wrong output: 100 of \d+ inputs appeared without their id in the value$/,
  ],
  [
    'the id was always only in a header, and values become null',
    ({ headers }, { write, isChanged }) => write({ headers, ...text(isChanged ? '' : 'paid') }),
    /^wrong output: 100 of \d+ inputs appeared with an empty value$/,
  ],
  ['the id is always only in a header', ({ headers }, { write }) => write({ headers }), /^exactly once/],
  [
    'records of others carry the headers of an input',
    changeTo((input, { write }) => {
      write(input);
      write({ headers: input.headers, ...text('of a colleague') });
    }),
    /^exactly once/,
  ],
  [
    'some outputs are always a minute late',
    (input, { write }) => write(input, input.offset % 20 === 0 ? 60_000 : 10),
    /^exactly once/,
  ],
  [
    'a few equal copies before the fault are duplicates',
    (input, { write }) => {
      write(input);
      if (input.offset % 20 === 0) write(input);
    },
    /^at least once/,
  ],
  [
    'an open transaction hides duplicates',
    (input, world) => {
      world.write(input);
      if (world.isChanged) setTimeout(() => Object.assign(world, { blocked: 'out' }), 15_000);
    },
    /^not caught up: no output is missing/,
  ],
  [
    'an open transaction of others in the input is no loss in Kafka',
    changeTo((input, world) => {
      world.write(input);
      world.blocked = 'in';
    }),
    /^stuck: /,
  ],
])('%s', async (_, application, answer) => {
  expect(await judge(application)).toMatch(answer);
});

test.each<[string, Application, RegExp]>([
  [
    'fans out',
    fanOut,
    /^before any fault, (\d+) of \1 inputs had several outputs; .* --results 2-per-input$/,
  ],
  ['wraps its records', wrap, /^before any fault, .* as in an envelope .* "find" function/],
  [
    'sends 5 % to a dead-letter topic',
    (input, { write }) => input.offset % 20 === 0 || write(input),
    /^before any fault, 10 of 20\d inputs did not appear in out within 120 s; .* "leavesOut" function/,
  ],
])('an application that %s is refused before any fault', async (_, application, message) => {
  await expect(judge(application)).rejects.toMatchObject({
    name: 'UsageError',
    message: expect.stringMatching(message),
  });
});

test.each<[string, Application, RecordFunctions, RegExp]>([
  [
    'fans out',
    fanOut,
    { find: ({ value }) => /^invoice .*/.exec(String(value))?.[0] },
    // A function that picks one of several outputs cannot see the loss of the others.
    /^wrote at least one output for each of \d+ inputs$/,
  ],
  ['wraps its records', wrap, { find: ({ value }) => JSON.parse(String(value)).after }, /^exactly once/],
  [
    'filters its inputs',
    (input, { write }) => JSON.parse(String(input.value)).id % 20 === 0 || write(input),
    { leavesOut: ({ id }) => Number(id) % 20 === 0 },
    /^exactly once/,
  ],
])(
  'an application that %s passes with the function that describes it',
  async (_, application, record, answer) => {
    expect(await judge(application, { record })).toMatch(answer);
  },
);

test('an application may fan out if at least once is expected', async () => {
  expect(await judge(fanOut, { expect: 'at-least-once' })).toMatch(/^before any fault, .*\nat least once: /);
});

test("the user's function may fail for many records of others before the first output", async () => {
  const application: Application = (input, { write }) => {
    write(text('no JSON'));
    write(input, 10_000);
  };
  const record = { find: ({ value }: ServiceRecord) => JSON.parse(String(value)).id };
  expect(await judge(application, { record })).toMatch(/^exactly once/);
});

test('the application is not blamed if Kafka refuses every input', async () => {
  await expect(judge(copy, {}, { refusal: 'MESSAGE_TOO_LARGE' })).rejects.toThrow(
    /^Kafka acknowledged no input within .*: MESSAGE_TOO_LARGE$/,
  );
});

const withAudit =
  (countCopies: (offset: number) => number): Application =>
  (input, { write, isChanged }) => {
    write(input);
    for (let n = isChanged ? countCopies(input.offset) : 1; n > 0; n--) write(input, 3_000, 'audit');
  };

test.each<[string, Application, RegExp]>([
  ['one copy in each is right', withAudit(() => 1), /^exactly once/],
  [
    'a gap in one of them is a loss',
    withAudit((offset) => Math.sign(offset % 10)),
    /^lost 10 of \d+ inputs[^;]*$/,
  ],
  ['two copies in one are duplicates', withAudit(() => 2), /^at least once/],
  [
    'a router may choose either',
    (input, { write }) => write(input, 10, input.offset % 3 ? 'out' : 'audit'),
    /^exactly once/,
  ],
  ['a fallback may be new', changeTo((input, { write }) => write(input, 10, 'audit')), /^exactly once/],
])('with two output topics, %s', async (_, application, answer) => {
  expect(await judge(application, { output: ['out', 'audit'] })).toMatch(answer);
});

test.each<[string, () => void, RegExp]>([
  ['accepts are lost', () => {}, /^lost 23 of \d+ inputs/],
  [
    'does not answer are not lost',
    () => {
      throw new Error('timed out');
    },
    /^exactly once/,
  ],
])('dropped orders that an API %s', async (_, drop, answer) => {
  let left = 23;
  const api = changeTo((input, world) => (left-- > 0 ? drop() : copy(input, world)));
  expect(await judge(api, { input: ['http://127.0.0.1/orders'] })).toMatch(answer);
});

const deadLetters = 'dead';
const rejectIf =
  (isRejected: (input: RawRecord) => boolean): Application =>
  (input, { write }) =>
    write(input, 10, isRejected(input) ? deadLetters : 'out');
const rejectAll = rejectIf(() => true);

test('dead letters are counted, and are not lost', async () => {
  expect(await judge(changeTo(rejectIf(({ offset }) => offset % 10 === 0)), { deadLetters })).toMatch(
    /^10 of \d+ inputs went to the dead-letter topic, none lost$/,
  );
});

test('an application that has only dead letters does not work', async () => {
  expect(await judge(changeTo(rejectAll), { deadLetters })).toMatch(/^stuck: .*; 100 of \d+ inputs went to/);
  await expect(judge(rejectAll, { deadLetters })).rejects.toThrow('describe a valid record with --record');
});

test('an invalid record belongs in the dead-letter topic', async () => {
  const application = rejectIf(({ value }) => !String(value).startsWith('{'));
  expect(await judge(application, { deadLetters }, { oddity: 'invalid' })).toMatch(
    /^exactly once.*\n.*"source":"in-0".*"copies":0,"isDeadLetter":true/,
  );
});

test('a repeated record is a duplicate, unless the application is idempotent', async () => {
  const seen = new Set<string>();
  const copyOnce: Application = (input, { write }) => {
    if (!seen.has(String(input.value))) write(input);
    seen.add(String(input.value));
  };
  expect(await judge(copy, {}, { oddity: 'repeated' })).toMatch(/^at least once: 1 of .*\n.*"copies":2/);
  expect(await judge(copyOnce, {}, { oddity: 'repeated' })).toMatch(/^exactly once.*\n.*"copies":1/);
});

const check = (inputs: readonly unknown[], outputs: readonly unknown[]) =>
  inputs.length === outputs.length ? [] : ['the counts differ'];

test("the user's check sees a duplicate that comes 20 s later", async () => {
  const application = changeTo((input, { write }) => {
    write(input);
    write(input, 20_000);
  });
  expect(await judge(application, { record: { check } })).toBe('wrong output: the counts differ');
});

test("the user's check waits while the service works off a backlog", async () => {
  let backlog = 0;
  const application = changeTo((input, { write }) => write(input, 2_000 * ++backlog));
  expect(await judge(application, { record: { check } })).toMatch(/^correct in this run/);
});

test('inputs that wait for a slow start shorten the sample, but do not hide a filter or a fan-out', async () => {
  const startSlowly = (application: Application): Application => {
    const readyMs = performance.now() + 10_000;
    return (input, world) =>
      void setTimeout(application, Math.max(0, readyMs - performance.now()), input, world);
  };
  const countInputs = async (application: Application) => Number(/\d+/.exec(await judge(application))![0]);
  expect(await countInputs(startSlowly(copy))).toBeLessThan((await countInputs(copy)) - 100);

  const rarely =
    (odd: Application): Application =>
    (input, world) =>
      (input.offset % 150 === 0 ? odd : copy)(input, world);
  await expect(judge(startSlowly(rarely(() => {})))).rejects.toThrow('"leavesOut"');
  await expect(judge(startSlowly(rarely(fanOut)))).rejects.toThrow('several outputs');
});

test('serial ids that the API returns are counted, whether the answer or the output comes first', async () => {
  const copies = [0, 2, 2];
  const affected: string[] = [];
  const application: Application = ({ offset }, { write, isChanged }) => {
    const count = (isChanged ? copies.shift() : undefined) ?? 1;
    if (count !== 1) affected.push(String(offset));
    for (let n = 0; n < count; n++) write(text(JSON.stringify({ id: offset - 1, orderId: offset })));
  };
  const options = { input: ['http://api/orders'], record: '{}', returnedId: 'id as orderId' };
  const { world, checker, ...started } = await simulate(application, options);
  await using service = started.service;
  world.isChanged = true;
  await vi.advanceTimersByTimeAsync(5_000);
  await passTime(service.finish());
  expect(checker.result()).toMatchObject({
    lost: 1,
    duplicated: 2,
    firstAffected: affected.map((id) => ({ id })),
  });
});

const repeat = changeTo((input, world) => {
  copy(input, world);
  copy(input, world);
});
const plainProducer = { clientId: 'billing', acks: -1 };
const transactionalProducer = { ...plainProducer, transactionMs: 10_000 };

test.each([
  ['transactions', undefined, [transactionalProducer], 'exactly-once'],
  ['no transactions', undefined, [plainProducer], 'at-least-once'],
  ['invisible requests', undefined, undefined, 'at-least-once'],
  ['transactions', 'at-least-once', [transactionalProducer], 'at-least-once'],
  ['no transactions', 'exactly-once', [plainProducer], 'exactly-once'],
] as const)(
  'a service with %s and expect=%s is held to its guarantee',
  async (_, wanted, clients, guarantee) => {
    const start = clients && { clients: [...clients] };
    const { world, checker, said, ...started } = await simulate(repeat, { expect: wanted }, start);
    await using service = started.service;
    world.isChanged = true;
    await vi.advanceTimersByTimeAsync(5_000);
    await passTime(service.finish());
    const { expect: judged, duplicated, violations } = checker.result()!;
    expect(duplicated).toBeGreaterThan(0);
    expect([judged, violations]).toEqual([guarantee, guarantee === 'exactly-once' ? duplicated : 0]);
    expect(said).toHaveLength(wanted ? 0 : 1);
  },
);
