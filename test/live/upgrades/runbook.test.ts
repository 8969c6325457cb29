/** An operator takes a team's cluster from ZooKeeper to Kafka 4, with nothing but the generated runbook. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { execute, resultsFolder, start } from '../program.ts';
import { hireOperator, type Node } from './runbook/operator.ts';
import * as shop from './runbook/shop.ts';
import {
  adminProperties,
  getClientPort,
  logDirectories,
  passwords,
  startTeamCluster,
  writeBrokerProperties,
} from './runbook/team-cluster.ts';

const versions = ['3.9.2', '4.4.0'];
const timeoutMs = 25 * 60_000;
const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-runbook-'));
let runbook: string;

beforeAll(async () => {
  const [file, out] = [join(folder, 'server.properties'), join(folder, 'rehearsal')];
  writeFileSync(file, writeBrokerProperties(1));
  const args = ['--from', versions[0]!, '--to', versions[1]!, '--broker-config', file, '--out', out];
  const { status, stdout, stderr } = await execute(['upgrade', ...args]);
  console.log(stdout);
  expect(status, stderr).toBe(0);
  runbook = readFileSync(join(out, 'runbook.md'), 'utf8');
}, timeoutMs);
afterAll(() => rmSync(folder, { recursive: true }));

/** Starts the cluster, and fills it. */
async function prepareTeam() {
  const cluster = await startTeamCluster(versions);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') await saveLogs(cluster.nodes);
    await cluster.disposeAsync();
  }, 120_000);
  await expect.poll(shop.countBrokers, { timeout: 120_000, interval: 1_000 }).toBe(3);
  await shop.openShop();
  const orders: string[] = [];
  let stored: unknown;
  async function trade(offset: number) {
    orders.push(...(await shop.writeAsShop('orders', `batch-${offset}`)));
    await shop.commitOffsets(offset);
    stored = await shop.readOffsetsAndAcls();
    expect(stored).toMatchObject({
      offsets: expect.arrayContaining([offset]),
      acls: [{ resourceName: 'orders' }],
    });
  }
  await trade(10);
  async function expectNothingLost() {
    expect(await shop.readOrders()).toEqual(orders.toSorted());
    expect(await shop.readOffsetsAndAcls()).toEqual(stored);
    await expect(shop.writeAsShop('salaries', 'forged')).rejects.toThrow(/Topic authorization failed/);
  }
  const { nodes } = cluster;
  return { nodes, operator: await hireOperator(runbook, nodes), trade, expectNothingLost };
}

async function saveLogs(nodes: Node[]) {
  const logs = mkdtempSync(join(tmpdir(), 'kafka-chaos-runbook-logs-'));
  for (const { machine } of nodes)
    writeFileSync(join(logs, machine.name), await machine.run('cat logs/* || true'));
  console.log(`The logs of the machines are in ${logs}`);
}

/** The Kafka version of each running JVM, by machine. */
async function listProcesses(nodes: Node[]) {
  const read = async ({ machine }: Node) => {
    const commands = await machine.run('cat /proc/[0-9]*/cmdline 2> /dev/null || true');
    return [machine.name, /\/opt\/kafka-([\d.]+)\/\S*libs/.exec(commands)?.[1] ?? 'nothing'];
  };
  return Object.fromEntries(await Promise.all(nodes.map(read)));
}

const expectVersions = (zooKeeper: string, brokers: string, controllers: string) => ({
  zookeeper: zooKeeper,
  ...{ 'broker-1': brokers, 'broker-2': brokers, 'broker-3': brokers },
  ...{ 'controller-101': controllers, 'controller-102': controllers, 'controller-103': controllers },
});

function startWatch() {
  const [login, done] = [join(folder, 'admin.properties'), join(folder, 'done')];
  writeFileSync(login, adminProperties);
  const { ended, process: child } = start([
    ...['watch', `127.0.0.1:${getClientPort(1)}`, '--client-config', login, '--out', resultsFolder()],
    ...['--', 'sh', '-c', 'touch "$0.started"; until [ -e "$0" ]; do sleep 1; done', done],
  ]);
  onTestFinished(() => void child.kill());
  return {
    started: `${done}.started`,
    stop() {
      writeFileSync(done, '');
      return ended;
    },
  };
}

test('holds no secret', () => {
  for (const password of Object.values(passwords)) expect(runbook).not.toContain(password);
});

test(
  'leads from ZooKeeper to Kafka 4, with all records, offsets and ACLs',
  async () => {
    const { nodes, operator, trade, expectNothingLost } = await prepareTeam();
    const watch = startWatch();
    await expect.poll(() => readFileSync(watch.started, 'utf8'), { timeout: 120_000 }).toBe('');
    await operator.followSteps(/Check the cluster/, /Upgrade the features/);
    const { status, stdout, stderr } = await watch.stop();
    console.log(stdout);

    expect(await listProcesses(nodes)).toEqual(expectVersions('nothing', '4.4.0', '4.4.0'));
    await expectNothingLost();
    await trade(20);
    expect(await shop.createDefaultTopic('refunds')).toEqual([3, 3, 3, 3]);
    for (const { machine } of nodes.filter(({ role }) => role === 'broker'))
      for (const directory of logDirectories)
        expect(await machine.run(`ls ${directory}`)).toContain('orders-');
    expect(stdout).toContain(' 0 lost');
    expect(status, stderr).toBe(0);
  },
  timeoutMs,
);

test(
  'leads back from dual write, and then through the migration again',
  async () => {
    const { nodes, operator, trade, expectNothingLost } = await prepareTeam();
    await operator.followSteps(/Check the cluster/, /metadata was copied/);
    await trade(20);
    await operator.goBack(/metadata was copied/, /Start the KRaft controllers/);
    expect(await listProcesses(nodes)).toEqual(expectVersions('3.9.2', '3.9.2', 'nothing'));
    await expectNothingLost();
    // Only a second copy can bring this topic to KRaft.
    await shop.createDefaultTopic('between-attempts');
    await trade(30);

    await operator.followSteps(/Check the cluster/, /Shut down ZooKeeper/);
    expect(await listProcesses(nodes)).toEqual(expectVersions('nothing', '3.9.2', '3.9.2'));
    await expectNothingLost();
    expect(await shop.listTopics()).toContain('between-attempts');
  },
  timeoutMs,
);
