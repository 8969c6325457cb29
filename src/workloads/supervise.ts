/** Runs a command of the user, and like a supervisor starts it again when it has ended. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { runAfterThisProcess } from '../base/after-process.ts';
import { endGroup, signalGroup } from '../base/process-group.ts';
import type { AppInstance } from '../cluster/pipeline-control.ts';
import { openLogFile } from './log-file.ts';

export interface SuperviseOptions {
  /** A command line for the shell. */
  command: string;
  /** Besides that of this process. */
  environment: Readonly<Record<string, string>>;
  /** Gets the output of the program. */
  logFile?: string | undefined;
  /** Gets each line of its output. */
  onLine?: ((line: string) => void) | undefined;
  /** Is called when the program has ended by itself. @returns whether to start it again */
  onExit(reason: string): boolean;
}

export interface Supervised extends AppInstance {
  lastOutput(): readonly string[];
  /** Ends it for good. */
  close(): Promise<void>;
}

const restartAfterMs = 1_000;

export function supervise({ command, environment, logFile, onLine, onExit }: SuperviseOptions): Supervised {
  const log = openLogFile(logFile);
  let child: ChildProcess | undefined;
  /** Also of shells that have ended, and left programs behind. Each is killed if this process is. */
  const groups = new Map<ChildProcess, Disposable>();
  const forget = (group: ChildProcess) => {
    groups.get(group)?.[Symbol.dispose]();
    groups.delete(group);
  };
  let restart: NodeJS.Timeout | undefined;
  let isClosed = false;
  const start = () => {
    if (child !== undefined || isClosed) return;
    // Its own process group, so that everything ends that the shell has started.
    const env = { ...process.env, ...environment };
    const started = spawn(command, { shell: true, detached: true, env, stdio: ['ignore', 'pipe', 'pipe'] });
    child = started;
    for (const output of [started.stdout!, started.stderr!]) {
      createInterface({ input: output }).on('line', (line) => {
        log.write(line);
        onLine?.(line);
      });
    }
    groups.set(started, runAfterThisProcess('kill', '-9', `-${started.pid}`));
    started.once('exit', (status, ending) => {
      if (!signalGroup(started, 0)) forget(started);
      if (child !== started) return;
      child = undefined;
      if (onExit(ending ?? `exit code ${status}`)) restart = setTimeout(start, restartAfterMs).unref();
    });
  };
  const end = async (signal: 'SIGTERM' | 'SIGKILL', graceMs?: number) => {
    clearTimeout(restart);
    const running = child;
    child = undefined;
    const exited = running && once(running, 'exit');
    await Promise.all(
      [...groups.keys()].map((group) => endGroup(group, signal, graceMs).then(() => forget(group))),
    );
    await exited;
    return running !== undefined;
  };
  start();
  return {
    pid: () => child?.pid,
    start,
    end,
    signal: (name) => child !== undefined && signalGroup(child, name),
    lastOutput: log.last,
    async close() {
      isClosed = true;
      await end('SIGTERM');
      log.close();
    },
  };
}
