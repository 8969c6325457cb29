/** Runs the command that `recommend` prints. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';
import { soundTopicOptions } from '../../judge/timeouts/known-setup.ts';

/** The command has up to seven runs. */
const timeout = 1_200_000;

test.for([
  ['all', 7],
  ['clients', 6],
] as const)('the advice for %s meets its objective', { timeout }, async ([whom, runs]) => {
  const advice = await execute([
    'recommend',
    '--max-outage',
    '20s',
    '--longest-pause',
    '3s',
    '--advice-for',
    whom,
    ...soundTopicOptions,
  ]);
  const out = process.env.KAFKA_CHAOS_TEST_ANSWERS ?? mkdtempSync(join(tmpdir(), 'kafka-chaos-advice-'));
  const { status, stdout } = await execute([...readProofCommand(advice.stdout), '--out', join(out, whom)]);
  console.log(stdout);
  expect(status).toBe(0);
  expect(stdout).toContain(`${runs} passed`);
});
