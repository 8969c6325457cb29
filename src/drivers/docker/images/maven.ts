import { existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unescape as decode } from 'node:querystring';
import { cached } from '../../../base/cache.ts';
import { EnvironmentError } from '../../../base/errors.ts';
import { findProgram, lastLines, runCommand } from '../../../base/run-command.ts';
import type { Say } from '../../../base/say.ts';
import { escapeXml } from '../../../base/text/markup.ts';
import { runOnce } from '../run-once.ts';
import type { ContainerFile } from '../tar.ts';
import { readArchive } from '../tar.ts';
import { filesIn } from './definition.ts';
import { chooseNetwork, readProxies } from './docker-config.ts';
import { pullOrInstall, type ToolImage } from './tool-image.ts';

export const mavenImage = 'maven:3.10.3-eclipse-temurin-25';

/** With only the prefix "dependency", Maven 3.10 takes whichever version is the newest on that day. */
export const dependencyPlugin = 'org.apache.maven.plugins:maven-dependency-plugin:3.11.0';

const quiet = ['--batch-mode', '--no-transfer-progress', '-Dstyle.color=never'];
const maven = { program: 'mvn', package: 'maven' };
const compiler = { program: 'javac', package: 'openjdk-25-jdk-headless' };

/** Maven reports the goal, the first artifact and its problem, and then further artifacts and advice. */
function complaint(output: string): string {
  const errors = output.split('-> [Help')[0]!.matchAll(/^\[ERROR\][ \t]+(?!BUILD FAILURE)(\S.*)$/gm);
  return Array.from(errors.take(3), ([, line]) => line).join('; ') || lastLines(output);
}

/**
 * Builds the project in `folder`. Only results below its folder `target` are kept.
 * @throws EnvironmentError with Maven's own reason
 */
export type Maven = (args: readonly string[], folder: string) => Promise<void>;

export const runMaven: Maven = async (args, folder) => {
  // Maven ends before the JVM's optimizing compiler pays off.
  const env = { ...process.env, MAVEN_OPTS: `-XX:TieredStopAtLevel=1 ${process.env.MAVEN_OPTS ?? ''}` };
  await runCommand('mvn', [...quiet, ...args], { cwd: folder, env, complaint });
};

/**
 * Prefers the Maven of this machine, which has its downloads and trusts the company's certificates.
 * @param compilesFor the version of Java, if there are sources
 * @throws EnvironmentError if Maven can be neither pulled nor installed
 */
export async function findMaven(say: Say, compilesFor?: number): Promise<Maven> {
  const needs = compilesFor === undefined ? [maven] : [maven, compiler];
  const about = await runCommand('mvn', ['--version'], { atMostMs: 60_000 }).catch(() => '');
  const java = Number(/Java version: (\d+)/.exec(about)?.[1]);
  if (java >= (compilesFor ?? 1) && needs.every(({ program }) => findProgram(program))) return runMaven;
  const image = await pullOrInstall(mavenImage, needs, say);
  return image === undefined ? runMaven : (args, folder) => runInImage(image, args, folder);
}

/**
 * Downloads one jar, unless the cache has it.
 * @throws EnvironmentError with Maven's reason
 */
export function findJar(
  {
    group,
    artifact,
    version,
    classifier,
  }: Record<'group' | 'artifact' | 'version', string> & { classifier?: string },
  say: Say,
): Promise<Buffer> {
  const name = `${artifact}-${version}${classifier ? `-${classifier}` : ''}.jar`;
  const coordinates = `${group}:${artifact}:${version}:jar${classifier ? `:${classifier}` : ''}`;
  return cached(name, async () => {
    const maven = await findMaven(say);
    using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-jar-'));
    try {
      await maven(
        [`${dependencyPlugin}:copy`, `-Dartifact=${coordinates}`, '-DoutputDirectory=target'],
        folder.path,
      );
      return readFileSync(join(folder.path, 'target', name));
    } catch (error) {
      throw new EnvironmentError(`could not download ${name}: ${(error as Error).message}`);
    }
  });
}

/** Copies the files in and out, because the engine may run on another machine. */
async function runInImage(
  { docker, reference }: ToolImage,
  args: readonly string[],
  folder: string,
): Promise<void> {
  const project = '/tmp/project';
  const { options, files, ...access } = readMavenSettings();
  const sources = filesIn(folder)
    .filter((file) => !file.startsWith('target/'))
    .map((file) => ({ name: `${project}/${file}`, content: readFileSync(join(folder, file)) }));
  const program = {
    ...access,
    image: reference,
    command: ['sh', '-c', `cd ${project} && mvn "$@"`, 'sh', ...quiet, ...options, ...args],
    files: [...files, { name: `${project}/`, content: '' }, ...sources],
  };
  await runOnce(docker, program, async ({ status, lines, container }) => {
    if (status !== 0) {
      const output = lines.join('\n');
      throw new EnvironmentError(`Maven failed in ${reference}: ${complaint(output)}${advise(output)}`);
    }
    const results = await readArchive(await container.getArchive({ path: `${project}/target` }));
    for (const { header, content } of results.filter(({ header }) => header.type === 'file')) {
      mkdirSync(dirname(join(folder, header.name)), { recursive: true });
      writeFileSync(join(folder, header.name), content);
    }
  });
}

function advise(output: string): string {
  if (output.includes('PKIX path'))
    return ' (the image does not trust the certificate of the repository or the proxy; install Maven on this machine)';
  return /could not transfer/i.test(output)
    ? ' (the container cannot download from the repository; set HTTPS_PROXY, or name a mirror in ~/.m2/settings.xml)'
    : '';
}

/** Not /root, because a company's own image may have another user. */
const home = '/tmp/maven';

interface MavenSettings {
  options: string[];
  files: ContainerFile[];
  env: Record<string, string>;
  network: string;
}

/** Gives Maven in a container the mirrors, logins and proxies of this machine. */
export function readMavenSettings(): MavenSettings {
  const own = ['settings.xml', 'settings-security.xml']
    .filter((name) => existsSync(join(homedir(), '.m2', name)))
    .map((name) => ({ name: `${home}/${name}`, content: readFileSync(join(homedir(), '.m2', name)) }));
  const { HTTPS_PROXY, NO_PROXY = '' } = readProxies().variables;
  // Maven ignores these variables, and somebody who has no Maven has no settings for it either.
  const files =
    own.length === 0 && HTTPS_PROXY
      ? [{ name: `${home}/settings.xml`, content: formatProxy(HTTPS_PROXY, NO_PROXY) }]
      : own;
  const text = files.map(({ content }) => content).join();
  // In CI, passwords usually come from the environment.
  const variables = Array.from(text.matchAll(/\$\{env\.(\w+)\}/g), ([, name]) => name!);
  const env = Object.fromEntries(variables.map((name) => [name, process.env[name] ?? '']));
  return {
    options: [
      `-Dmaven.repo.local=${home}/repository`,
      `-Dsettings.security=${home}/settings-security.xml`,
      ...files.flatMap(({ name }) => (name.endsWith('/settings.xml') ? ['--settings', name] : [])),
    ],
    files: [{ name: `${home}/`, content: '' }, ...files],
    env,
    network: chooseNetwork([...(text.match(/<(url|host)>[^<]*/g) ?? []), ...Object.values(env)]),
  };
}

function formatProxy(address: string, exceptions: string): string {
  const url = URL.parse(address.includes('://') ? address : `http://${address}`);
  if (url === null)
    throw new EnvironmentError('HTTPS_PROXY is not a URL such as http://proxy.example.com:3128');
  const fields = {
    host: url.hostname,
    port: url.port || (url.protocol === 'https:' ? '443' : '80'),
    username: decode(url.username),
    password: decode(url.password),
    nonProxyHosts: (exceptions.match(/[^\s,]+/g) ?? []).map((host) => `*${host}`).join('|'),
  };
  const elements = Object.entries(fields).map(
    ([name, value]) => value && `<${name}>${escapeXml(value)}</${name}>`,
  );
  return `<settings><proxies><proxy>${elements.join('')}</proxy></proxies></settings>`;
}
