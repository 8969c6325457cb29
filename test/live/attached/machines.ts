/**
 * Three brokers as plain processes on this machine, which the commands of a `cluster.yaml` stop and start.
 */
import { spawnSync } from 'node:child_process';
import { createWriteStream, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { runCommand } from '../../../src/base/run-command.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { forbidSkipInCi } from '../../missing-tools.ts';
import { docker } from '../engine.ts';

const clusterId = 'bWFjaGluZXMtb2YtYS10ZQ';
const portOf = { broker: (id: number) => 19_400 + id, controller: (id: number) => 19_500 + id };

export const hasJava = spawnSync('java', ['-version']).status === 0;
if (!hasJava) forbidSkipInCi('there is no Java');

export interface Machine {
  id: number;
  address: string;
  /** As a user writes them into `cluster.yaml`. */
  commands: Record<'kill' | 'stop' | 'start' | 'pause' | 'resume' | 'logs', string>;
  run(command: string): Promise<string>;
}

/** Where the processes run. */
interface Place {
  address: string;
  /** As `listeners` has it. */
  host: string;
  /** What a command begins with that has to run there. */
  enter: string;
}

const here: Place = { address: 'localhost', host: 'localhost', enter: '' };

/** Installs Kafka in a folder, and starts it three times. */
export async function startMachines(place = here): Promise<AsyncDisposable & { machines: Machine[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-machines-'));
  await copyKafka(folder);
  const machines = [1, 2, 3].map((id) => createMachine(folder, id, place));
  for (const { id, run } of machines) {
    await run(
      `java -cp '${folder}/libs/*' kafka.tools.StorageTool format -t ${clusterId} -c ${folder}/${id}/server.properties`,
    );
  }
  for (const { run, commands } of machines) await run(commands.start);
  return {
    machines,
    async [Symbol.asyncDispose]() {
      // A paused process cannot end otherwise.
      for (const { run, commands } of machines) await run(commands.kill).catch(() => {});
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** The jars of the image, so that nothing has to be installed. */
async function copyKafka(folder: string): Promise<void> {
  const { reference } = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const container = await docker.createContainer({ Image: reference, Cmd: ['true'] });
  try {
    const archive = join(folder, 'libs.tar');
    await pipeline(await container.getArchive({ path: '/opt/kafka/libs' }), createWriteStream(archive));
    await runCommand('tar', ['-xf', archive, '-C', folder]);
    rmSync(archive);
  } finally {
    await container.remove({ v: true });
  }
}

function createMachine(folder: string, id: number, { address, host, enter }: Place): Machine {
  const own = join(folder, String(id));
  mkdirSync(own);
  const voters = [1, 2, 3].map((each) => `${each}@${address}:${portOf.controller(each)}`);
  const settings = {
    'process.roles': 'broker,controller',
    'node.id': id,
    'controller.quorum.voters': voters,
    listeners: `PLAINTEXT://${host}:${portOf.broker(id)},CONTROLLER://${host}:${portOf.controller(id)}`,
    'controller.listener.names': 'CONTROLLER',
    'log.dirs': `${own}/data`,
    'default.replication.factor': 3,
    'min.insync.replicas': 2,
    'offsets.topic.num.partitions': 3,
  };
  writeFileSync(
    join(own, 'server.properties'),
    Object.entries(settings)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(''),
  );
  const signal = (name: string) => `kill -s ${name} $(cat ${own}/pid)`;
  return {
    id,
    address: `${address}:${portOf.broker(id)}`,
    commands: {
      kill: signal('KILL'),
      stop: signal('TERM'),
      start: `${enter} setsid java -Xmx384m -cp '${folder}/libs/*' kafka.Kafka ${own}/server.properties >> ${own}/log 2>&1 & echo $! > ${own}/pid`,
      pause: signal('STOP'),
      resume: signal('CONT'),
      logs: `tail -n 0 -F ${own}/log`,
    },
    run: (command) => runCommand('sh', ['-c', command]),
  };
}
