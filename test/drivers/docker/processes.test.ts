import type Docker from 'dockerode';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../src/base/errors.ts';
import type { Host } from '../../../src/drivers/docker/hosts.ts';
import type { KafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import type { startNodeProcess } from '../../../src/drivers/docker/node-process.ts';
import { createProcesses } from '../../../src/drivers/docker/processes.ts';
import { defaultSizes, type Mode } from '../../../src/model/cluster/mode.ts';
import { createTopology, findNode } from '../../../src/model/cluster/topology.ts';

const controlDisk = vi.hoisted(() => vi.fn());
vi.mock('../../../src/drivers/docker/disk.ts', () => ({ controlDisk }));

beforeEach(() => {
  controlDisk.mockReset();
});

/** An error response of Docker. */
const dockerError = (statusCode: number, message: string) =>
  Object.assign(new Error(message), { statusCode });

const image = { kafkaVersion: '3.9.2' } as KafkaImage;
const newer = { kafkaVersion: '4.3.1' } as KafkaImage;
const clientPorts = new Map([['clients->broker-1', 40_001]]);

const formatted = [
  { name: 'meta.properties', content: 'version=1\ncluster.id=any\nnode.id=1\n' },
  { name: 'bootstrap.checkpoint', content: 'features' },
];

/** The processes of a cluster on a simulated engine. */
function engine(mode: Mode, disks: 'limited' | 'of the process' = 'limited') {
  const topology = createTopology(mode, defaultSizes);
  const did: string[] = [];
  /** The error with which the engine answers a stop. */
  let refusal: Error | undefined;
  let started = 0;
  controlDisk.mockImplementation(async ({ node }: Host, command) => void did.push(`${command} ${node.name}`));
  const launch = vi.fn<typeof startNodeProcess>(async (_, { node }) => {
    const name = `${node.name}#${++started}`;
    did.push(`launch ${name}`);
    const container = {
      id: name,
      async stop({ t }: { t: number }) {
        did.push(`stop ${name} within ${t} s`);
        if (refusal !== undefined) throw refusal;
      },
      async remove(options: object) {
        expect(options).toEqual({ force: true, v: true });
        did.push(`remove ${name}`);
      },
    };
    return container as unknown as Docker.Container;
  });
  const disk = disks === 'limited' ? 'volume' : undefined;
  const hosts = new Map(topology.nodes.map((node) => [node.name, { node, disk } as Host]));
  const processes = createProcesses({} as Docker, {
    cluster: 'c0ffee',
    topology,
    settings: { broker: { a: 'b' } },
    image,
    images: new Map([[newer.kafkaVersion, newer]]),
    hosts,
    launch,
    protection: Promise.resolve(undefined),
    clientPorts: Promise.resolve(clientPorts),
    format: async () => formatted,
  });
  /** The options of the last started process. */
  const last = () => {
    const { context, data, ...rest } = launch.mock.lastCall![1];
    return { ...rest, coordinatedBy: context.coordinatedBy, data, context };
  };
  const refuse = (error: Error) => {
    refusal = error;
  };
  const node = (name: string) => findNode(topology, name);
  return { processes, launch, last, did, node, refuse, hosts, topology };
}

describe('a process', () => {
  test('starts on its host, with the configuration of the cluster', async () => {
    const { processes, last, node, hosts, topology } = engine('kraft');
    expect(processes.isMember(node('broker-1'))).toBe(false);
    await processes.replacement.start(node('broker-1'), 'id');
    expect(processes.containerOf(node('broker-1')).id).toBe('broker-1#1');
    expect(last()).toMatchObject({
      cluster: 'c0ffee',
      node: node('broker-1'),
      image,
      coordinatedBy: 'quorum',
    });
    expect(last().host).toBe(hosts.get('broker-1'));
    expect(last().context).toMatchObject({
      topology,
      clientPorts,
      settings: { broker: { a: 'b' } },
      coordinatedBy: 'quorum',
    });
  });

  test('gets a formatted disk if it uses KRaft', async () => {
    const { processes, last, node } = engine('zk-to-kraft');
    await processes.replacement.start(node('controller-2'), 'id-of-the-brokers');
    expect(last().data.map(({ name }) => name)).toEqual(['meta.properties', 'bootstrap.checkpoint']);
    expect(last().data[0]!.content).toContain('cluster.id=id-of-the-brokers\nnode.id=102\n');
    expect(last().coordinatedBy).toBe('both');
    await processes.replacement.start(node('broker-1'), 'id-of-the-brokers');
    expect(last()).toMatchObject({ data: [], coordinatedBy: 'zookeeper' });
  });
});

describe('exchange', () => {
  test('stops and removes the process, and starts a new one on the same disk', async () => {
    const { processes, did, last, node } = engine('kraft');
    await processes.replacement.start(node('broker-1'), 'id');
    await processes.replacement.exchange(node('broker-1'), { kafkaVersion: newer.kafkaVersion });
    expect(did.slice(1)).toEqual(['stop broker-1#1 within 60 s', 'remove broker-1#1', 'launch broker-1#2']);
    expect(last()).toMatchObject({ image: newer, data: [] });
    expect(processes.containerOf(node('broker-1')).id).toBe('broker-1#2');
  });

  test('keeps earlier changes', async () => {
    const { processes, last, node } = engine('zk-to-kraft');
    const broker = node('broker-1');
    await processes.replacement.start(broker, 'id');
    await processes.replacement.exchange(broker, { coordinatedBy: 'both' });
    expect(last()).toMatchObject({ image, coordinatedBy: 'both' });
    await processes.replacement.exchange(broker, { kafkaVersion: newer.kafkaVersion });
    expect(last()).toMatchObject({ image: newer, coordinatedBy: 'both' });
    await processes.replacement.exchange(broker, { coordinatedBy: 'quorum' });
    expect(last()).toMatchObject({ image: newer, coordinatedBy: 'quorum', data: [] });
    expect(processes.coordinatedBy(broker)).toBe('quorum');
    expect(processes.coordinatedBy(node('broker-2'))).toBe('zookeeper');
  });

  test('is rejected without a limited disk, and does not stop the process', async () => {
    const { processes, did, node } = engine('zk-to-kraft', 'of the process');
    await processes.replacement.start(node('broker-1'), 'id');
    const exchange = processes.replacement.exchange(node('broker-1'), { coordinatedBy: 'both' });
    await expect(exchange).rejects.toThrow(EnvironmentError);
    await expect(exchange).rejects.toThrow(
      'broker-1 has no separate data volume, so replacing its container would delete its data',
    );
    expect(did).toEqual(['launch broker-1#1']);
    expect(processes.coordinatedBy(node('broker-1'))).toBe('zookeeper');
  });

  test('accepts a process that has already exited, but no other error', async () => {
    const { processes, did, node, refuse } = engine('kraft');
    await processes.replacement.start(node('broker-1'), 'id');
    refuse(dockerError(304, 'container already stopped'));
    await processes.replacement.exchange(node('broker-1'), {});
    expect(did.at(-1)).toBe('launch broker-1#2');
    refuse(dockerError(500, 'internal error'));
    await expect(processes.replacement.exchange(node('broker-1'), {})).rejects.toThrow('internal error');
    expect(did.at(-1)).toBe('stop broker-1#2 within 60 s');
  });
});

describe('replace', () => {
  test('starts a new process on an empty disk, formatted for the given cluster', async () => {
    const { processes, did, last, node } = engine('kraft');
    await processes.replacement.start(node('controller-1'), 'id');
    await processes.replacement.replace(node('controller-1'), 'another-id');
    expect(did.slice(1)).toEqual(['remove controller-1#1', 'clear controller-1', 'launch controller-1#2']);
    expect(last().data[0]!.content).toContain('cluster.id=another-id\n');
  });

  test('keeps the image and the coordination of the old process', async () => {
    const { processes, last, node } = engine('zk-to-kraft');
    const broker = node('broker-1');
    await processes.replacement.start(broker, 'id');
    await processes.replacement.exchange(broker, {
      coordinatedBy: 'quorum',
      kafkaVersion: newer.kafkaVersion,
    });
    await processes.replacement.replace(broker, 'id');
    expect(last()).toMatchObject({ image: newer, coordinatedBy: 'quorum' });
    expect(last().data.map(({ name }) => name)).toEqual(['meta.properties', 'bootstrap.checkpoint']);
    expect(processes.coordinatedBy(broker)).toBe('quorum');
  });

  test('formats the disk for the cluster that the nodes belong to since a migration', async () => {
    const { processes, last, node } = engine('kraft');
    await processes.replacement.start(node('broker-1'), 'migrated');
    await processes.replacement.replace(node('broker-1'));
    expect(last().data[0]!.content).toContain('cluster.id=migrated\n');
  });

  test('does not clear the disk if it was removed with the process', async () => {
    const { processes, did, node } = engine('kraft', 'of the process');
    await processes.replacement.start(node('broker-1'), 'id');
    await processes.replacement.replace(node('broker-1'), 'id');
    expect(did.slice(1)).toEqual(['remove broker-1#1', 'launch broker-1#2']);
  });
});

describe('end', () => {
  test('stops and removes the process, and clears its disk', async () => {
    const { processes, did, node } = engine('zk-to-kraft');
    await processes.replacement.start(node('zookeeper-1'), 'id');
    await processes.replacement.end(node('zookeeper-1'));
    expect(did.slice(1)).toEqual([
      'stop zookeeper-1#1 within 60 s',
      'remove zookeeper-1#1',
      'clear zookeeper-1',
    ]);
    expect(processes.isMember(node('zookeeper-1'))).toBe(false);
    expect(() => processes.containerOf(node('zookeeper-1'))).toThrow(
      'zookeeper-1 is not currently a member of the cluster',
    );
  });

  test('accepts a node that never started', async () => {
    const { processes, did, node } = engine('zk-to-kraft');
    await processes.replacement.end(node('controller-1'));
    expect(did).toEqual(['clear controller-1']);
  });

  test('resets the node: its next process starts like the first one', async () => {
    const { processes, last, node } = engine('zk-to-kraft');
    const controller = node('controller-1');
    await processes.replacement.start(controller, 'id');
    await processes.replacement.exchange(controller, {
      coordinatedBy: 'quorum',
      kafkaVersion: newer.kafkaVersion,
    });
    await processes.replacement.end(controller);
    expect(processes.coordinatedBy(controller)).toBe('both');
    await processes.replacement.start(controller, 'id');
    expect(last()).toMatchObject({ image, coordinatedBy: 'both' });
    expect(last().data).toHaveLength(2);
  });
});
