/** Stand-ins for the official Go image, and for a company's proxy of Go modules. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import { followEngine } from '../../../../src/drivers/docker/images/build.ts';
import { definitionFolder } from '../../../../src/drivers/docker/images/definition.ts';
import { findOrInstallGo, goImage, unpackFromDebian } from '../../../../src/drivers/docker/images/go.ts';
import { engineAddress, type StandIn, stateFolder } from '../stand-ins/engines.ts';

const folder = join(stateFolder, 'busybox');
const unpack = () => unpackFromDebian('bookworm', ['busybox'], folder);

const runGo = async (...args: string[]) =>
  (
    await runCommand(await findOrInstallGo(console.log), args, { cwd: definitionFolder('fault-tools') })
  ).trim();

/** Like the official image, it has Go and no modules. */
export async function importGoImage({ docker }: StandIn): Promise<void> {
  const unused = ['*_test.go', 'testdata', './src/cmd', './test', './api'].map((each) => `--exclude=${each}`);
  const options = ['--create', '--dereference', ...unused, '--transform=s,^\\./,go/,', '.'];
  const tar = spawn('tar', [...options, '--no-recursion', '--directory=/', 'tmp'], {
    cwd: await runGo('env', 'GOROOT'),
  });
  const changes = ['ENV PATH=/go/bin', 'ENV HOME=/tmp'];
  await followEngine(docker, await docker.importImage(tar.stdout, { repo: goImage, changes }));
}

/** Serves the module cache of this machine. @returns the value for GOPROXY */
export async function startGoProxy(engine: StandIn): Promise<string> {
  await runGo('mod', 'download');
  return await serveFolder(engine, join(await runGo('env', 'GOMODCACHE'), 'cache/download'), 8080);
}

/** @returns the URL, which containers of the engine can reach */
export async function serveFolder({ machine }: StandIn, served: string, port: number): Promise<string> {
  await unpack();
  await machine.run(join(folder, 'bin/busybox'), 'httpd', '-p', `${engineAddress}:${port}`, '-h', served);
  return `http://${engineAddress}:${port}`;
}
