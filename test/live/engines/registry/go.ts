/** Stand-ins for the official Go image, and for a company's proxy of Go modules. */
import { spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import { followEngine } from '../../../../src/drivers/docker/images/build.ts';
import { goModules } from '../../../../src/drivers/docker/images/compile-go.ts';
import { unpackFromDebian } from '../../../../src/drivers/docker/images/debian-packages.ts';
import { definitionFolder } from '../../../../src/drivers/docker/images/definition.ts';
import { goImage } from '../../../../src/drivers/docker/images/toxiproxy-image.ts';
import { engineAddress, install, type StandIn, stateFolder } from '../stand-ins/engines.ts';

const folder = join(stateFolder, 'go');
const unpack = () =>
  unpackFromDebian('bookworm', ['golang-1.19-go', 'golang-1.19-src', 'libc6', 'dash', 'busybox'], folder);

/** Like the official image, it has Go 1.19 and no modules. */
export async function importGoImage({ docker }: StandIn): Promise<void> {
  await unpack();
  mkdirSync(join(folder, 'tmp'), { recursive: true });
  const unused = ['*.a', '*_test.go', 'testdata', 'src/cmd', 'go-1.19/test', 'go-1.19/api', 'gconv'];
  const tar = spawn('tar', ['--create', ...unused.map((each) => `--exclude=${each}`), '.'], { cwd: folder });
  const changes = ['ENV PATH=/usr/lib/go-1.19/bin:/bin'];
  await followEngine(docker, await docker.importImage(tar.stdout, { repo: goImage, changes }));
}

/** Serves the module cache of this machine. @returns the value for GOPROXY */
export async function startGoProxy(engine: StandIn): Promise<string> {
  await install({ go: 'golang-go' });
  for (const module of goModules) {
    await runCommand('go', ['mod', 'download'], { cwd: join(definitionFolder('fault-tools'), module) });
  }
  const cache = join((await runCommand('go', ['env', 'GOMODCACHE'])).trim(), 'cache/download');
  return await serveFolder(engine, cache, 8080);
}

/** @returns the URL, which containers of the engine can reach */
export async function serveFolder({ machine }: StandIn, served: string, port: number): Promise<string> {
  await unpack();
  await machine.run(join(folder, 'bin/busybox'), 'httpd', '-p', `${engineAddress}:${port}`, '-h', served);
  return `http://${engineAddress}:${port}`;
}
