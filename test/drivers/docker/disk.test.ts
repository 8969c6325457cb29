import { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { extract, pack } from 'tar-stream';
import { expect, test } from 'vitest';
import { dataDirectory } from '../../../src/drivers/docker/configuration.ts';
import { accessFiles } from '../../../src/drivers/docker/disk.ts';
import { createTopology, findNode } from '../../../src/model/cluster/topology.ts';

const topology = createTopology('kraft', { brokers: 1, controllers: 1, zookeepers: 1 });
const node = findNode(topology, 'controller-1');

/** A cluster whose containers have one folder, and record the archives that they receive. */
function clusterWith(folder: Record<string, string>) {
  const put: { path: string; entries: string[] }[] = [];
  const container = {
    async getArchive({ path }: { path: string }) {
      if (path !== `${dataDirectory}/log`)
        throw Object.assign(new Error('no such path'), { statusCode: 404 });
      const archive = pack();
      archive.entry({ name: 'log/', type: 'directory', mode: 0o755, uid: 1000 }, '');
      for (const [name, content] of Object.entries(folder)) archive.entry({ name: `log/${name}` }, content);
      archive.finalize();
      return Readable.from(archive);
    },
    async putArchive(archive: NodeJS.ReadableStream, { path }: { path: string }) {
      const entries: string[] = [];
      for await (const entry of archive.pipe(extract())) {
        const content = Buffer.concat(await Array.fromAsync(entry as AsyncIterable<Buffer>));
        entries.push([entry.header.type, entry.header.name, entry.header.uid, content].join(' ').trim());
      }
      put.push({ path, entries });
    },
  };
  return { files: accessFiles(() => container as unknown as Docker.Container), put };
}

test('replaceFolder sends a file of the same name first, so that Docker does not merge the folders', async () => {
  const { files, put } = clusterWith({ 'a.log': 'records', 'quorum-state': '{}' });
  const entries = await files.readFolder(node, 'log');
  await files.replaceFolder(node, 'log', entries);
  await files.replaceFolder(node, 'log', entries.slice(0, 1));
  const emptyFolder = ['file log 0', 'directory log/ 1000'];
  expect(put).toEqual([
    {
      path: dataDirectory,
      entries: [...emptyFolder, 'file log/a.log 0 records', 'file log/quorum-state 0 {}'],
    },
    { path: dataDirectory, entries: emptyFolder },
  ]);
});

test('readFolder returns nothing for a missing folder', async () => {
  const { files } = clusterWith({});
  expect(await files.readFolder(node, 'nowhere')).toEqual([]);
  const empty = await files.readFolder(node, 'log');
  expect(empty.map(({ header }) => header.name)).toEqual(['log/']);
});
