/** Finds a Java for what Maven has built: that of this machine, or else the official image. */
import { cpSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { runCommand } from '../../base/run-command.ts';
import type { Say } from '../../base/say.ts';
import type { ProgramContainers } from '../../model/cluster/built-program.ts';
import { buildImage, buildOnce } from '../docker/images/build.ts';
import { definitionLabel } from '../docker/images/definition.ts';
import { type JavaMajor, newestJava, officialJavaImage } from '../docker/images/java-image.ts';
import { pullOrInstall } from '../docker/images/tool-image.ts';
import { openProgramContainers } from '../docker/program-containers.ts';

const formatClassPath = (target: string): string => `${target}/classes:${target}/dependency/*`;

/**
 * @param project a folder whose name changes with its content
 * @param java not a newer one: from Java 24 on, a Kafka before 3.9.1 cannot log in with SASL
 * @throws EnvironmentError if Java can be neither pulled nor installed
 */
export async function findJava(
  project: string,
  java: JavaMajor,
  say: Say,
): Promise<{ classPath: string; containers?: ProgramContainers }> {
  const target = join(project, 'target');
  const runtime = { program: 'java', package: `openjdk-${java}-jre-headless` };
  const isHere = Math.min(await readJavaVersion(), newestJava) === java;
  const base = isHere ? undefined : await pullOrInstall(officialJavaImage(java), [runtime], say);
  if (base === undefined) return { classPath: formatClassPath(target) };

  const { docker } = base;
  const [reference, hash] = [`kafka-chaos/java-program:${basename(project)}`, base.reference];
  await buildOnce(docker, { reference, hash }, async (context) => {
    say(`building ${reference}, because this machine has no Java ${java} (first time only)`);
    cpSync(target, join(context, 'program'), { recursive: true });
    writeFileSync(join(context, 'Dockerfile'), `FROM ${base.reference}\nCOPY program /program\n`);
    await buildImage(docker, { reference, context, labels: { [definitionLabel]: hash } });
  });
  return { classPath: formatClassPath('/program'), containers: openProgramContainers({ docker, reference }) };
}

/** macOS has a program `java` even without Java. Like Java 8, it fails with this option. */
async function readJavaVersion(): Promise<number> {
  const about = await runCommand('java', ['--version'], { atMostMs: 60_000 }).catch(() => '');
  return Number(/^\w+ (\d+)/m.exec(about)?.[1]);
}
