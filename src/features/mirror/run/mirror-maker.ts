/** A dedicated MirrorMaker 2. It belongs to the standby region. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { StartError } from '../../../base/errors.ts';
import { formatCommand } from '../../../base/format-command.ts';
import { waitUntil } from '../../../base/promises.ts';
import { listMaskedSettings } from '../../../base/secrets/mask-settings.ts';
import { writeWholeFile } from '../../../base/write-files.ts';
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
const noTopic = 'does not copy the topic, because its filters match no topic';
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
