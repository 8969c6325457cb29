/** The package as its users have it: installed from the tarball into a folder with the examples. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import { version } from '../../src/base/version.ts';
import { root } from '../suites/suites.ts';
import { listResources } from './engine.ts';
import { installTarball } from './install-tarball.ts';

/** Runs programs in a folder; their output explains a failure. */
export const runIn =
  (cwd: string) =>
  (command: string, ...args: string[]) =>
    execFileSync(command, args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });

/** @param packages what the tests need besides TypeScript */
export function usePackage(...packages: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-package-'));
  const run = runIn(folder);
  beforeAll(async () => {
    await installTarball(folder, ['typescript@7', '@types/node@26', ...packages]);
    run('npm', 'pkg', 'set', 'type=module');
    cpSync(join(root, 'docs/examples'), folder, { recursive: true });
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true, force: true });
    expect(await listResources()).toEqual([]);
  });
  return { folder, run, tarball: join(folder, `kafka-chaos-${version}.tgz`) };
}
