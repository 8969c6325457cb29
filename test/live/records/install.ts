/** Installs the software that the services need, once for each state of their folder. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDirectory } from '../../../src/base/cache.ts';
import { runCommand } from '../../../src/base/run-command.ts';
import { ensurePrograms } from '../../../src/drivers/docker/engine/install.ts';
import { hashDefinition } from '../../../src/drivers/docker/images/definition.ts';
import { runMaven } from '../../../src/drivers/docker/images/maven.ts';

const source = join(import.meta.dirname, 'services');
const springExample = join(import.meta.dirname, '../../../docs/examples/spring');
const archives = {
  registry: 'io.apicurio:apicurio-registry-app:2.3.1.Final:tar.gz:all',
};
/** Quix Streams needs a confluent-kafka that has no build for Python 3.15. */
const python = `python${readFileSync(join(import.meta.dirname, '../../../.python-version'), 'utf8').trim()}`;
const needs = [
  { program: 'javac', package: 'default-jdk-headless' },
  { program: 'mvn', package: 'maven' },
  { program: 'pg_createcluster', package: 'postgresql' },
  { program: python, package: `${python}-venv` },
];

const hash = hashDefinition(source, ...Object.values(archives));
export const servicesFolder = join(cacheDirectory(), `test-services-${hash}`);

export async function installServices(): Promise<void> {
  await ensurePrograms(needs, 'to run the services of these tests', console.log);
  const cwd = servicesFolder;
  if (existsSync(join(cwd, 'installed'))) return;
  rmSync(cwd, { recursive: true, force: true });
  cpSync(source, cwd, { recursive: true });

  await runCommand(python, ['-m', 'venv', '.venv'], { cwd });
  await runCommand('.venv/bin/pip', ['install', '--only-binary=:all:', '-r', 'requirements.txt'], { cwd });
  await runCommand('.venv/bin/python', ['-m', 'grpc_tools.protoc', '-I.', '--python_out=.', 'shop.proto'], {
    cwd,
  });

  for (const name of ['pom.xml', 'spring', 'src/main/resources'])
    cpSync(join(springExample, name), join(cwd, name), { recursive: true });
  cpSync(join(source, 'Billing.java'), join(cwd, 'src/main/java/example/Billing.java'));
  await runMaven(['package'], cwd);
  for (const [name, artifact] of Object.entries(archives))
    await runMaven(['dependency:unpack', `-Dartifact=${artifact}`, `-DoutputDirectory=target/${name}`], cwd);
  writeFileSync(join(cwd, 'installed'), '');
}
