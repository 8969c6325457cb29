/** Before the tests of teams: installs the tarball outside of the repository. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { installTarball } from '../install-tarball.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The path of the installed program. */
    installedProgram: string;
  }
}

export default async function before({ provide }: TestProject): Promise<() => void> {
  const { path, remove } = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-teams-'));
  await installTarball(path);
  provide('installedProgram', join(path, 'node_modules/.bin/kafka-chaos'));
  return remove;
}
