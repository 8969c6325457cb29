/** Machines without containers: commands kill, pause and start the brokers. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import * as yaml from 'yaml';
import { waitUntil } from '../../../src/base/promises.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { partitionState, reassign, registeredBrokers } from '../../../src/kafka/requests/administration.ts';
import { describeConfig } from '../../../src/kafka/requests/configuration.ts';
import { execute, resultsFolder, start } from '../program.ts';
import { hasJava, type Machine, startMachines } from './machines.ts';
import { killOfNode, readRun } from './results.ts';

const breakAndWait = fileURLToPath(new URL('break-and-wait.ts', import.meta.url));
const changeAndWait = fileURLToPath(new URL('change-and-wait.ts', import.meta.url));
const quickKill = fileURLToPath(new URL('../fixtures/quick-kill.ts', import.meta.url));

describe.skipIf(!hasJava)('three processes of this machine', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-attached-'));
  const [file, env] = [join(folder, 'cluster.yaml'), { XDG_STATE_HOME: join(folder, 'state') }];
  // A broker closes its port only just before it ends. With the usual file, a restart can have started it
  // again by then.
  const withEndlessStop = join(folder, 'endless-stop.yaml');
  let running: Awaited<ReturnType<typeof startMachines>>;
  let machines: Machine[];

  beforeAll(async () => {
    running = await startMachines();
    machines = running.machines;
    await untilHealthy();
    const { status, stderr } = await execute(['attach', machines[0]!.address, '--out', file], env);
    expect(status, stderr).toBe(2);
    const cluster = yaml.parse(readFileSync(file, 'utf8'));
    for (const node of cluster.nodes) expect(node).not.toHaveProperty('container');
    for (const node of cluster.nodes)
      Object.assign(node, machines.find(({ id }) => id === node.id)!.commands);
    writeFileSync(file, yaml.stringify(cluster));
    for (const node of cluster.nodes) node.stop += '; while kill -0 $PPID; do sleep 0.1; done';
    writeFileSync(withEndlessStop, yaml.stringify(cluster));
  });
  afterAll(async () => {
    await running?.[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true, force: true });
  });

  const untilHealthy = async () => {
    const admin = openAdmin({ bootstrapServers: machines.map(({ address }) => address) }, 'machines');
    const isHealthy = () =>
      admin.outOfSync(3).then(
        ({ length }) => length === 0,
        () => false,
      );
    expect(await waitUntil(isHealthy, { atMostMs: 60_000 })).toBe(true);
    await admin.close();
  };

  const untilRepaired = () =>
    expect
      .poll(() => readdirSync(join(env.XDG_STATE_HOME, 'kafka-chaos/attached')), { timeout: 60_000 })
      .toEqual([]);

  test('a run kills the leader, and starts it again', async () => {
    const out = resultsFolder();
    const { status, stdout, stderr } = await execute(
      ['run', quickKill, '--cluster', file, '--yes', '--out', out],
      env,
    );
    expect(status, stdout + stderr).toBe(0);
    expect(readRun(out).faults).toMatchObject([{ ...killOfNode, healedAtMs: expect.any(Number) }]);
    expect(stderr).not.toContain('heal --cluster');
    await untilHealthy();
  });

  test('after Ctrl-C, says which node could not be healed, and "heal" tries again', async () => {
    const [unreliable, blocker] = [join(folder, 'unreliable.yaml'), join(folder, 'blocker')];
    const cluster = yaml.parse(readFileSync(file, 'utf8'));
    for (const node of cluster.nodes) node.start = `test -e ${blocker} && exit 1; ${node.start}`;
    writeFileSync(unreliable, yaml.stringify(cluster));
    writeFileSync(blocker, '');
    const run = start(
      ['run', 'kill-leader', '--cluster', unreliable, '--yes', '--out', resultsFolder()],
      env,
    );
    await run.says(/kill: node-\d/);
    run.process.kill('SIGINT');
    expect((await run.ended).stderr).toMatch(/node-\d.*heal --cluster \S+/);

    rmSync(blocker);
    // The watchdog tries again too, and may be the first to succeed.
    const { status, stderr } = await execute(['heal'], env);
    expect(status, stderr).toBe(0);
    await untilHealthy();
  });

  test.each(['kill', 'pause', 'restart'])(
    'after a kill -9 in the middle of "%s", the watchdog heals',
    async (fault) => {
      const program = start(
        [fault === 'restart' ? withEndlessStop : file, fault, 'node-2'],
        env,
        breakAndWait,
      );
      await program.says(/broken/);
      // The restart has begun when the port refuses connections.
      const { run, address } = machines[1]!;
      const isDown = () =>
        run(`! timeout 1 bash -c '</dev/tcp/${address.replace(':', '/')}'`).then(
          () => true,
          () => false,
        );
      if (fault !== 'pause') expect(await waitUntil(isDown, { atMostMs: 10_000, pollMs: 50 })).toBe(true);
      program.process.kill('SIGKILL');
      await program.ended;

      await untilRepaired();
      await untilHealthy();
    },
  );

  test('after a kill -9, the watchdog also restores what Kafka stores', async () => {
    const admin = openAdmin({ bootstrapServers: machines.map(({ address }) => address) }, 'machines');
    onTestFinished(() => admin.close());
    await admin.createTopic({ name: 'orders', partitions: 1, replicationFactor: 3, config: {} });
    await reassign(admin, 'orders', 0, [1, 2, 3]);
    const readState = async () => ({
      replicas: (await partitionState(admin, 'orders', 0)).replicas,
      registered: await registeredBrokers(admin),
      minIsr: (await describeConfig(admin, 'all-brokers')).get('min.insync.replicas')?.value,
    });
    const before = { replicas: [1, 2, 3], registered: [1, 2, 3], minIsr: undefined };
    await expect.poll(readState, { timeout: 30_000 }).toEqual(before);

    const program = start([file], env, changeAndWait);
    await program.says(/changed/);
    expect(await readState()).toEqual({ replicas: [3, 1, 2], registered: [1, 3], minIsr: '1' });
    program.process.kill('SIGKILL');
    await program.ended;

    await untilRepaired();
    await expect.poll(readState, { timeout: 30_000 }).toEqual(before);
    await untilHealthy();
  });
});
