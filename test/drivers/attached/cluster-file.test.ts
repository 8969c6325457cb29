import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { previewCluster } from '../../../src/drivers/attached/attached-cluster.ts';
import {
  type ClusterFile,
  formatClusterFile,
  readClusterFile,
  topologyOf,
} from '../../../src/drivers/attached/cluster-file.ts';
import { listPossibleFaults } from '../../../src/faults/possible.ts';
import '../../with-extensions.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-cluster-file-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(content: string | Buffer): string {
  const path = join(folder, 'cluster.yaml');
  writeFileSync(path, content);
  return path;
}

const ports = { client: 9092, replication: 19092, quorum: 9093 };
const file: ClusterFile = {
  id: 'abc',
  kafka: '3.9',
  mode: 'kraft-combined',
  nodes: [1, 2, 3].map((id) => ({
    name: `node-${id}`,
    id,
    roles: ['broker', 'controller'],
    address: `localhost:${id}9092`,
    container: `shop-kafka${id}-1`,
    ports,
  })),
};

test('the file has what was found, and reads back the same', () => {
  const text = formatClusterFile(file);
  expect(text).toContain('    roles: [broker, controller]\n');
  expect(text).toContain('    ports: {client: 9092, replication: 19092, quorum: 9093}\n');
  expect(readClusterFile(write(text))).toEqual(file);
  // The first files had no version.
  expect(readClusterFile(write(text.replace(/^schema: .*\n/m, '')))).toEqual(file);
  // As Notepad saves it.
  const windows = Buffer.concat([
    Buffer.from([0xef, 0xbb, 0xbf]),
    Buffer.from(text.replaceAll('\n', '\r\n')),
  ]);
  expect(readClusterFile(write(windows))).toEqual(file);
});

test.each([
  ['', /is empty/],
  ['nodes: [', /is not valid YAML/],
  ['services:\n  kafka:\n    image: apache/kafka\n', /does not describe a cluster; use the command "attach"/],
  [formatClusterFile(file).replace('id: 2\n', 'id: two\n'), /nodes\.1\.id: must be a number, not "two"/],
  [formatClusterFile(file).replace('node-2', 'node-1'), /has two nodes with the same name/],
  [formatClusterFile(file).replace('    address: localhost:29092\n', ''), /has a broker without an address/],
  [formatClusterFile(file).replace('container:', 'contaner:'), /has an unknown field "contaner"/],
  [
    formatClusterFile(file).replace('cluster/1', 'cluster/2'),
    /was written by a newer version of kafka-chaos/,
  ],
])('refuses a wrong file in one sentence: %#', (text, message) => {
  expect(() => readClusterFile(write(text))).toThrow(message);
});

describe('a file that people wrote', () => {
  const text = formatClusterFile(file);
  const read = (content: string) => readClusterFile(write(content));

  test.each(['3.9', '4.0', '3.10'])('keeps the digits of kafka: %s, and of other text', (kafka) => {
    const edited = text
      .replace('"3.9"', kafka)
      .replace('id: abc', 'id: 12e3')
      .replace('id: 1\n', 'id: "1"\n    rack: 01\n');
    expect(read(edited)).toMatchObject({ kafka, id: '12e3', nodes: [{ id: 1, rack: '01' }, {}, {}] });
  });

  test('can have lists without brackets', () => {
    expect(read(text.replaceAll('[broker, controller]', 'broker,controller'))).toEqual(file);
    const single = read(`tls: client\n${text.replace('[broker, controller]', 'broker')}`);
    expect(single).toMatchObject({ tls: ['client'], nodes: [{ roles: ['broker'] }, {}, {}] });
  });

  test.each(['x-node: &node', 'defaults: &node', 'x-shared:\n node: &node'])(
    'can merge keys from %j',
    (head) => {
      const shared = /^ {4}(roles|ports):.*\n/gm;
      const nodes = text.replaceAll(shared, '').replaceAll(/^ {4}id:/gm, '    <<: *node\n$&');
      expect(read(`${head}\n    id: 7\n${text.match(shared)!.slice(0, 2).join('')}${nodes}`)).toEqual(file);
    },
  );

  test('can give a ZooKeeper server the id of a broker', () => {
    const zk = text.replace('kraft-combined', 'zk').replaceAll(', controller', '');
    expect(read(`${zk}  - {name: zk-1, id: 1, roles: zookeeper}`).nodes).toHaveLength(4);
  });

  test.each([
    [text.replace('id: 2', 'id: 1'), 'has two nodes with the same id: node-1 and node-2'],
    [text.replace('localhost:39092', 'LOCALHOST:19092'), 'same address: node-1 and node-3'],
    [text.replace(':29092', ':99999'), 'nodes.1.address: must have a port from 1 to 65535'],
    [text.replace(':29092', ':0'), 'nodes.1.address: must have a port from 1 to 65535'],
    [text.replace('localhost:29092', 'PLAINTEXT://localhost:29092'), 'nodes.1.address: must be host:port'],
    [text.replace('client: 9092', 'client: 99999'), 'nodes.0.ports.client: must be at most 65535'],
    [text.replace('kraft-combined', 'zk'), 'has the mode zk, but node-1 has the role controller'],
    [text.replace('[broker, controller]', 'zookeeper'), 'but node-1 has the role zookeeper'],
    [text.replaceAll('broker, ', ''), 'has no node with the role broker'],
    [
      text.replace('kraft-combined', 'zk').replaceAll(', controller', '').replace('"3.9"', '4.0'),
      'Kafka 4.0 has no ZooKeeper mode',
    ],
    [`${text}---\n${text}`, 'has several YAML documents'],
  ])('is refused if it contradicts itself: %#', (content, message) => {
    expect(() => read(content)).toThrow(message);
  });
});

test('the resources of Strimzi read back the same, and a second login is refused', () => {
  const strimzi = { kafka: 'shop', listener: 'outside', user: 'chaos' };
  const inPods: ClusterFile = {
    ...file,
    kubernetes: { namespace: 'kafka', namespaceUid: 'uid', strimzi },
    nodes: file.nodes.map(({ container: _, ...node }) => ({
      ...node,
      pod: { name: node.name, container: 'kafka' },
    })),
  };
  const text = formatClusterFile(inPods);
  expect(readClusterFile(write(text))).toEqual(inPods);
  expect(() => readClusterFile(write(`${text}clientConfig: client.properties`))).toThrow('has two logins');
});

test('the links have the ports of the nodes', () => {
  const { links } = topologyOf(file);
  expect(links.find(({ name }) => name === 'clients->node-2')).toMatchObject({ port: 9092 });
  expect(links.find(({ name }) => name === 'node-1->node-2')).toMatchObject({ port: 19092 });
  expect(links.find(({ name }) => name === 'node-1->node-2:quorum')).toMatchObject({ port: 9093 });
});

describe('what is possible', () => {
  const withNode = (node: Partial<ClusterFile['nodes'][number]>): ClusterFile => ({
    ...file,
    nodes: file.nodes.map(({ container: _, ...each }) => ({ ...each, ...node })),
  });

  test('in containers: everything but disks, memory and certificates', async () => {
    const { possible, impossible } = listPossibleFaults(await previewCluster(file));
    expect(possible).toEqual(
      expect.arrayContaining(['kill', 'pause', 'disconnect', 'partition', 'packet-loss', 'dns']),
    );
    expect(Object.fromEntries(impossible)).toEqual({
      'it needs a past, which changes the settings of all brokers': 'administer, open-transaction',
      'it writes a record that can break the other consumers of your input topic': 'odd-record',
      'it permanently changes the topics of your service':
        'add-partitions, move-leaders, expire-inputs, delete-input-topic',
      'there is no standby cluster': 'kill-mirror',
      'the nodes do not run on Kubernetes': 'delete-pod, evict, drain, roll-pods, client-dns',
      'the nodes of the cluster were not started by kafka-chaos':
        'out-of-memory, disk-full, slow-disk, fail-log-directory, corrupt, wipe, lose-metadata, reformat, forget-idle, quota, expire-certificate, wrong-certificate, revoke-login, stop-store, pause-store, lose-store-answers, hold-output, change-address, cut-dependencies, lose-dependency-answers',
      'the clients do not authenticate': 'revoke-access',
    });
  });

  test('with commands: what the commands can do', async () => {
    const { possible, impossible } = listPossibleFaults(
      await previewCluster(withNode({ kill: 'k', start: 's' })),
    );
    expect(possible).toEqual(expect.arrayContaining(['kill', 'stop', 'restart']));
    expect(possible).not.toContain('pause');
    expect(
      new Map(impossible).get('node-1 has no container and no "pause" and "resume" commands in cluster.yaml'),
    ).toBe('pause');
  });

  test('without containers and commands: only what Kafka does itself', async () => {
    const { possible } = listPossibleFaults(await previewCluster(withNode({})));
    expect(possible).toEqual([
      'cut-consumer',
      'kill-consumer',
      'reassign',
      'elect-preferred',
      'reconfigure',
      'kill-service',
      'stop-service',
      'pause-service',
      'add-instance',
    ]);
  });
});
