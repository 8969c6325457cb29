/**
 * Services with one planted mistake each, beside the same services after the printed advice was followed.
 * They share one cluster. No case of test/corpus has these causes as its true answer.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { javaProgram } from '../../../src/drivers/java/java-program.ts';
import { explainCause } from '../../../src/features/service/causes/explain-cause.ts';
import type { ServiceTest } from '../../../src/features/service/library.ts';
import { startCluster } from '../../../src/index.ts';

const fixture = (name: string) => fileURLToPath(new URL(`../fixtures/${name}`, import.meta.url));
const inJava = async (...words: string[]) => [
  ...(await javaProgram(fixture('Service.java'), ...words)(() => {})).command,
];
const inNode = (...words: string[]) => [process.execPath, fixture('service.ts'), ...words];

let cluster: Awaited<ReturnType<typeof startCluster>>;
beforeAll(async () => {
  cluster = await startCluster({ mode: 'kraft-combined' });
});
afterEach(() => cluster.reset());
afterAll(() => cluster[Symbol.asyncDispose]());

let started = 0;
function startService(words: string[]) {
  const name = `service-${++started}`;
  const start = `exec ${words.map((word) => `'${word}'`).join(' ')}`;
  const options = { start, rate: 20, abortedInput: false, patienceMs: 40_000 };
  return cluster.service({ input: `${name}-in`, output: `${name}-out`, ...options });
}

async function judge(services: ServiceTest[]) {
  await cluster.heal();
  const results = await Promise.all(services.map((each) => each.result('at-least-once')));
  for (const { answer, causes } of results)
    console.log(answer, ...causes.map((cause) => `\n${explainCause(cause).evidence}`));
  return results.map((result) => ({ ...result, causes: result.causes.map(({ kind }) => kind) }));
}

test('a slow handler, in Java', async () => {
  const limit = 'max.poll.interval.ms=7000';
  const commands = [await inJava(limit), await inJava(limit, 'max.poll.records=2')];
  const services = await Promise.all(commands.map(startService));
  const delay = { do: 'delay-answer', delayMs: 1_000, api: 'Produce', client: 'service' } as const;
  await cluster.inject('request', 'cluster', delay);
  await sleep(15_000);
  expect(await judge(services)).toMatchObject([{ causes: ['slow-handler'] }, { causes: [], duplicated: 0 }]);
});

test('no commit on shutdown, in TypeScript', async () => {
  const corrected = await startService(inNode('10000', 'commit-on-shutdown'));
  // The cause must also be found if the fault follows the start at once.
  const services = [await startService(inNode('10000')), corrected];
  await Promise.all(services.map((each) => each.inject('stop-service')));
  expect(await judge(services)).toMatchObject([
    { causes: ['no-commit-on-shutdown'] },
    { causes: [], duplicated: 0 },
  ]);
});
