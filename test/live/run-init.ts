/** Runs `init` in an empty folder. It needs no cluster of its own, so tests of secured clusters call it. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { createFolder, readFolder } from '../jobs/init/folder.ts';

/** @returns the content of the project file, and everything that was printed or written */
export async function runInit(
  address: string,
  clientConfig: string,
): Promise<{ options: object; all: string }> {
  const cwd = createFolder();
  const args = [
    join(import.meta.dirname, '../../src/cli.ts'),
    'init',
    address,
    '--client-config',
    clientConfig,
  ];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd });
  const files = readFolder(cwd);
  return {
    options: parse(files['kafka-chaos.yaml']!),
    all: [stdout, stderr, ...Object.values(files)].join('\n'),
  };
}
