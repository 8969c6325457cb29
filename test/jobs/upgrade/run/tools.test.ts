import { expect, test } from 'vitest';
import { commands } from '../../../../src/jobs/upgrade/model/commands.ts';
import { runCommand } from '../../../../src/jobs/upgrade/run/tools.ts';
import type { UpgradeContext } from '../../../../src/jobs/upgrade/run/upgrade-context.ts';
import type { Node } from '../../../../src/model/cluster/topology.ts';

test('finds a tool where older releases have it', async () => {
  const run = async (_: Node, mainClass: string) =>
    mainClass === 'kafka.admin.ReassignPartitionsCommand'
      ? { exitCode: 0, printed: 'Successfully started' }
      : { exitCode: 1, printed: `Error: Could not find or load main class ${mainClass}` };
  const cluster = { java: { run } } as unknown as UpgradeContext['cluster'];
  const broker: Node = { name: 'broker-1', id: 1, roles: ['broker'] };
  expect(await runCommand({ cluster }, broker, commands.moveReplicas, {})).toBe('Successfully started');
  await expect(runCommand({ cluster }, broker, commands.describeTopics, {})).rejects.toThrow(
    'kafka-topics.sh was not found on broker-1',
  );
});
