/** The containers of the cluster, by the id of their node. */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import { findKafkaImage } from '../../../../src/drivers/docker/images/kafka-image.ts';
import { compose } from '../../attached/projects.ts';
import { docker } from '../../engine.ts';
import { controllers, getAddress, getPort, host, logins } from './layout.ts';
import { waitFor } from './wait-for.ts';

type Settings = Record<string, string>;
export type Nodes = Awaited<ReturnType<typeof createNodes>>;

const getService = (id: number) => `${controllers.includes(id) ? 'controller' : 'broker'}${id}`;
const getContainer = (id: number) => docker.getContainer(`in-use-${getService(id)}-1`);

/** Creates the containers, and starts none. */
export async function createNodes(version: string) {
  if ('missing' in compose) throw new Error(compose.missing);
  const [program, ...words] = compose.command;
  const { reference } = await findKafkaImage(docker, { version, say: () => {} });
  const folder = mkdtempSync(join(tmpdir(), 'in-use-settings-'));
  chmodSync(folder, 0o755);
  mkdirSync(join(folder, 'classes'));
  writeFileSync(join(folder, 'format.args'), listFormatArguments(version).join(' '));
  const runCompose = (...args: string[]) =>
    runCommand(program, [...words, '--file', join(import.meta.dirname, 'compose.yaml'), ...args], {
      env: { ...process.env, KAFKA_IMAGE: reference, SETTINGS: folder },
    });
  const removeContainers = () => runCompose('down', '--volumes', '--timeout', '0');
  // A test run that was killed has left its containers.
  await removeContainers();
  await runCompose('create');

  const changed = new Map<number, Settings>();
  const disks = new Map<number, number>();
  const getState = async (id: number) => (await getContainer(id).inspect()).State;
  return {
    version,
    /** Classes in this folder are on the class path of every node. */
    classFolder: join(folder, 'classes'),
    /** Returns before the node is ready. Does nothing if it runs. */
    async start(id: number) {
      const { Running, Paused, Status } = await getState(id);
      if (Paused) await getContainer(id).unpause();
      if (Running) return;
      const settings = {
        ...getSettings(id),
        'log.dirs': `/var/lib/kafka/data/disk-${disks.get(id) ?? 0}`,
        ...changed.get(id),
      };
      const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
      writeFileSync(join(folder, `${id}.properties`), `\n${lines.join('')}`);
      // Compose 5 copies the configs into a container when it starts the container.
      await (Status === 'created' ? runCompose('start', getService(id)) : getContainer(id).start());
    },
    /** A controlled shutdown. */
    async stop(id: number) {
      if ((await getState(id)).Running) await getContainer(id).stop({ t: 30 });
    },
    async kill(id: number) {
      if ((await getState(id)).Running) await getContainer(id).kill();
      await getContainer(id).wait();
    },
    pause: (id: number) => getContainer(id).pause(),
    resume: (id: number) => getContainer(id).unpause(),
    waitForPort: (broker: number) => waitFor(`broker ${broker} accepts TCP`, () => acceptsTcp(broker), 100),
    /** Adds to server.properties, from the next start on. */
    configure: (id: number, settings: Settings) => void changed.set(id, settings),
    /** Undoes `configure`. @returns the nodes that have to restart for that */
    forgetSettings() {
      const ids = [...changed.keys()];
      changed.clear();
      return ids;
    },
    /** The node has no data at its next start. */
    replaceDisk: (id: number) => void disks.set(id, (disks.get(id) ?? 0) + 1),
    /** A file of the image, in a tar archive. */
    readArchive: (path: string) => getContainer(1).getArchive({ path }),
    readLogs: () => runCompose('logs', '--no-color', '--tail', '100'),
    async remove() {
      await removeContainers();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

function getSettings(id: number): Settings {
  if (controllers.includes(id))
    return { 'node.id': `${id}`, 'process.roles': 'controller', listeners: 'CONTROLLER://:9093' };
  return {
    'node.id': `${id}`,
    'process.roles': 'broker',
    listeners: 'INTERNAL://:19092,EXTERNAL://:9092',
    'advertised.listeners': `INTERNAL://${getService(id)}:19092,EXTERNAL://${getAddress(id)}`,
  };
}

function listFormatArguments(version: string): string[] {
  const { mechanism, username, password } = logins.operator;
  return [
    ...['--add-scram', `${mechanism}=[name=${username},password=${password}]`],
    // As in a cluster that was upgraded from Kafka 3.
    ...(version.startsWith('3.') ? [] : ['--feature', 'eligible.leader.replicas.version=0']),
  ];
}

/**
 * Docker accepts connections to a published port itself, and closes them at once if nothing listens in the
 * container.
 */
function acceptsTcp(broker: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port: getPort(broker), timeout: 150 });
    socket.on('error', () => {}).on('close', () => resolve(false));
    socket.resume().on('timeout', () => {
      resolve(!socket.connecting);
      socket.destroy();
    });
  });
}
