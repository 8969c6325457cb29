import { expect, test } from 'vitest';
import { dataFiles } from '../../../src/drivers/docker/storage.ts';

test('only the first log directory gets the metadata log', () => {
  const node = { id: 1, name: 'broker-1', roles: ['broker'] } as never;
  const formatted = ['meta.properties', '__cluster_metadata-0/'].map((name) => ({ name, content: '' }));
  const files = dataFiles(node, 'quorum', 'id', formatted, { directories: ['log-1', 'log-2'] });
  expect(files.map(({ name }) => name)).toEqual([
    ...['log-1/', 'log-1/meta.properties', 'log-1/__cluster_metadata-0/'],
    ...['log-2/', 'log-2/meta.properties'],
  ]);
});
