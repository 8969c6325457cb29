/**
 * services/ has one ordinary service for each library. It reads `orders` in the group `billing`, and writes
 * `invoices` at least once, with the library's default timeouts and retries. PRODUCER_SETTINGS and
 * CONSUMER_SETTINGS change them, as "name=value;name=value" with the library's own names.
 */
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDirectory } from '../../../src/base/cache.ts';
import { formatCommand } from '../../../src/base/format-command.ts';
import { withLock } from '../../../src/base/lock.ts';
import { runCommand } from '../../../src/base/run-command.ts';
import { ensurePrograms } from '../../../src/drivers/docker/engine/install.ts';
import { runMaven } from '../../../src/drivers/docker/images/maven.ts';
import type { ServiceLibrary } from '../../../src/model/cluster/libraries/index.ts';

interface Language {
  extension: string;
  needs: { program: string; package: string }[];
  /** The folder has the source files `billing` and `settings`. */
  build(cwd: string, name: string, version: string): Promise<void>;
  getCommand(folder: string): string[];
}

const java: Language = {
  extension: 'java',
  needs: [
    { program: 'javac', package: 'default-jdk-headless' },
    { program: 'mvn', package: 'maven' },
  ],
  async build(cwd, name, version) {
    // Spring Boot brings its own logger.
    const logger = name.includes('spring') ? [] : ['org.slf4j:slf4j-simple:1.7.36'];
    writeFileSync(join(cwd, 'pom.xml'), formatPom([`${name}:${version}`, ...logger]));
    await runMaven(['dependency:copy-dependencies', '-DoutputDirectory=lib'], cwd);
    await runCommand('javac', ['-cp', 'lib/*', '-d', 'classes', 'billing.java', 'settings.java'], { cwd });
  },
  getCommand: (folder) => [
    // The optimizing compiler would take processor time from the brokers.
    ...['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xms64m', '-Xmx256m'],
    ...['-cp', `${folder}/classes:${folder}/lib/*`, 'billing.Billing'],
  ],
};

const python: Language = {
  extension: 'py',
  needs: [{ program: 'python3', package: 'python3-venv' }],
  async build(cwd, name, version) {
    await runCommand('python3', ['-m', 'venv', '.venv'], { cwd });
    await runCommand('.venv/bin/pip', ['install', `${name}==${version}`], { cwd });
  },
  getCommand: (folder) => [join(folder, '.venv/bin/python'), '-E', join(folder, 'billing.py')],
};

const node: Language = {
  extension: 'mjs',
  needs: [],
  async build(cwd, name, version) {
    writeFileSync(join(cwd, 'package.json'), JSON.stringify({ dependencies: { [name]: version } }));
    await runCommand('npm', ['install', '--ignore-scripts', '--no-audit'], { cwd });
  },
  // vitest sets NODE_ENV=test, with which kafkajs has other retries.
  getCommand: (folder) => ['env', 'NODE_ENV=production', process.execPath, join(folder, 'billing.mjs')],
};

const go: Language = {
  extension: 'go',
  needs: [{ program: 'go', package: 'golang-go' }],
  async build(cwd, name, version) {
    writeFileSync(join(cwd, 'go.mod'), `module billing\n\ngo 1.26.0\n\nrequire ${name} v${version}\n`);
    const env = { ...process.env, CGO_ENABLED: '0' };
    await runCommand('go', ['build', '-mod=mod', '-buildvcs=false'], { cwd, env });
  },
  getCommand: (folder) => [join(folder, 'billing')],
};

const packages: Record<ServiceLibrary, [language: Language, name: string, currentVersion: string]> = {
  java: [java, 'org.apache.kafka:kafka-clients', '4.4.0'],
  spring: [java, 'org.springframework.boot:spring-boot-starter-kafka', '4.2.1'],
  librdkafka: [python, 'confluent-kafka', '2.16.2'],
  kafkajs: [node, 'kafkajs', '2.2.4'],
  platformatic: [node, '@platformatic/kafka', '2.15.0'],
  'kafka-python': [python, 'kafka-python', '3.0.13'],
  aiokafka: [python, 'aiokafka', '0.15.0'],
  sarama: [go, 'github.com/IBM/sarama', '1.62.0'],
  'franz-go': [go, 'github.com/twmb/franz-go', '1.22.5'],
  'kafka-go': [go, 'github.com/segmentio/kafka-go', '0.4.51'],
};

/**
 * Builds a service, once for each version and each state of its source.
 * @param program another file of services/, without its extension
 * @returns the shell command that starts it, from any folder
 */
export async function installService(
  library: ServiceLibrary,
  version: string = packages[library][2],
  program: string = library,
): Promise<string> {
  const [{ extension, needs, build, getCommand }, name] = packages[library];
  const readSource = (file: string): string =>
    readFileSync(join(import.meta.dirname, 'services', `${file}.${extension}`), 'utf8');
  const sources = { billing: readSource(program), settings: readSource('settings') };
  const id = `${program}-${version}-${hash('sha256', JSON.stringify(sources)).slice(0, 8)}`;
  const folder = join(cacheDirectory(), 'test-libraries', id);

  await ensurePrograms(needs, `to run the service for ${library}`, console.log);
  await withLock(id, async () => {
    if (existsSync(join(folder, 'installed'))) return;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    for (const [file, text] of Object.entries(sources))
      writeFileSync(join(folder, `${file}.${extension}`), text);
    await build(folder, name, version);
    writeFileSync(join(folder, 'installed'), '');
  });
  return formatCommand(getCommand(folder));
}

/** @param artifacts each as group:name:version */
function formatPom(artifacts: readonly string[]): string {
  const identify = (artifact: string): string =>
    artifact.replace(
      /(.+):(.+):(.+)/,
      '<groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>',
    );
  const dependencies = artifacts.map((each) => `<dependency>${identify(each)}</dependency>`);
  return `<project>
    <modelVersion>4.0.0</modelVersion>${identify('example:billing:1')}
    <dependencies>${dependencies.join('')}</dependencies>
  </project>`;
}
