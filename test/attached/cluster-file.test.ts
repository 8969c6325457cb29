import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { previewCluster } from '../../src/attached/attached-cluster.ts';
import {
  type ClusterFile,
  formatClusterFile,
  readClusterFile,
  topologyOf,
} from '../../src/attached/cluster-file.ts';
import { listPossibleFaults } from '../../src/faults/possible.ts';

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
      expect.arrayContaining(['kill', 'pause', 'disconnect', 'partition', 'packet-loss']),
    );
    expect(Object.fromEntries(impossible)).toEqual({
      'the nodes of the cluster were not started by kafka-chaos':
        'out-of-memory, disk-full, slow-disk, corrupt, wipe, lose-metadata, reformat, expire-certificate, wrong-certificate, revoke-login',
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
      'kill-app',
      'stop-app',
      'pause-app',
      'reassign',
      'elect-preferred',
      'reconfigure',
    ]);
  });
});
