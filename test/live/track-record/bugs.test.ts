/** A real run provokes the bug, and names its cause. */
import { test } from 'vitest';
import { liveBugs } from './selection.ts';
import { expectTrueAnswer } from './true-answer.ts';

test.for(liveBugs)('%s gets its true answer', async (name) => {
  await expectTrueAnswer(name);
});
