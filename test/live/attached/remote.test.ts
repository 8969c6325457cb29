/** Brokers on another machine, beside containers on this one that have nothing to do with them. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { runCommand } from '../../../src/base/run-command.ts';
import { readClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { docker } from '../engine.ts';
import { execute } from '../program.ts';
import { hasJava, startMachines } from './machines.ts';

const [namespace, here, there] = ['kafka-chaos-remote', '10.98.77.1', '10.98.77.2'];

/** A network and a host name of its own: for Kafka, and for its clients, it is another machine. */
async function createRemoteMachine(): Promise<AsyncDisposable> {
  const run = (command: string) => runCommand('sh', ['-ec', command]);
  await run(`
    ip netns add ${namespace}
    ip link add chaos-here type veth peer name chaos-there netns ${namespace}
    ip addr add ${here}/30 dev chaos-here
    ip link set chaos-here up
    ip -n ${namespace} addr add ${there}/30 dev chaos-there
    ip -n ${namespace} link set chaos-there up
    ip -n ${namespace} link set lo up`);
  // The link goes with the namespace.
  return { [Symbol.asyncDispose]: async () => void (await run(`ip netns delete ${namespace}`)) };
}

async function startUnrelated(name: string, HostConfig: object): Promise<void> {
  const { reference } = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const container = await docker.createContainer({
    name,
    Image: reference,
    Entrypoint: ['sleep', '600'],
    ExposedPorts: { '19401/tcp': {} },
    HostConfig,
  });
  onTestFinished(() => container.remove({ force: true, v: true }));
  await container.start();
}

test.skipIf(!hasJava || process.platform !== 'linux' || process.getuid?.() !== 0)(
  'three remote brokers without advertised.listeners are in no container of this machine',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-remote-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    await startUnrelated('unrelated-on-host', { NetworkMode: 'host' });
    await startUnrelated('unrelated-same-port', { PortBindings: { '19401/tcp': [{ HostPort: '19401' }] } });
    await using _ = await createRemoteMachine();
    const enter = `nsenter --net=/run/netns/${namespace} unshare --uts sh -c 'hostname ${there}; exec "$@"' sh`;
    await using remote = await startMachines({ address: there, host: '', enter });
    const servers = remote.machines.map(({ address }) => address);
    const admin = openAdmin({ bootstrapServers: servers }, 'remote-test');
    onTestFinished(() => admin.close());
    const areThere = () =>
      admin.topicState('').then(
        ({ brokers }) => brokers.length === 3,
        () => false,
      );
    expect(await waitUntil(areThere, { atMostMs: 60_000 })).toBe(true);

    const file = join(folder, 'cluster.yaml');
    const { status, stderr } = await execute(['attach', servers[0]!, '--out', file]);
    expect(status, stderr).toBe(2);
    const { nodes } = readClusterFile(file);
    expect(nodes.map(({ address }) => address)).toEqual(servers);
    expect(nodes.every(({ container }) => container === undefined)).toBe(true);
  },
);
