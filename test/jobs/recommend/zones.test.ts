/** The risks and the advice know the zones of `--zones`, even if no file has the racks. */
import { expect, test } from 'vitest';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';
import { enterProject } from '../../session/project/in-project.ts';

const brokers = `process.roles=broker
controller.quorum.voters=7@x:9093,8@y:9093,9@z:9093
default.replication.factor=3
`;

async function ask(command: string, replicas: number[], minIsr: number, project?: string) {
  enterProject({
    'server.properties': brokers,
    'topics.txt':
      `Topic: bills\tPartitionCount: 1\tReplicationFactor: ${replicas.length}\tConfigs: min.insync.replicas=${minIsr}\n` +
      `\tTopic: bills\tPartition: 0\tLeader: 1\tReplicas: ${replicas}\tIsr: ${replicas}\n`,
    ...(project && { 'kafka-chaos.yaml': project }),
  });
  const result = await execute(`${command} --broker-config server.properties --topics topics.txt`.split(' '));
  return { ...result, prose: result.stdout.replaceAll(/\s+/g, ' ') };
}

const recommend = 'recommend --max-outage 20s --longest-pause 3s';
const safeguard = /^ {2}min\.insync\.replicas=2$/m;
const estimate = /a zone is lost +\d/;

test.each([
  [`${recommend} --zones 2`, undefined],
  [recommend, 'zones: 2'],
])('three replicas in two zones get neither the safeguard nor an estimate: %s', async (command, project) => {
  const { status, stdout, prose } = await ask(command, [1, 2, 3], 1, project);
  expect(status).toBe(1);
  expect(stdout).not.toMatch(safeguard);
  expect(stdout).not.toMatch(estimate);
  expect(prose).toContain('one failure would stop the writes to bills');
  expect(prose).toContain('until it is back, because the quorum loses its majority');
  expect(prose).not.toContain('Set min.insync.replicas=2');
});

test('a third site for the quorum does not help three replicas in two zones', async () => {
  const { status, stdout, prose } = await ask(`${recommend} --zones brokers=aab`, [1, 2, 3], 2);
  expect(status).toBe(1);
  expect(stdout).not.toMatch(estimate);
  expect(prose).toContain('some partitions keep fewer than min.insync.replicas replicas');
  expect(prose).not.toContain('weak-quorum');
});

test.each([
  ['3', [1, 2, 3]],
  ['brokers=aabb,controllers=abc', [1, 2, 3, 4]],
])('with --zones %s, the test command loses a zone', async (zones, replicas) => {
  const { status, stdout } = await ask(`${recommend} --zones ${zones}`, replicas, 1);
  expect(status).toBe(0);
  expect(stdout).toMatch(safeguard);
  expect(stdout).toMatch(estimate);
  const command = readProofCommand(stdout);
  expect(command).toEqual(expect.arrayContaining(['zone-is-lost', '--zones', zones]));
  expect(await execute([...command, '--dry-run'])).toMatchObject({ status: 0 });
});

test('a dry run reports the quorum and the topics that cannot spare one of two zones', async () => {
  const { prose } = await ask('run zone-is-lost --dry-run --zones 2', [1, 2, 3], 2);
  expect(prose).toContain('If zone a is lost with 2 of your 3 controllers');
  expect(prose).toContain('If one of your zones is lost, writes to bills fail');
  expect(prose).not.toContain('Not checked: whether your production replicas');
});

test('the quorum of a managed service with two zones survives the test of the advice', async () => {
  enterProject({
    'server.properties': 'default.replication.factor=2\nadvertised.listeners=A://b.kafka.x.amazonaws.com:1\n',
    'kafka-chaos.yaml': 'broker-config: server.properties\nbrokers: 2\nzones: 2\n',
  });
  const { stdout } = await execute(recommend.split(' '));
  expect(stdout).toMatch(estimate);
  const tested = await execute([...readProofCommand(stdout), '--dry-run']);
  expect(tested.status).toBe(0);
  // A single largest zone would be listed with its nodes.
  expect(tested.stdout).toContain('the largest zone (the one with the active controller, if possible)');
  expect(tested.stdout).not.toContain('broker-3');
});
