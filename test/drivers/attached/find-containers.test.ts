/** The rules by which a container is taken for a node. A fault can kill each container that is matched. */
import { expect, test } from 'vitest';
import type { FoundNode } from '../../../src/drivers/attached/discover.ts';
import { matchContainers } from '../../../src/drivers/attached/find-containers.ts';
import {
  findListener,
  type Inspected,
  readContainers,
} from '../../../src/drivers/attached/running-containers.ts';

interface Container {
  name: string;
  published?: [hostPort: string, port: string, hostIp?: string];
  /** In each of its networks. */
  aliases?: Record<string, string[]>;
  mode?: string;
  /** The ports at which its own processes listen. */
  listens?: number[];
}

/** As Docker describes it. */
const inspect = ({ name, published, aliases = { shop: [] }, mode = 'shop' }: Container): Inspected => ({
  Id: `id-of-${name}`,
  Name: `/${name}`,
  Config: { Image: 'apache/kafka:3.9.2' },
  State: { StartedAt: '2026-01-31T12:00:00.123456789Z' },
  HostConfig: { NetworkMode: mode },
  NetworkSettings: {
    Ports: published && {
      [`${published[1]}/tcp`]: [{ HostIp: published[2] ?? '0.0.0.0', HostPort: published[0] }],
    },
    Networks: mode.startsWith('container:')
      ? {}
      : Object.fromEntries(
          Object.entries(mode === 'host' ? { host: [] } : aliases).map(([network, names]) => [
            network,
            {
              NetworkID: `id-of-${network}`,
              Aliases: names.length > 0 ? names : null,
              IPAddress: mode === 'host' ? '' : `172.18.0.${name.length}`,
              GlobalIPv6Address: '',
            },
          ]),
        ),
  } as Inspected['NetworkSettings'],
});

const ofThisMachine = ['localhost', '127.0.0.1', 'laptop'];

/** @returns the name of each node's container, by the node's id */
async function match(containers: Container[], nodes: FoundNode[]): Promise<Record<number, string>> {
  const found = await matchContainers(readContainers(containers.map(inspect)), nodes, {
    findHost: async (host) => ({
      addresses: ofThisMachine.includes(host) ? ['127.0.0.1'] : host === '' ? [] : ['192.0.2.7'],
      hasPublishedPorts: ofThisMachine.includes(host),
    }),
    isListening: async ({ name }, port) =>
      containers.find((each) => each.name === name)!.listens?.includes(port) ?? false,
  });
  return Object.fromEntries([...found.containers].map(([{ id }, { name }]) => [id, name]));
}

const broker = (id: number, address: string, client = 9092): FoundNode => ({
  id,
  roles: ['broker'],
  address,
  ports: { client },
});
const controller: FoundNode = { id: 4, roles: ['controller'], host: 'controller1', ports: { quorum: 9093 } };
const kafka1: Container = { name: 'shop-kafka1-1', published: ['29092', '9092'] };

test('a broker is in the container that publishes its port, a controller in the same network under its name', async () => {
  const aliases = (network: string) => ({ [network]: ['controller1'] });
  const containers: Container[] = [
    kafka1,
    { name: 'shop-controller1-1', aliases: aliases('shop'), listens: [9093] },
    { name: 'other-controller1-1', aliases: aliases('other'), listens: [9093] },
    { name: 'shop-namesake-1', aliases: aliases('shop') },
  ];
  expect(await match(containers, [broker(1, 'localhost:29092'), controller])).toEqual({
    1: 'shop-kafka1-1',
    4: 'shop-controller1-1',
  });
  // Without a broker in a container, nobody knows the network of the name.
  expect(await match(containers, [broker(1, 'b-1.example.com:9092'), controller])).toEqual({});
});

test('remote brokers have no container here, whatever their names are', async () => {
  const unrelated: Container[] = [
    { name: 'web', published: ['80', '80'] },
    { name: 'on-host', mode: 'host', listens: [9100] },
    { name: 'kafka1', published: ['9092', '9092'], listens: [9092] },
  ];
  const hosts = ['', 'b-1.example.com', 'kafka1'];
  const nodes = hosts.map((host, index) => broker(index + 1, `${host}:9092`));
  expect(await match(unrelated, nodes)).toEqual({});
  const nameless = { ...controller, host: '' };
  expect(await match([...unrelated, kafka1], [broker(1, 'localhost:29092'), nameless])).toEqual({
    1: 'shop-kafka1-1',
  });
});

test('in the network of the machine, the process that listens decides', async () => {
  const containers: Container[] = [
    { name: 'agent', mode: 'host', listens: [9100] },
    { name: 'kafka-a', mode: 'host', listens: [9092] },
    { name: 'kafka-b', mode: 'host', listens: [9192] },
    { name: 'zookeeper', mode: 'host', listens: [2181] },
  ];
  const zookeeper: FoundNode = { id: 9, roles: ['zookeeper'], host: 'localhost', ports: { zookeeper: 2181 } };
  const nodes = [broker(1, 'laptop:9092'), broker(2, 'laptop:9192', 9192), broker(3, 'laptop:9292', 9292)];
  expect(await match(containers, [...nodes, zookeeper])).toEqual({
    1: 'kafka-a',
    2: 'kafka-b',
    9: 'zookeeper',
  });
});

test('in a shared network, the container with the process is taken, not the one that publishes the port', async () => {
  const containers: Container[] = [
    { name: 'gateway', published: ['29092', '9092'], listens: [80] },
    { name: 'kafka', mode: 'container:id-of-gateway', listens: [9092] },
  ];
  expect(await match(containers, [broker(1, 'localhost:29092')])).toEqual({ 1: 'kafka' });
});

test('a proxy is no broker', async () => {
  const nodes = [broker(1, 'localhost:29092'), broker(2, 'localhost:39092')];
  const toxiproxy: Container = { name: 'toxiproxy', published: ['29092', '8666'] };
  expect(await match([toxiproxy], nodes)).toEqual({});
  const samePort = (hostPort: string) => inspect({ name: 'haproxy', published: [hostPort, '9092'] });
  const [one] = readContainers([samePort('29092')]);
  const [two] = readContainers([samePort('39092')]);
  const haproxy = { ...one!, published: [...one!.published, ...two!.published] };
  const { containers } = await matchContainers([haproxy], nodes, {
    findHost: async () => ({ addresses: ['127.0.0.1'], hasPublishedPorts: true }),
    isListening: async () => true,
  });
  expect(containers).toEqual(new Map());
});

test('refuses to choose between two containers, unless their ports are at different addresses', async () => {
  const other: Container = { name: 'test-kafka1-1', published: ['29092', '9092'] };
  await expect(match([kafka1, other], [broker(1, 'localhost:29092')])).rejects.toThrow(
    'broker 1 could be running in any of these containers: shop-kafka1-1 and test-kafka1-1; stop the containers that are not part of this cluster, or specify the address of another listener',
  );
  const elsewhere: Container = { ...other, published: ['29092', '9092', '10.0.0.7'] };
  expect(await match([kafka1, elsewhere], [broker(1, 'localhost:29092')])).toEqual({ 1: 'shop-kafka1-1' });
});

test('reads from the tables of the kernel who listens', () => {
  const text = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0B00007F:8C3F 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 40183 1 0000000000000000 100 0 0 10 0
   1: 020012AC:2384 030012AC:A3F2 01 00000000:00000000 00:00000000 00000000  1000        0 40999 1 0000000000000000 20 4 30 10 -1
  sl  local_address                         remote_address                        st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 00000000000000000000000000000000:2385 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 41000 1 0000000000000000 100 0 0 10 0
lrwx------ 1 kafka kafka 64 Dec 22 01:30 120 -> socket:[41000]
`;
  expect(findListener(text, 9093, false)).toBe(true);
  // A connection is no listener.
  expect(findListener(text, 9092, true)).toBe(false);
  // Docker's DNS listens in the network, but not in the container.
  expect(findListener(text, 0x8c3f, true)).toBe(true);
  expect(findListener(text, 0x8c3f, false)).toBe(false);
});
