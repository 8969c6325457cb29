/** Provokes each problem of a service, follows the printed advice to the letter, and tries again. */

import { fileURLToPath } from 'node:url';
import { afterAll, expect, test, vi } from 'vitest';
import { javaProgram } from '../../../src/drivers/java/java-program.ts';
import type { ChaosCluster } from '../../../src/entry/library/cluster.ts';
import { explainCause } from '../../../src/features/service/causes/explain-cause.ts';
import { findWaits } from '../../../src/features/service/failure.ts';
import { describeGuarantee } from '../../../src/features/service/matchers.ts';
import { type ServiceResult, startCluster } from '../../../src/index.ts';
import { newestKafkaVersion } from '../../../src/model/cluster/mode.ts';
import { formatSettings, parseSettings, type Settings } from '../../../src/model/cluster/settings.ts';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';
import { soundTopicOptions } from '../../judge/timeouts/known-setup.ts';
import { readAdvisedSettings, type Values } from './read-advice.ts';
import { type Attempt, cases } from './service-cases.ts';

const program = fileURLToPath(new URL('../fixtures/Service.java', import.meta.url));

let running: { cluster: ChaosCluster; broker: Values | undefined } | undefined;
afterAll(() => running?.cluster[Symbol.asyncDispose]());

/** Attempts share a cluster until one needs other broker settings. */
async function provideCluster(broker: Values | undefined): Promise<ChaosCluster> {
  if (running !== undefined && running.broker === broker) return running.cluster;
  await running?.cluster[Symbol.asyncDispose]();
  running = undefined;
  const settings = { broker: broker ?? {} };
  const cluster = await startCluster({ mode: 'kraft-combined', kafka: newestKafkaVersion, settings });
  running = { cluster, broker };
  return cluster;
}

async function buildCommand({
  program: [name, style],
  consumer = {},
  producer = {},
}: Attempt): Promise<string> {
  const settings = Object.entries(consumer).map((pair) => pair.join('='));
  const findProgram = name === 'Loop' ? javaProgram(name, style) : javaProgram(program, style, ...settings);
  return [
    // Like a pod with a new name, the restarted Loop does not abort the transaction of its predecessor.
    'exec env KAFKA_CHAOS_INSTANCE=$$',
    `KAFKA_CHAOS_CONSUMER_SETTINGS='${JSON.stringify(consumer)}'`,
    `KAFKA_CHAOS_PRODUCER_SETTINGS='${JSON.stringify(producer)}'`,
    ...(await findProgram(console.log)).command.map((word) => `'${word}'`),
  ].join(' ');
}

/** A matcher explains only a broken guarantee. The other causes have the words that a run prints. */
function explain(result: ServiceResult): string {
  const { pass, message } = describeGuarantee(result);
  if (!pass) return message();
  const { libraries } = findWaits(result);
  return result.causes
    .map((cause) => explainCause(cause, result.expect, libraries))
    .map(({ evidence, advice }) => `Why: ${evidence}\nWhat to do: ${advice}`)
    .join('\n');
}

let attempts = 0;

async function runAttempt(attempt: Attempt): Promise<ServiceResult & { printed: string }> {
  const cluster = await provideCluster(attempt.broker);
  const name = `advice-${++attempts}`;
  try {
    const service = await cluster.service({
      input: `${name}-in`,
      output: `${name}-out`,
      start: await buildCommand(attempt),
      rate: 30,
      abortedInput: attempt.guarantee === 'exactly-once',
      // The result waits for a quarter of this time, so it is shorter than the stalls.
      patienceMs: 20_000,
    });
    for (const fault of attempt.faults) {
      await fault(service, cluster);
      await cluster.heal();
      await vi.waitFor(() => service.untilFlowing(), 120_000);
    }
    const result = await service.result(attempt.guarantee);
    const printed = explain(result);
    console.log(`${printed}\nLongest stall: ${result.silenceMs} ms`);
    return { ...result, printed };
  } finally {
    await cluster.reset();
  }
}

/** The advice for a stall refers to `recommend` for the values. */
async function askRecommend({ guarantee, producer = {}, consumer = {} }: Attempt): Promise<Settings> {
  const { stdout } = await execute([
    ...['recommend', '--mode', 'kraft-combined', '--max-outage', '15s', '--expect', guarantee],
    ...['--longest-pause', '2s', ...soundTopicOptions],
    ...formatSettings({ producer, consumer }).flatMap((each) => ['--set', each]),
  ]);
  return parseSettings(readProofCommand(stdout).filter((word) => word.includes('=')));
}

for (const { name, flawed, says, roles, rewrite, isStall } of cases) {
  test(name, async () => {
    const before = await runAttempt(flawed);
    expect(before.printed).toMatch(says);

    const corrected = { ...flawed, ...rewrite };
    const timeouts = isStall && roles.length > 0 ? await askRecommend(flawed) : undefined;
    for (const role of roles)
      corrected[role] = {
        ...corrected[role],
        ...(timeouts?.[role] ?? readAdvisedSettings(before.printed, role)),
      };
    const after = await runAttempt(corrected);
    expect(after).toMatchObject({ violations: 0, causes: [] });
    if (isStall) expect(after.silenceMs).toBeLessThan(before.silenceMs);
  });
}
