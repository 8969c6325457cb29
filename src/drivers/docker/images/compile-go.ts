/** Compiles the Go programs of compose/fault-tools for the engine, into a folder of this machine. */

import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { runCommand } from '../../../base/run-command.ts';
import { runOnce } from '../run-once.ts';
import { readArchive } from '../tar.ts';
import { readArchitecture } from './architecture.ts';
import { definitionFolder, filesIn } from './definition.ts';
import { readProxies } from './download-proxies.ts';

/** The folders of compose/fault-tools, with one program each. */
export const goModules = ['toxiproxy', 'node-host', 'relay', 'slow-disk'] as const;

const source = definitionFolder('fault-tools');

/** Stack traces do not need the debug information, which takes long to link. */
const withoutDebugInfo = '-ldflags=-w';

async function listGoVariables(docker: Docker): Promise<Record<string, string>> {
  // GOGC applies to the compiler, which is faster if it collects its garbage less often.
  return { GOGC: '400', CGO_ENABLED: '0', GOOS: 'linux', GOARCH: await readArchitecture(docker) };
}

/** @throws EnvironmentError with the output of Go */
export async function compileLocally(docker: Docker, folder: string): Promise<void> {
  const env = { ...process.env, ...(await listGoVariables(docker)) };
  for (const module of goModules) {
    await runCommand('go', ['build', '-buildvcs=false', withoutDebugInfo, '-o', join(folder, module)], {
      cwd: join(source, module),
      env,
      // Meanwhile the Kafka image is built, which takes longer.
      hasLowPriority: true,
    });
  }
}

/**
 * Compiles in a container. A stage of a Dockerfile would stay on the engine, with Go's caches and with the
 * password in GOPROXY.
 * @throws EnvironmentError with the output of Go
 */
export async function compileInImage(docker: Docker, image: string, folder: string): Promise<void> {
  const files = filesIn(source).map((file) => ({
    name: `/src/${file}`,
    content: readFileSync(join(source, file)),
  }));
  const steps = goModules.map(
    (module) => `cd /src/${module} && go build -trimpath ${withoutDebugInfo} -o /tmp/out/${module}`,
  );
  const { variables, network } = readProxies();
  const env = { ...variables, ...(await listGoVariables(docker)) };
  const program = { image, command: ['sh', '-c', steps.join(' && ')], files, env, network };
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
