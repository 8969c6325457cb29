/** A dedicated MirrorMaker 2. It belongs to the standby region. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { StartError } from '../../../base/errors.ts';
import { formatCommand } from '../../../base/format-command.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { Say } from '../../../base/say.ts';
import { listMaskedSettings } from '../../../base/secrets/mask-settings.ts';
import { writeWholeFile } from '../../../base/write-files.ts';
import { chooseJava } from '../../../drivers/docker/images/java-image.ts';
import { dependencyPlugin, findMaven } from '../../../drivers/docker/images/maven.ts';
import { findJava } from '../../../drivers/java/find-java.ts';
import { buildInCache, jvmOptions } from '../../../drivers/java/java-program.ts';
import { formatProperties } from '../../../kafka/access/client-files.ts';
import { findCause } from '../../../kafka/workloads/start-failure.ts';
import { superviseIn } from '../../../kafka/workloads/supervise.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { BuiltProgram, ControlledProcess } from '../../../model/cluster/built-program.ts';
import type { Region } from '../model.ts';
import type { MirrorOptions } from './options.ts';
import { describeAccess, type Properties } from './properties.ts';

interface Launch {
  options: MirrorOptions;
  /** Starts its main class. */
  program: BuiltProgram;
  /** Without addresses and logins. */
  properties: Properties;
  access: Record<Region, Access>;
  logFolder: string;
  /** Is called if it exits by itself after `waitForStart`. It is then started again. */
  onExit(reason: string): void;
}

export interface MirrorMaker extends AsyncDisposable {
  process: ControlledProcess;
  /**
   * Waits until `findCopy` has a result.
   * @throws StartError if MirrorMaker exits, or does not copy the topic
   */
  waitForStart<T>(findCopy: () => Promise<T | undefined>, signal: AbortSignal): Promise<T>;
}

/** On two busy CPUs, versions before 3.6 need a minute to search for plugins. */
const startsWithinMs = 150_000;
const foundNoTopic = /Started MirrorSourceConnector with 0 topic-partitions/;
export const noTopic = 'does not copy the topic, because its filters match no topic';
const gaveUp =
  /Task threw an uncaught and unrecoverable exception|Failed to start task|Error while starting connector|Failed to configure \w+ connector|Connector configuration is invalid/;

export async function startMirrorMaker(launch: Launch): Promise<MirrorMaker> {
  const { options, program, properties, access, logFolder, onExit } = launch;
  const { version, source, target } = options;
  const logFile = join(logFolder, 'mirror-maker.log');
  const addresses = { ...describeAccess(source, access.primary), ...describeAccess(target, access.standby) };
  const complete = { ...properties, ...addresses };
  mkdirSync(logFolder, { recursive: true });
  writeWholeFile(join(logFolder, 'mirror-maker.properties'), `${listMaskedSettings(complete).join('\n')}\n`);

  let hasStarted = false;
  let problem: string | undefined;
  const supervised = await superviseIn(program.containers, {
    // A pipe leaves no file with passwords behind. With --clusters, it writes only to its own region.
    command: `printenv MM2_PROPERTIES | ${formatCommand([...program.command, '/dev/stdin', '--clusters', target])}`,
    environment: { MM2_PROPERTIES: formatProperties(complete) },
    logFile,
    onLine(line) {
      if (foundNoTopic.test(line)) problem ??= noTopic;
      if (gaveUp.test(line)) problem ??= 'does not copy the topic, because a connector or task failed';
    },
    onExit(reason) {
      if (hasStarted) onExit(reason);
      else problem ??= `did not start (${reason})`;
      return hasStarted;
    },
  });
  const explain = (what: string) => {
    const errors = supervised.lastOutput().filter((line) => !/^\S+ (INFO|WARN) /.test(line));
    const cause = what === noTopic ? undefined : findCause(errors);
    return `MirrorMaker ${version} ${what}${cause === undefined ? '' : `: ${cause}`}; its log is ${logFile}`;
  };
  return {
    process: supervised,
    async waitForStart(findCopy, signal) {
      const check = async () => {
        // The cause follows the line that announces it.
        const known = problem;
        const copy = await findCopy();
        if (known !== undefined) throw new StartError(explain(known));
        return copy;
      };
      const copy = await waitUntil(check, { atMostMs: startsWithinMs, pollMs: 500, signal });
      if (copy === false)
        throw new StartError(explain(`did not copy the topic within ${startsWithinMs / 1_000} s`));
      hasStarted = true;
      return copy;
    },
    async [Symbol.asyncDispose]() {
      // A controlled shutdown waits a minute for a cluster that is down.
      await supervised.end('SIGKILL');
      await supervised.close();
    },
  };
}

/** Like the logs of Kafka's nodes. Each client would print its whole configuration. */
const mirrorLogging = [
  'showDateTime=true',
  "dateTimeFormat='['yyyy-MM-dd'T'HH:mm:ss,SSS']'",
  'showThreadName=false',
  'showShortLogName=true',
  'log.org.apache.kafka.clients=warn',
  'log.org.apache.kafka.common=warn',
  'log.org.reflections=error',
].map((setting) => `-Dorg.slf4j.simpleLogger.${setting}`);

/**
 * @returns the command that starts MirrorMaker 2, without its arguments
 * @throws EnvironmentError if Java or Maven cannot be had, or the version cannot be downloaded
 */
export async function findMirrorMaker(version: string, say: Say): Promise<BuiltProgram> {
  const built = await buildInCache('mirror-maker', [version], async (folder) => {
    const maven = await findMaven(say);
    say(`downloading MirrorMaker ${version} (first time only)`);
    const args = [`-Dkafka.version=${version}`, `${dependencyPlugin}:copy-dependencies`];
    await maven(args, folder).catch(({ message }: Error) => {
      throw new StartError(
        `could not download MirrorMaker ${version}: ${message}; if that version does not exist, choose another version with --mirror-version`,
      );
    });
  });
  const options = [...jvmOptions, ...mirrorLogging, '-Duser.timezone=UTC'];
  const { classPath, containers } = await findJava(built, chooseJava(version), say);
  return {
    command: ['java', ...options, '-cp', classPath, 'org.apache.kafka.connect.mirror.MirrorMaker'],
    containers,
  };
}
