/** A cluster that others use, too: neither a run nor a kill -9 in a fault may harm them. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { runCommand } from '../../../src/base/run-command.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { endOffsets } from '../../../src/kafka/requests/final-reader.ts';
import { findOwnTopics } from '../../../src/kafka/requests/own-resources.ts';
import { execute, resultsFolder, start } from '../program.ts';
import { compose, type Project, startProject } from './projects.ts';
import { killOfNode, readRun } from './results.ts';

const service = fileURLToPath(new URL('../fixtures/service.ts', import.meta.url));
const servers = ['localhost:29092', 'localhost:29093', 'localhost:29094'];

describe.skipIf('missing' in compose)('beside another consumer of the input topic', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-other-users-'));
  const file = join(folder, 'cluster.yaml');
  const env = { XDG_STATE_HOME: folder };
  const options = [
    ...['--cluster', file, '--yes', '--input', 'payments', '--output', 'receipts'],
    ...['--service-command', `${process.execPath} ${service} 10000 commit-on-shutdown`],
    ...['--record', '{"payment":"{id}"}'],
    // On a cluster of its own, kafka-chaos would then write an aborted transaction.
    ...['--expect', 'exactly-once'],
  ];
  const admin = openAdmin({ bootstrapServers: servers }, 'other-users');
  let project: Project;

  /** All nodes run, all replicas are in sync, and no topic of kafka-chaos is left. */
  const isHealthy = async () =>
    (await project.containers()).every(({ state }) => state === 'running') &&
    (await admin.topicState('payments')).brokers.length === 3 &&
    (await admin.outOfSync(3)).length === 0 &&
    (await findOwnTopics(admin)).length === 0;

  async function expectNoHarm(after: string) {
    const beganMs = performance.now();
    await expect.poll(isHealthy, { timeout: 60_000, interval: 500 }).toBe(true);
    const tookMs = Math.round(performance.now() - beganMs);
    const written = [...(await endOffsets(admin, 'payments')).values()].reduce((sum, end) => sum + end);
    const [program, ...args] = project.command;
    const listValues = async () => {
      const logs = ['logs', '--no-log-prefix', 'audit'];
      const log = await runCommand(program!, [...args, ...logs], { env: { ...process.env, ...project.env } });
      return new Set(
        log
          .trimEnd()
          .split('\n')
          .filter((line) => !/^(log4j:|SLF4J:)/.test(line)),
      );
    };
    // A transaction marker or a second copy of a record would take an offset without adding a value.
    await expect.poll(async () => (await listValues()).size, { timeout: 60_000 }).toBe(written);
    expect([...(await listValues())].filter((value) => !/^\{"payment":"\d{15}"\}$/.test(value))).toEqual([]);
    expect(written).toBeGreaterThan(0);
    console.log(`${after}: healthy after ${tookMs} ms; the other consumer saw ${written} valid records`);
  }

  beforeAll(async () => {
    project = await startProject('kraft', undefined, ['audit']);
    await vi.waitFor(async () => expect((await admin.topicState('')).brokers).toHaveLength(3), 120_000);
    for (const name of ['payments', 'receipts'])
      await admin.createTopic({ name, partitions: 3, replicationFactor: 3, config: {} });
    expect(await execute(['attach', servers[0]!, '--out', file], env)).toMatchObject({ status: 0 });
  });
  afterAll(async () => {
    await admin.close();
    await project?.[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true, force: true });
  });

  test('a run writes only valid records', async () => {
    const out = resultsFolder();
    const { stdout, stderr } = await execute(
      ['run', 'broker-crashes', ...options, '--no-retry', '--out', out],
      env,
    );
    console.log(stderr, stdout);
    expect(readRun(out).faults).toMatchObject([killOfNode]);
    await expectNoHarm('after the run');
  });

  test.each([
    ['broker-crashes', 'exited'],
    ['broker-hangs', 'paused'],
  ])('the watchdog heals %s after a kill -9', async (experiment, broken) => {
    const run = start(['run', experiment, ...options, '--out', resultsFolder()], env);
    const listStates = async () => (await project.containers()).map(({ state }) => state);
    await expect.poll(listStates, { timeout: 180_000, interval: 500 }).toContain(broken);
    run.process.kill('SIGKILL');
    await expectNoHarm(`after kill -9 in ${experiment}`);
  });
});
