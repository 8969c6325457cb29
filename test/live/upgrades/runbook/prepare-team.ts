import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { listJvms } from './machines.ts';
import { isNeighbour, startNeighbours } from './neighbours.ts';
import { hireOperator, type Node, type Runbook } from './operator.ts';
import * as shop from './shop.ts';
import { startTeamCluster, type Team } from './team-cluster.ts';

/** Starts the cluster, and fills it. */
export async function prepareTeam(team: Team, runbook: Runbook) {
  const cluster = await startTeamCluster(team);
  const { nodes } = cluster;
  onTestFinished(async ({ task }) => {
    await using _ = cluster;
    if (task.result?.state === 'fail') await saveLogs(nodes);
  }, 120_000);
  await expect.poll(shop.countBrokers, { timeout: 120_000, interval: 1_000 }).toBe(3);
  const expectNeighboursUntouched = await startNeighbours(nodes, team.versions[0]!);
  await shop.openShop(team.overrides);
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
  async function expectNothingLost() {
    expect(await shop.readOrders()).toEqual(orders.toSorted());
    expect(await shop.readOffsetsAndAcls()).toEqual(stored);
    await expect(shop.writeAsShop('salaries', 'forged')).rejects.toThrow(/Topic authorization failed/);
    await expectNeighboursUntouched();
  }
  await trade(10);
  return { nodes, operator: await hireOperator(runbook, nodes), trade, expectNothingLost };
}

async function saveLogs(nodes: Node[]) {
  const logs = mkdtempSync(join(tmpdir(), 'kafka-chaos-runbook-logs-'));
  for (const { machine } of nodes)
    writeFileSync(join(logs, machine.name), await machine.run('cat logs/* || true'));
  console.log(`The logs of the machines are in ${logs}`);
}

/** By role. A role whose machines run no JVM of the team is missing. */
export async function listRunningVersions(nodes: Node[]) {
  const versions: Record<string, string[]> = {};
  for (const { machine, role } of nodes) {
    const commands = (await listJvms(machine)).filter((jvm) => !isNeighbour(jvm)).map((jvm) => jvm.command);
    const version = /\/opt\/kafka-([\d.]+)\/\S*libs/.exec(commands.join(' '))?.[1] ?? 'none';
    versions[role] = [...new Set(versions[role]).add(version)];
  }
  return Object.fromEntries(Object.entries(versions).filter(([, found]) => `${found}` !== 'none'));
}
