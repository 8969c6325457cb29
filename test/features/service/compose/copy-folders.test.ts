import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { extract } from 'tar-stream';
import { expect, test, vi } from 'vitest';
import { scanFolder } from '../../../../src/features/service/compose/mounts.ts';
import { copyFolders } from '../../../../src/features/service/run/project/copy-folders.ts';
import { createFolder } from '../../../jobs/init/folder.ts';

const large = 'x'.repeat(300_000);
const remove = vi.fn();

async function copy(putArchive: (archive: Readable) => Promise<void>): Promise<void> {
  const folder = createFolder({ 'lib/large': large, 'lib/empty': '', main: 'code' });
  symlinkSync('main', join(folder, 'start'));
  const folders = new Map([[folder, await scanFolder(folder, new AbortController().signal)]]);
  const docker = { createContainer: async () => ({ putArchive, remove }) };
  remove.mockClear();
  await copyFolders(docker as never, { id: 'a', toxiproxyImage: 'image' }, 'shop', folders);
}

test('the engine gets every file, folder and link', async () => {
  const received: Record<string, string> = {};
  await copy(async (archive) => {
    for await (const entry of archive.pipe(extract()))
      received[entry.header.name] = `${entry.header.type} ${await text(entry)}${entry.header.linkname ?? ''}`;
  });
  expect(received).toEqual({
    '.': 'directory ',
    lib: 'directory ',
    'lib/empty': 'file ',
    'lib/large': `file ${large}`,
    main: 'file code',
    start: 'symlink main',
  });
});

test('an engine that stops reading ends the copy', async () => {
  await expect(copy(() => Promise.reject(new Error('no space left')))).rejects.toThrow('no space left');
  expect(remove).toHaveBeenCalledOnce();
});
