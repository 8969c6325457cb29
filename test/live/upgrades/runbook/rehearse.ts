import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { execute } from '../../program.ts';
import { topicNames } from './shop.ts';
import type { Team } from './team-cluster.ts';

/** Runs `upgrade` with the team's files. @returns runbook.md */
export async function rehearse({ versions, writeBrokerProperties, overrides }: Team) {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-runbook-'));
  const [brokers, topics, out] = ['server.properties', 'topics.txt', 'out'].map((name) =>
    join(folder, name),
  ) as [string, string, string];
  writeFileSync(brokers, writeBrokerProperties(1));
  const configs = Object.entries(overrides ?? {}).map((entry) => entry.join('='));
  const describeTopic = (name: string) =>
    `Topic: ${name}\tPartitionCount: 6\tReplicationFactor: 3\tConfigs: ${configs}\n`;
  writeFileSync(topics, topicNames.map(describeTopic).join(''));
  const { status, stdout, stderr } = await execute([
    ...['upgrade', '--from', versions[0]!, '--to', versions.at(-1)!],
    ...['--broker-config', brokers, '--topics', topics, '--out', out],
  ]);
  console.log(stdout);
  expect(status, stderr).toBe(0);
  const runbook = readFileSync(join(out, 'runbook.md'), 'utf8');
  rmSync(folder, { recursive: true });
  return runbook;
}
