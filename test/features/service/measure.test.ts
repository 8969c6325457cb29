import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeService, listServiceStatements } from '../../../src/features/service/answer.ts';
import { checkService } from '../../../src/features/service/measure/index.ts';
import { explainUnmet } from '../../../src/judge/verdicts/checks/experiment.ts';
import { decide } from '../../../src/judge/verdicts/decide-run.ts';
import type { EventBody } from '../../../src/model/history/entry.ts';
import { literalRun } from '../../judge/literal-results.ts';

type Part<Kind> = Partial<Extract<EventBody, { kind: Kind }>>;

/** Input n is sent at second n, with one key. The outputs follow, one a second. */
function judge(
  inputs: Part<'input'>[] | number,
  outputs: (number | Part<'output'>)[],
  ended: Part<'pipeline-ended'> | null = {},
  began: Part<'pipeline-began'> = {},
) {
  const sent = typeof inputs === 'number' ? Array.from({ length: inputs }, () => ({})) : inputs;
  const bodies = [
    {
      kind: 'pipeline-began',
      input: ['in'],
      output: 'out',
      expect: 'exactly-once',
      anyOrder: false,
      ...began,
    },
    ...sent.map((input, number) => ({
      ...{ kind: 'input', number, role: 'judged', source: 'in-0', key: 1, outcome: 'ok' },
      ...{ sentNs: number * 1e9, offset: number, ...input },
    })),
    ...outputs.map((output, offset) => ({
      ...{ kind: 'output', partition: 0, offset, key: 1 },
      ...(typeof output === 'number' ? { numbers: [output] } : output),
    })),
    ...(ended === null
      ? []
      : [{ kind: 'pipeline-ended', state: 'caught-up', absent: [], problems: null, ...ended }]),
  ] as EventBody[];
  const checker = checkService();
  for (const [i, body] of bodies.entries()) checker.add({ type: 'event', timeNs: (i - 1) * 1e9, ...body });
  const service = checker.result()!;
  return {
    ...service,
    answer: describeService(service, 1_500),
    passed: decide(listServiceStatements(service, {})).checklist[0]!.passed,
  };
}

test('a broken guarantee is explained by what happened to the inputs', () => {
  const service = judge(3, [0, 1, 1, 2]);
  const name = 'the service processes each input exactly once';
  const expectation = { name, measure: 'service.violations', bound: '= 0', outcome: 'failed' } as const;
  expect(explainUnmet({ ...expectation, measured: 1 }, literalRun({ service }))).toBe(
    'the service duplicated 1 of 3 inputs, but must process each input exactly once',
  );
  expect(
    explainUnmet(
      { ...expectation, measured: null },
      literalRun({ service: { ...service, violations: null } }),
    ),
  ).toBe(`could not check whether ${name}`);
});

test('names the first lost and duplicated inputs, and the one at which a stuck service stopped', () => {
  const list = (state: 'caught-up' | 'stuck' | 'behind') =>
    judge(7, [0, 2, 2], { state }, { firstId: '700' }).firstAffected!.map(
      ({ result, id }) => `${result} ${id}`,
    );
  expect(list('caught-up')).toEqual(['lost 701', 'lost 703', 'lost 704', 'duplicated 702']);
  expect(list('stuck').slice(1, 3)).toEqual(['stuck 703', 'missing 701']);
  expect(list('behind')).toEqual(['duplicated 702']);
});

const unknown = { outcome: 'unknown' } as const;
const atLeastOnce = { expect: 'at-least-once' } as const;

test.each([
  ['all is well', judge(3, [0, 1, 2]), true, 'exactly once in this run: 3 inputs, in order for each key'],
  [
    'a replay is no change of order',
    judge(3, [0, 1, 0, 1, 2]),
    false,
    'at least once: 2 of 3 inputs appeared in the output twice',
  ],
  [
    'duplicates are allowed',
    judge(2, [0, 0, 0, 1], {}, atLeastOnce),
    true,
    'at least once: 1 of 2 inputs appeared in the output up to 3 times',
  ],
  [
    'a loss is not "at least once"',
    judge(4, [0, 0, 3], {}, atLeastOnce),
    false,
    'lost 2 of 4 inputs, all sent between 500 ms before the fault and 500 ms after the fault; 1 of 4 inputs appeared in the output twice',
  ],
  [
    'it is behind',
    judge(3, [0], { state: 'behind' }),
    null,
    'not caught up: 2 of 3 inputs have not appeared in the output, but may still arrive',
  ],
  [
    'the run broke off',
    judge(3, [0, 2], null),
    null,
    'not caught up: 1 of 3 inputs have not appeared in the output, but may still arrive',
  ],
  [
    'it has stopped',
    judge(3, [0], { state: 'stuck' }),
    false,
    'stuck: the service stopped producing output, and 2 of 3 inputs have not appeared in the output',
  ],
  [
    'Kafka does not have an input',
    judge([{}, unknown, {}], [0, 2], { absent: [1] }),
    true,
    'exactly once in this run: 2 inputs, in order for each key',
  ],
  [
    'an input without an acknowledgement is in the log',
    judge([{}, unknown, {}], [0, 2]),
    false,
    'lost 1 of 3 inputs, sent 500 ms before the fault',
  ],
  [
    'inputs that need not come out',
    judge(
      [
        { role: 'warm-up' },
        { outcome: 'fail' },
        { role: 'left-out' },
        {},
        { role: 'aborted' },
        { role: 'trailing' },
      ],
      [3],
    ),
    true,
    'exactly once in this run: 1 input',
  ],
  [
    'an aborted input comes out',
    judge([{ role: 'aborted' }, {}], [0, 1]),
    false,
    '1 input of an aborted transaction appeared in the output (set isolation.level=read_committed in the consumer, and check that your library supports it)',
  ],
  [
    'two inputs are swapped',
    judge(3, [0, 2, 1]),
    false,
    'out of order: 1 of 3 inputs appeared in the output after a later input with the same key',
  ],
  [
    'any order is allowed',
    judge(3, [0, 2, 1], {}, { anyOrder: true }),
    true,
    'exactly once in this run: 3 inputs, in any order',
  ],
  [
    'the log has another order than the sender',
    judge([{ offset: 1 }, { offset: 0 }], [1, 0]),
    true,
    'exactly once in this run: 2 inputs, in order for each key',
  ],
  [
    'outputs have keys of their own',
    judge(2, [
      { numbers: [1], key: 7 },
      { numbers: [0], key: 8 },
    ]),
    true,
    'exactly once in this run: 2 inputs',
  ],
  [
    'a function accepts',
    judge(2, [], { problems: [] }),
    true,
    'correct in this run: your check function accepts the output of 2 inputs',
  ],
  ['a function refuses', judge(2, [], { problems: ['a: 1, not 2'] }), false, 'wrong output: a: 1, not 2'],
  [
    'a function refuses too early',
    judge(2, [], { state: 'behind', problems: ['a'] }),
    null,
    'not caught up: the output that your check function expects is missing, but may still arrive',
  ],
  [
    'Kafka has lost an input',
    judge(3, [0, 2], { absent: [1] }),
    false,
    'Kafka lost 1 acknowledged input; for the remaining inputs: exactly once in this run: 2 inputs, in order for each key',
  ],
  [
    'offsets are used again',
    judge([{ offset: 5 }, { offset: 2 }], [0, 1]),
    true,
    'exactly once in this run: 2 inputs, in order for each key',
  ],
  [
    'at least once may read aborted input',
    judge([{ role: 'aborted' }, {}, {}], [0, 1, 2], {}, atLeastOnce),
    true,
    'exactly once in this run: 2 inputs, in order for each key',
  ],
  [
    'a duplicate comes during the catch-up',
    judge([{}, { role: 'trailing' }], [0, 1, 1]),
    false,
    'at least once: 1 of 2 inputs appeared in the output twice',
  ],
  [
    'outputs have lost their values',
    judge(
      3,
      [0, { numbers: [1], defect: 'empty-value' }, { numbers: [2], defect: 'empty-value' }],
      {},
      atLeastOnce,
    ),
    false,
    'wrong output: 2 of 3 inputs appeared with an empty value',
  ],
  [
    'a tombstone behind a right output is no duplicate',
    judge(2, [0, 1, { numbers: [0], defect: 'empty-value' }]),
    true,
    'exactly once in this run: 2 inputs, in order for each key',
  ],
  [
    'an open transaction may hide duplicates',
    judge(2, [0, 1], { state: 'behind' }),
    null,
    'not caught up: no output is missing, but kafka-chaos did not read the output topic to the end',
  ],
  [
    'an input that may be left out comes out twice',
    judge([{}, { role: 'left-out' }], [0, 1, 1]),
    false,
    'at least once: 1 of 2 inputs appeared in the output twice',
  ],
  ['there is no input', judge(0, []), null, 'not checked: no input record was written'],
])('%s', (_, { answer, passed }, isPassed, sentence) => {
  expect({ answer, passed }).toEqual({ answer: sentence, passed: isPassed });
});

test('measures the time from input to output, and the longest silence', () => {
  expect(judge(3, [0, 1, 2])).toMatchObject({ before: { medianMs: 3_000, maxMs: 3_000 }, silenceMs: 3_000 });
});

test('counts what a random service does, and calls nothing lost before it has caught up', async () => {
  const property = fc.property(fc.array(fc.nat(3), { minLength: 1 }), (copies) => {
    const outputs = copies.flatMap((times, number) => Array<number>(times).fill(number));
    const missing = copies.filter((times) => times === 0).length;
    const duplicated = copies.filter((times) => times > 1).length;
    expect(judge(copies.length, outputs)).toMatchObject({
      lost: missing,
      duplicated,
      violations: missing + duplicated,
    });
    expect(judge(copies.length, outputs, { state: 'behind' })).toMatchObject({ lost: null, late: missing });
  });
  await fc.assert(property);
});
