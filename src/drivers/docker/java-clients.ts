/** Runs Kafka's own verifiable clients in containers. They print a line of JSON for each event. */
import type Docker from 'dockerode';
import { EnvironmentError } from '../../base/errors.ts';
import { formatProperties, javaSecurity } from '../../kafka/access/client-files.ts';
import type { JavaClients, JavaProgram } from '../../model/cluster/abilities/java.ts';
import { configurationDirectory } from './configuration.ts';
import { startContainer } from './container.ts';
import { ignoreStatus } from './engine/docker-error.ts';
import type { KafkaImage } from './images/kafka-image.ts';
import { followLog, loggingFor } from './logs.ts';
import type { ContainerFile } from './tar.ts';

export const propertiesFile = 'client.properties';
const started = '"startup_complete"';
/** They share the machine with the cluster: little memory, and little work for the compiler. */
const jvmOptions = ['-Xmx256m', '-XX:TieredStopAtLevel=1'];

interface Target {
  id: string;
  /** By version. */
  images: ReadonlyMap<string, KafkaImage>;
}

/**
 * The clients connect to the ports on 127.0.0.1 like all others. A label removes them together with the
 * cluster.
 */
export function javaClients(docker: Docker, target: Target): JavaClients {
  return {
    propertiesPath: `${configurationDirectory}/${propertiesFile}`,
    start: (program) => startJavaClient(docker, target, program),
  };
}

async function startJavaClient(
  docker: Docker,
  { id, images }: Target,
  program: JavaProgram,
): ReturnType<JavaClients['start']> {
  const image = images.get(program.kafkaVersion);
  if (image === undefined) throw new EnvironmentError(`there is no image for Kafka ${program.kafkaVersion}`);
  const { args, files } = describeJavaClient(program, configurationDirectory);
  const create = {
    Image: image.reference,
    Entrypoint: ['java'],
    Cmd: [...image.javaArguments, ...args],
    HostConfig: { NetworkMode: 'host' },
  };
  const container = await startContainer(docker, id, program.name, create, files);
  const { end } = await followUntilReady(program, followLog(container));
  return {
    async stop(graceMs: number) {
      // Even with a timeout of 0, `stop` sends SIGTERM first.
      if (graceMs === 0) await container.kill().catch(ignoreStatus(409));
      else await container.stop({ t: Math.ceil(graceMs / 1_000) }).catch(ignoreStatus(304));
      await end;
      await container.remove({ force: true, v: true });
    },
  };
}

/** The arguments of `java` without the class path, and the files that the client expects in `folder`. */
export function describeJavaClient(
  { kafkaVersion, mainClass, access, args, settings }: JavaProgram,
  folder: string,
): { args: string[]; files: ContainerFile[] } {
  const logging = loggingFor(kafkaVersion, folder);
  const servers = ['--bootstrap-server', access.bootstrapServers.join(',')];
  const properties = formatProperties({ ...javaSecurity(access), ...settings });
  return {
    args: [...jvmOptions, logging.option, mainClass, ...servers, ...args],
    files: [logging.file, { name: `${folder}/${propertiesFile}`, content: properties }],
  };
}

/**
 * Passes the output of a client to its `onLine`, and returns when the client says that it is ready.
 * @returns `end`, which resolves after the last line
 * @throws EnvironmentError with the last lines if the output ends before that
 */
export async function followUntilReady(
  { mainClass, onLine }: JavaProgram,
  lines: AsyncIterable<string>,
): Promise<{ end: Promise<void> }> {
  const start = Promise.withResolvers<void>();
  const lastLines: string[] = [];
  const follow = async () => {
    for await (const line of lines) {
      lastLines.push(line);
      if (lastLines.length > 3) lastLines.shift();
      onLine(line);
      if (line.includes(started)) start.resolve();
    }
  };
  const end = follow().then(() => {
    start.reject(new EnvironmentError(`${mainClass} exited before it was ready: ${lastLines.join(' ')}`));
  });
  // `stop` reports a later failure. Until then it must not be an unhandled rejection.
  end.catch(() => {});
  await Promise.race([start.promise, end]);
  await start.promise;
  return { end };
}
