/** Runs the command that `recommend` prints. */
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { getFinalResults } from '../../../src/judge/verdicts/outcomes.ts';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';
import { soundTopicOptions } from '../../judge/timeouts/known-setup.ts';
import { resultsFolder } from '../program.ts';

/** The command has seven runs. */
const timeout = 1_200_000;

test('the advice meets its objective', { timeout }, async () => {
  const limits = ['--max-outage', '20s', '--longest-pause', '3s'];
  const advice = await execute(['recommend', ...limits, '--advice-for', 'all', ...soundTopicOptions]);
  const out = resultsFolder();
  const { status, stdout } = await execute([...readProofCommand(advice.stdout), '--out', out]);
  console.log(stdout);
  expect(status).toBe(0);
  const outcomes = getFinalResults(readResults(out).results).map(({ outcome }) => outcome);
  expect(outcomes).toEqual(Array(7).fill('passed'));
});
