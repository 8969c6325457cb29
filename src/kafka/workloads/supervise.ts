/** Runs a command of the user, and like a supervisor starts it again when it has ended. */

import { createInterface } from 'node:readline';
import { type LaunchCommand, type Launched, launch } from '../../base/launch.ts';
import type {
  ControlledProcess,
  InstanceRequest,
  ProgramContainers,
} from '../../model/cluster/built-program.ts';
import { type LogPath, openLogFile } from './log-file.ts';

export interface SuperviseOptions extends InstanceRequest {
  /** Gets the output of the program. */
  logFile?: LogPath;
  launchCommand?: LaunchCommand | undefined;
}

export interface Supervised extends ControlledProcess {
  /** The ids of the process groups that get its signals. */
  listGroups(): number[];
  lastOutput(): readonly string[];
  /** Ends it for good. */
  close(): Promise<void>;
}

const restartAfterMs = 1_000;

export function supervise(options: SuperviseOptions): Supervised {
  const { command, environment, logFile, onLine, onExit, launchCommand = launch } = options;
  const log = openLogFile(logFile);
  let current: Launched | undefined;
  /** Also of shells that have ended, and left programs behind. */
  let groups: Launched[] = [];
  let restart: NodeJS.Timeout | undefined;
  let isClosed = false;
  const start = () => {
    if (current !== undefined || isClosed) return;
    const env = { ...process.env, ...environment };
    const started = launchCommand(command, { group: 'dependent', env, stdio: ['ignore', 'pipe', 'pipe'] });
    current = started;
    groups = [...groups.filter((group) => group.signal(0)), started];
    for (const output of [started.child.stdout!, started.child.stderr!]) {
      createInterface({ input: output }).on('line', (line) => {
        log.write(line);
        onLine?.(line);
      });
    }
    void started.exited.then(({ status, signal, error }) => {
      if (current !== started) return;
      current = undefined;
      if (onExit(error?.message ?? signal ?? `exit code ${status}`))
        restart = setTimeout(start, restartAfterMs).unref();
    });
  };
  const end = async (signal: 'SIGTERM' | 'SIGKILL', graceMs?: number) => {
    clearTimeout(restart);
    const wasRunning = current !== undefined;
    current = undefined;
    await Promise.all(groups.map((group) => group.end(signal, graceMs)));
    return wasRunning;
  };
  start();
  return {
    pid: () => current?.child.pid,
    start,
    end,
    signal: (name) => current !== undefined && groups.filter((group) => group.signal(name)).length > 0,
    listGroups: () => groups.flatMap(({ child }) => child.pid ?? []),
    lastOutput: log.last,
    async close() {
      isClosed = true;
      await end('SIGTERM');
      log.close();
    },
  };
}

/** Like `supervise`, but in a container if the program needs one. */
export async function superviseIn(
  containers: ProgramContainers | undefined,
  options: SuperviseOptions,
): Promise<Supervised> {
  if (containers === undefined) return supervise(options);
  const log = openLogFile(options.logFile);
  const instance = await containers.startInstance({
    ...options,
    onLine(line) {
      log.write(line);
      options.onLine?.(line);
    },
  });
  return {
    ...instance,
    listGroups: () => [],
    lastOutput: log.last,
    async close() {
      await instance[Symbol.asyncDispose]();
      log.close();
    },
  };
}
