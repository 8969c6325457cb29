/** Mounting a file system needs root, so these are the errors that Node gives on a read-only one. */

import { constants } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { writeFiles } from '../../src/base/write-files.ts';
import { createResultsFolder } from '../../src/session/results-folder.ts';

vi.mock('node:fs', async (original) => {
  const fail = (code: 'ENOENT' | 'EROFS') => () => {
    throw Object.assign(new Error(code), { code, errno: -constants.errno[code] });
  };
  return { ...(await original<object>()), mkdirSync: fail('ENOENT'), accessSync: fail('EROFS') };
});

test('a new folder on a read-only file system is refused with that cause', async () => {
  const path = join(import.meta.dirname, 'new/results');
  await expect(createResultsFolder(path, 'test', new Date())).rejects.toThrow('read-only file system');
  expect(() => writeFiles([{ path, content: '' }], { createsFolders: true })).toThrow(
    'read-only file system',
  );
});
