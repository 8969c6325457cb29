/** A real run does not blame a correct service. */
import { expect, test } from 'vitest';
import { liveCorrectCases } from './selection.ts';
import { expectTrueAnswer } from './true-answer.ts';

test.for(liveCorrectCases)('%s survives %s', async ([name, fault]) => {
  const { faults } = await expectTrueAnswer(name);
  // A correct service would also pass if the run had left out the fault.
  expect(faults.map(({ kind }) => kind)).toContain(fault);
});
