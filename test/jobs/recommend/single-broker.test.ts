import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';
import { enterProject } from '../../session/project/in-project.ts';

test('a cluster of one broker gets no advice on failovers and followers', async () => {
  enterProject({
    'server.properties': 'process.roles=broker,controller\noffsets.topic.replication.factor=1\n',
    'topics.txt': `Topic: bills PartitionCount: 1 ReplicationFactor: 1 Configs:
Topic: bills Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n`,
  });
  await execute('init --broker-config server.properties --topics topics.txt'.split(' '));
  expect(readFileSync('kafka-chaos.yaml', 'utf8')).not.toMatch(/follower|if a broker crashes/);

  const { status, stdout } = await execute(
    'recommend --max-outage 12s --longest-pause 2s --expect exactly-once'.split(' '),
  );
  expect(status).toBe(1);
  expect(stdout).toMatch(/^ {2}session\.timeout\.ms=/m);
  expect(stdout).not.toMatch(/follower|broker\.session|quorum\.fetch|--brokers/);
  expect(await execute([...readProofCommand(stdout), '--dry-run'])).toMatchObject({ status: 0 });
});
