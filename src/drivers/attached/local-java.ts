/** Runs Kafka's Java clients as processes of this machine, where there is no Docker, as in a pod. */
import { globSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { UsageError } from '../../base/errors.ts';
import { launch } from '../../base/launch.ts';
import { runCommand } from '../../base/run-command.ts';
import type { Say } from '../../base/say.ts';
import type { JavaClients, JavaProgram } from '../../model/cluster/abilities/java.ts';
import { getRelease } from '../../model/cluster/mode.ts';
import { type DocumentedSettings, parseDocumentedSettings } from '../../model/cluster/settings.ts';
import { documentation } from '../docker/image-facts.ts';
import { describeJavaClient, followUntilReady, propertiesFile } from '../docker/java-clients.ts';

/** Names the folder `libs` of a Kafka installation. The image of compose/kubernetes sets it. */
export const jarsVariable = 'KAFKA_CHAOS_JARS';

export interface LocalJava extends JavaClients {
  /**
   * The results name a client by its version, so no other release may run in its place.
   * @throws UsageError if the jars are of another release
   */
  requireVersion(version: string, say: Say): void;
  readSettings(of: 'producer' | 'consumer'): Promise<DocumentedSettings>;
}

/** @returns undefined if the variable is not set */
export function findLocalJava(folder = process.env[jarsVariable]): LocalJava | undefined {
  if (!folder) return undefined;
  const classPath = ['-cp', resolve(folder, '*')];
  return {
    // Each client has its own working directory.
    propertiesPath: propertiesFile,
    start: (program) => startClient(classPath, program),
    requireVersion(version, say) {
      const own = readVersion(folder);
      // A cluster reports only its release, such as 3.9, and not its patch version.
      if (getRelease(own) !== getRelease(version)) {
        throw new UsageError(
          `a Java client of Kafka ${getRelease(version)} is needed, but ${folder} has the jars of Kafka ${own}; choose another client, or other jars (KAFKA_IMAGE when you build the image, or ${jarsVariable})`,
        );
      }
      say(`the Java clients are those of Kafka ${own}`);
    },
    readSettings: async (of) =>
      parseDocumentedSettings(
        await runCommand('java', [...classPath, documentation[of].command], { atMostMs: 120_000 }),
      ),
  };
}

function readVersion(folder: string): string {
  const [jar, ...others] = globSync('kafka-clients-*[0-9].jar', { cwd: folder });
  if (jar !== undefined && others.length === 0) return jar.slice('kafka-clients-'.length, -'.jar'.length);
  throw new UsageError(
    `${jarsVariable} must name the folder "libs" of Kafka, but ${folder} does not have exactly one kafka-clients jar`,
  );
}

async function startClient(classPath: string[], program: JavaProgram): ReturnType<JavaClients['start']> {
  // The settings can have a password, and a client that is ready has read them.
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-java-'));
  const { args, files } = describeJavaClient(program, folder.path);
  for (const { name, content } of files) writeFileSync(name, content);
  const java = launch(['java', ...classPath, ...args], { cwd: folder.path, group: 'dependent' });
  const output = new PassThrough();
  for (const stream of [java.child.stdout!, java.child.stderr!]) stream.pipe(output, { end: false });
  void java.closed.then(({ error }) => output.end(error?.message));
  const { end } = await followUntilReady(program, createInterface({ input: output }));
  return {
    async stop(graceMs) {
      await java.end(graceMs === 0 ? 'SIGKILL' : 'SIGTERM', graceMs);
      await end;
    },
  };
}
