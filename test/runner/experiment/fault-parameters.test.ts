import { expect, test } from 'vitest';
import { changeFaults } from '../../../src/runner/experiment/fault-parameters.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';

const experiment = checkExperiment(
  {
    name: 'slow',
    shows: 'x',
    method: [
      { do: 'inject', fault: 'kill', target: { leaderOf: 0 } },
      {
        do: 'repeat',
        times: 2,
        steps: [
          { do: 'inject', fault: 'slow-disk', target: { leaderOf: 0 }, with: { operations: 'writes' } },
        ],
      },
    ],
    expectations: [{ name: 'x', measure: 'safety.lost', equals: 0 }],
  },
  'slow.ts',
);

test('changes a parameter of every fault that has it, and keeps the others', () => {
  const { method } = changeFaults(experiment, { fault: { delayMs: '2000' } });
  expect(method[0]).toMatchObject({ with: {} });
  expect(method[1]).toMatchObject({ steps: [{ with: { delayMs: 2000, operations: 'writes' } }] });
  expect(experiment.method[1]).toMatchObject({ steps: [{ with: { delayMs: 'stall' } }] });
});

test.each([
  [{ delay: '1' }, 'no fault of slow has the parameter "delay"'],
  [{ delayMs: '-1' }, 'delayMs'],
])('refuses %j', (fault, message) => {
  expect(() => changeFaults(experiment, { fault })).toThrow(message);
});
