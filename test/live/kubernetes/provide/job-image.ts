/**
 * Builds compose/kubernetes/Dockerfile without a container registry. Stand-ins replace the official base
 * images: they have the programs of this machine at the official paths. librdkafka is left out, because its
 * binary comes from GitHub.
 */
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempDisposableSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { machine, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { EnvironmentError } from '../../../../src/base/errors.ts';
import { packageFolder } from '../../../../src/base/installation.ts';
import { findProgram, runCommand } from '../../../../src/base/run-command.ts';
import { jobImage, kafkaImage } from '../images.ts';

const packageFiles = ['package.json', 'package-lock.json'];
const faultTools = 'compose/fault-tools';

/** The Kafka image of the tests must exist. */
export async function buildJobImage(): Promise<void> {
  await runCommand(process.execPath, ['build.ts', '--without-helpers'], { cwd: packageFolder });
  const tools = await provideStandIn('tools', addTools);
  const java = await provideStandIn('java', (root) => {
    for (const program of ['tar', 'gzip']) copy(locate(program), join(root, 'usr/bin', program));
  });
  using context = createFolder();
  for (const file of [...packageFiles, 'dist']) copy(join(packageFolder, file), join(context.path, file));
  await build(jobImage, join(packageFolder, 'compose/kubernetes/Dockerfile'), context.path, {
    ...{ KAFKA_IMAGE: kafkaImage, JAVA_IMAGE: java, PACKAGES: '' },
    ...{ KUBECTL_IMAGE: tools, GO_IMAGE: tools, NODE_IMAGE: tools },
  });
}

/** kubectl, Go, Node and npm, with caches in place of the network. */
async function addTools(root: string): Promise<void> {
  copy(locate('kubectl'), join(root, 'usr/bin/kubectl'));
  copy(process.execPath, join(root, 'usr/local/bin/node'));
  const libatomic = `/usr/lib/${machine()}-linux-gnu/libatomic.so.1`;
  copy(libatomic, join(root, libatomic));
  copy(join(locate('npm'), '../..'), join(root, 'usr/local/lib/npm'));
  symlinkSync('../lib/npm/bin/npm-cli.js', join(root, 'usr/local/bin/npm'));
  copy((await runCommand('go', ['env', 'GOROOT'])).trim(), join(root, 'usr/local/go'));
  await runCommand('go', ['list', '-modcacherw', '-deps', './...'], {
    cwd: join(packageFolder, faultTools),
    env: { ...process.env, GOMODCACHE: join(root, 'cache/go'), CGO_ENABLED: '0', GOFLAGS: '-buildvcs=false' },
  });
  using project = createFolder();
  for (const file of packageFiles) copy(join(packageFolder, file), join(project.path, file));
  await runCommand('npm', ['ci', '--omit=dev', '--ignore-scripts', `--cache=${join(root, 'cache/npm')}`], {
    cwd: project.path,
  });
}

/** Builds it again only if the dependencies have changed. @returns its name */
async function provideStandIn(name: string, addFiles: (root: string) => unknown): Promise<string> {
  const hash = createHash('sha256');
  for (const file of ['package-lock.json', `${faultTools}/go.sum`])
    hash.update(readFileSync(join(packageFolder, file)));
  const reference = `kafka-chaos-test/stand-in-${name}:${hash.digest('hex').slice(0, 12)}`;
  if ((await runCommand('docker', ['images', '--quiet', reference])) !== '') return reference;
  using root = createFolder();
  await addFiles(root.path);
  await build(reference, join(import.meta.dirname, 'stand-in.Dockerfile'), root.path, { BASE: kafkaImage });
  return reference;
}

async function build(reference: string, file: string, context: string, values: Record<string, string>) {
  const args = Object.entries(values).map(([name, value]) => `--build-arg=${name}=${value}`);
  await runCommand('docker', [
    'build',
    '--force-rm',
    `--tag=${reference}`,
    `--file=${file}`,
    ...args,
    context,
  ]);
}

function locate(program: string): string {
  const path = findProgram(program);
  if (path === undefined) throw new EnvironmentError(`${program} is not installed; ${jobImage} needs it`);
  return realpathSync(path);
}

function copy(source: string, target: string): void {
  mkdirSync(dirname(target), { recursive: true });
  cpSync(source, target, { recursive: true, dereference: true });
}

const createFolder = () => mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-image-'));
