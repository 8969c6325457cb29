/**
 * The machines of a team: containers in which Kafka is installed, but in which nothing runs until an operator
 * starts it. Only the images are those of kafka-chaos.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { ownerLabels } from '../../../../src/drivers/docker/engine/ownership.ts';
import { findKafkaImage } from '../../../../src/drivers/docker/images/kafka-image.ts';
import { docker } from '../../engine.ts';
import { writeLaunchers } from './launchers.ts';

const prefix = `kafka-chaos-runbook-${process.pid}`;
const labels = Object.entries(ownerLabels(prefix)).map(([name, value]) => `--label=${name}=${value}`);

export const home = '/tmp';
export const getInstallation = (version: string) => `/opt/kafka-${version}`;

export interface Machine {
  name: string;
  /** @throws if the script fails */
  run(script: string): Promise<string>;
  write(path: string, content: string): Promise<void>;
}

async function runDocker(args: string[], input = '') {
  const running = promisify(execFile)('docker', args, { maxBuffer: 64 << 20 });
  running.child.stdin!.on('error', () => {}).end(input);
  return (await running).stdout;
}

function openMachine(name: string): Machine {
  const exec = ['exec', '--interactive', '--workdir', home, `${prefix}-${name}`, 'sh', '-c'];
  return {
    name,
    run: (script) => runDocker([...exec, script]),
    write: async (path, content) => void (await runDocker([...exec, 'cat > "$0"', path], content)),
  };
}

export async function listJvms(machine: Machine) {
  const processes = await machine.run(
    `for each in /proc/[0-9]*; do echo "\${each#/proc/} $(tr '\\0' ' ' < $each/cmdline)"; done 2> /dev/null`,
  );
  return Array.from(processes.matchAll(/^(\d+) (\S*java .*)/gm), ([, pid, command]) => ({
    pid: Number(pid),
    command: command!,
  }));
}

/** @param ports by the name of each machine, the port that it publishes on this computer */
export async function startMachines(versions: string[], ports: Record<string, number | undefined>) {
  await using stack = new AsyncDisposableStack();
  const removeLater = (...args: string[]) => stack.defer(async () => void (await runDocker(args)));
  await runDocker(['network', 'create', ...labels, '--subnet=10.231.77.0/27', prefix]);
  removeLater('network', 'rm', prefix);

  const images: string[] = [];
  const mounts: string[] = [];
  for (const version of versions) {
    const { reference } = await findKafkaImage(docker, { version, say: () => {} });
    const volume = `${prefix}-${version}`;
    await runDocker(['volume', 'create', ...labels, volume]);
    removeLater('volume', 'rm', volume);
    // Docker fills an empty volume with the files of the image.
    const install = ['run', '--rm', '-i', '--user=0', `--volume=${volume}:/opt/kafka`, '--entrypoint=sh'];
    await runDocker([...install, reference], writeLaunchers('/opt/kafka'));
    images.push(reference);
    mounts.push(`--volume=${volume}:${getInstallation(version)}:ro`);
  }

  for (const [name, port] of Object.entries(ports)) {
    await runDocker([
      ...['run', '--detach', '--init', ...labels, `--name=${prefix}-${name}`, `--hostname=${name}`],
      ...[`--network=${prefix}`, `--network-alias=${name}`, ...mounts],
      ...(port ? [`--publish=127.0.0.1:${port}:${port}`] : []),
      ...[`--env=LOG_DIR=${home}/logs`, '--env=KAFKA_HEAP_OPTS=-Xmx512m'],
      '--env=KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1',
      ...['--entrypoint=sleep', images[0]!, 'infinity'],
    ]);
    removeLater('rm', '--force', '--volumes', `${prefix}-${name}`);
  }
  return Object.assign(stack.move(), { machines: Object.keys(ports).map(openMachine) });
}
