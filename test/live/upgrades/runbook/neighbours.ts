/** Another team's small servers. They share the machines, the user and the installation with our team. */
import { expect } from 'vitest';
import { getInstallation, home, listJvms } from './machines.ts';
import type { Node } from './operator.ts';

const folder = `${home}/other-team`;
const config = `${folder}/server.properties`;

const neighbours = [
  {
    beside: 'broker',
    // The broker beside it has the same id.
    properties: `process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:19093
listeners=PLAINTEXT://127.0.0.1:19092,CONTROLLER://127.0.0.1:19093
advertised.listeners=PLAINTEXT://127.0.0.1:19092
controller.listener.names=CONTROLLER
log.dirs=${folder}/data
log.cleaner.enable=false
`,
    start: [
      `kafka-storage.sh format --cluster-id=b3RoZXItdGVhbS1rYWZrYQ --config ${config}`,
      `kafka-server-start.sh -daemon ${config}`,
    ],
    question: 'kafka-broker-api-versions.sh --bootstrap-server 127.0.0.1:19092',
    answer: '127.0.0.1:19092 (id: 1 ',
  },
  {
    beside: 'ZooKeeper server',
    properties: `dataDir=${folder}/data\nclientPort=12181\nadmin.enableServer=false\n`,
    start: [`zookeeper-server-start.sh -daemon ${config}`],
    question: 'zookeeper-shell.sh 127.0.0.1:12181 ls /',
    answer: '[zookeeper]',
  },
];

export const isNeighbour = ({ command }: { command: string }) => command.includes(config);

/** @returns a function that asserts that each neighbour still answers, and has the same process id */
export async function startNeighbours(nodes: Node[], version: string) {
  const assertions: (() => Promise<void>)[] = [];
  for (const { beside, properties, start, question, answer } of neighbours) {
    const { machine } = nodes.find(({ role }) => role === beside)!;
    const runTool = (command: string) =>
      machine.run(
        `LOG_DIR=${folder}/logs KAFKA_HEAP_OPTS=-Xmx192m ${getInstallation(version)}/bin/${command}`,
      );
    const expectAnswer = () =>
      expect.poll(() => runTool(question), { timeout: 120_000, interval: 1_000 }).toContain(answer);
    const listPids = async () => (await listJvms(machine)).filter(isNeighbour).map(({ pid }) => pid);

    await machine.run(`mkdir ${folder}`);
    await machine.write(config, properties);
    for (const command of start) await runTool(command);
    await expectAnswer();
    const pids = await listPids();
    expect(pids).toHaveLength(1);
    expect(await listJvms(machine)).toHaveLength(2);
    assertions.push(async () => {
      expect(await listPids(), `the other team's process on ${machine.name}`).toEqual(pids);
      await expectAnswer();
    });
  }
  return async () => {
    for (const assert of assertions) await assert();
  };
}
