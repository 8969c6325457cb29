/** Stand-ins for the official images of Java and Maven, and for a company's Maven repository. */
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import { buildImage } from '../../../../src/drivers/docker/images/build.ts';
import { definitionFolder } from '../../../../src/drivers/docker/images/definition.ts';
import { importPackages } from '../../../../src/drivers/docker/images/import-packages.ts';
import { officialJavaImage } from '../../../../src/drivers/docker/images/java-image.ts';
import { mavenImage, runMaven } from '../../../../src/drivers/docker/images/maven.ts';
import { install, type StandIn, stateFolder } from '../stand-ins/engines.ts';
import { serveFolder } from './go.ts';

const version = /:([\d.]+)/.exec(mavenImage)![1];
const context = join(stateFolder, 'maven');
const distribution = `apache-maven-${version}`;
const repository = join(stateFolder, 'maven-repository');

async function unpackMaven(): Promise<void> {
  if (existsSync(join(context, distribution))) return;
  await install({ mvn: 'maven', javac: 'default-jdk-headless' });
  mkdirSync(context, { recursive: true });
  const artifact = `-Dartifact=org.apache.maven:apache-maven:${version}:tar.gz:bin`;
  await runMaven(['dependency:copy', artifact, `-DoutputDirectory=${context}`], context);
  await runCommand('tar', ['--extract', '--file', `${distribution}-bin.tar.gz`], { cwd: context });
}

/** They have Debian's Java, and the same release of Maven as the official image. */
export async function importJavaImages({ docker }: StandIn): Promise<void> {
  const { Arch } = await docker.version();
  const getHome = (java: number) => `/usr/lib/jvm/java-${java}-openjdk-${Arch}`;
  const releases = [
    [17, 'jre', 'bookworm'],
    [25, 'jdk', 'trixie'],
  ] as const;
  for (const [java, kind, debianRelease] of releases) {
    const definition = { reference: officialJavaImage(java), hash: 'stand-in' };
    const packages = [`openjdk-${java}-${kind}-headless`, 'base-files', 'coreutils', 'dash', 'grep', 'sed'];
    const path = `${getHome(java)}/bin:/usr/bin:/bin`;
    await importPackages(docker, { definition, packages, path, debianRelease }, console.log);
  }
  await unpackMaven();
  const steps = [
    `FROM ${officialJavaImage(25)}`,
    `COPY ${distribution} /maven`,
    `ENV JAVA_HOME=${getHome(25)} PATH=/maven/bin:$PATH`,
  ];
  writeFileSync(join(context, 'Dockerfile'), steps.join('\n'));
  await buildImage(docker, { reference: mavenImage, context, labels: {} });
}

/**
 * Serves what these builds download.
 * @param builds the arguments of Maven, by folder of compose/
 * @returns a settings.xml with the repository as its mirror
 */
export async function startMavenRepository(
  engine: StandIn,
  builds: readonly (readonly [Parameters<typeof definitionFolder>[0], string])[],
): Promise<string> {
  await unpackMaven();
  for (const [name, args] of builds) {
    const cwd = join(stateFolder, 'maven-builds', name);
    cpSync(definitionFolder(name), cwd, { recursive: true });
    const options = ['--batch-mode', '--quiet', `-Dmaven.repo.local=${repository}`];
    await runCommand(join(context, distribution, 'bin/mvn'), [...options, ...args.split(' ')], { cwd });
  }
  const url = await serveFolder(engine, repository, 8081);
  return `<settings><mirrors><mirror><id>company</id><mirrorOf>*</mirrorOf><url>${url}</url></mirror></mirrors></settings>`;
}
