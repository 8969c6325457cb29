/**
 * Compiles the Go programs of compose/fault-tools, into a folder of this machine. The same release of Go
 * writes the same bytes on every machine.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { withLock } from '../../../base/lock.ts';
import { runCommand } from '../../../base/run-command.ts';
import { runOnce } from '../run-once.ts';
import { readArchive } from '../tar.ts';
import { definitionFolder, filesIn, isForContributors, readArchitecture } from './definition.ts';
import { readProxies } from './docker-config.ts';
import { readGoProxy } from './go.ts';

/** The folders of compose/fault-tools, with one program each. */
export const goPrograms = ['toxiproxy', 'node-host', 'relay', 'slow-disk'] as const;

const source = definitionFolder('fault-tools');

/** Stack traces need neither symbols nor debug information, which take long to compile and to link. */
export const goFlags = ['-trimpath', '-buildvcs=false', '-gcflags=all=-dwarf=false', '-ldflags=-s -w'];

/** They override the user's settings, which would change the result. */
const listGoVariables = (architecture: string): Record<string, string> => ({
  GOOS: 'linux',
  GOARCH: architecture,
  GOAMD64: 'v1',
  GOARM64: 'v8.0',
  GOFLAGS: '-mod=readonly',
  GOWORK: 'off',
  CGO_ENABLED: '0',
  // For the compiler, which is faster if it collects its garbage less often.
  GOGC: '800',
});

/**
 * @param architecture as Go names it
 * @param folder gets the programs. Without it, only Go's cache is filled, so that a later call is quick
 * @throws EnvironmentError with the output of Go
 */
export async function compileLocally(go: string, architecture: string, folder?: string): Promise<void> {
  const command = folder === undefined ? ['list', '-export'] : ['build', '-o', folder];
  // Two compilers at the same time would do the same work twice.
  await withLock(`go-${architecture}`, () =>
    runCommand(go, [...command, ...goFlags, './...'], {
      cwd: source,
      env: { ...process.env, ...listGoVariables(architecture) },
      // The compiler uses all processors, and the steps beside it use only one each.
      hasLowPriority: true,
    }),
  );
}

/**
 * Compiles in a container. A stage of a Dockerfile would stay on the engine, with Go's caches and with the
 * password in GOPROXY.
 * @throws EnvironmentError with the output of Go
 */
export async function compileInImage(docker: Docker, image: string, folder: string): Promise<void> {
  const files = filesIn(source)
    .filter((file) => !isForContributors(file))
    .map((file) => ({ name: `/src/${file}`, content: readFileSync(join(source, file)) }));
  const { variables, network } = readProxies(await readGoProxy());
  const env = { ...variables, ...listGoVariables(await readArchitecture(docker)) };
  const command = ['go', 'build', '-C', '/src', '-o', '/tmp/out/', ...goFlags, './...'];
  const program = { image, command, files, env, network };
  await runOnce(docker, program, async ({ status, lines, container }) => {
    if (status !== 0) {
      throw new EnvironmentError(
        `Go failed in ${image}: ${lines.slice(-2).join(' | ')} (if it cannot download modules, set GOPROXY or HTTPS_PROXY)`,
      );
    }
    for (const { header, content } of await readArchive(await container.getArchive({ path: '/tmp/out' }))) {
      if (header.type === 'file')
        writeFileSync(join(folder, basename(header.name)), content, { mode: 0o755 });
    }
  });
}
