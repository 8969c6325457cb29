/** Starts and ends child processes. An import rule keeps node:child_process out of all other modules. */
import {
  type ChildProcess,
  fork,
  type SpawnOptions,
  type SpawnSyncReturns,
  spawn,
  spawnSync,
} from 'node:child_process';
import type { Socket } from 'node:net';
import { waitUntil } from './promises.ts';

export interface LaunchOptions
  extends Pick<SpawnOptions, 'cwd' | 'env' | 'stdio' | 'serialization' | 'timeout'> {
  /**
   * Starts a process group: Ctrl-C does not reach it, and `signal` and `end` reach everything in it. A
   * `dependent` group is killed when this process ends, even by kill -9. An `independent` one survives.
   */
  group?: 'dependent' | 'independent';
}

export interface Ending {
  status: number | null;
  signal: NodeJS.Signals | null;
  /** Why the program could not be started. */
  error?: NodeJS.ErrnoException;
}

export interface Launched {
  child: ChildProcess;
  exited: Promise<Ending>;
  /** Also waits for the end of the output, which a process in the background can keep open. */
  closed: Promise<Ending>;
  /** @returns whether a process got the signal */
  signal(name: NodeJS.Signals | 0): boolean;
  /** Sends the signal, kills what is left after `graceMs`, and waits for the exit. */
  end(signal?: NodeJS.Signals, graceMs?: number): Promise<void>;
  /** For a program that exits at the end of its input. It is killed after `graceMs`. */
  endInput(graceMs: number): Promise<void>;
  /** Makes a dependent group independent. */
  release(): void;
}

/** Like `launch`, for a command line of the user. */
export type LaunchCommand = (
  command: string,
  options: LaunchOptions & { stdio: ['ignore' | 'pipe', 'pipe', 'pipe'] },
) => Launched;

const shutdownMs = 5_000;
const blockAtMostMs = 30_000;

/** @param command a program with its arguments, or a command line for the shell */
export function launch(command: string | readonly string[], options: LaunchOptions = {}): Launched {
  const shell = typeof command === 'string';
  const [program, ...args] = shell ? [command] : command;
  return control(
    spawn(program!, args, { ...options, shell, detached: options.group !== undefined }),
    options,
  );
}

/** Runs a module with the Node options of this process, and with a channel for messages. */
export function launchModule(path: string, args: readonly string[], options: LaunchOptions): Launched {
  return control(fork(path, args, { ...options, detached: options.group !== undefined }), options);
}

/** Blocks this process and its signal handlers, so it is only for quick programs such as `ps`. */
export function runSync([program, ...args]: string[], env = process.env): SpawnSyncReturns<string | null> {
  return spawnSync(program!, args, { encoding: 'utf8', env, timeout: blockAtMostMs, killSignal: 'SIGKILL' });
}

/** Blocks without a time limit, and shows all output on stderr. Use it only before anything has started. */
export function runSyncAndShow([program, ...args]: string[]): void {
  spawnSync(program!, args, { stdio: ['ignore', 2, 2] });
}

/**
 * Runs a command when this process has ended, unless it is disposed before. The system closes the input of
 * the shell then, even after Ctrl-C or a kill -9.
 */
export function runAfterThisProcess(...command: string[]): Disposable {
  const { child } = launch(['sh', '-c', 'read _; "$@"', 'sh', ...command], {
    group: 'independent',
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  child.unref();
  (child.stdin as Socket).unref();
  return { [Symbol.dispose]: () => void child.kill('SIGKILL') };
}

/** The rest of a sentence that begins with the program. */
export function describeEnding({ status, signal, error }: Ending): string {
  if (error !== undefined) return `could not start (${error.message})`;
  return signal === null ? `exited with status ${status}` : `was killed by ${signal}`;
}

/** @returns whether the process, or the group with a negative id, got the signal */
export function sendSignal(pid: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}

function control(child: ChildProcess, { group }: LaunchOptions): Launched {
  const { pid } = child;
  const waitFor = (event: 'exit' | 'close'): Promise<Ending> =>
    new Promise((resolve) => {
      child.once(event, (status, signal) => resolve({ status, signal }));
      child.on('error', (error) => resolve({ status: null, signal: null, error }));
    });
  const exited = waitFor('exit');
  const closed = waitFor('close');
  // A program may exit before it has read its input.
  child.stdin?.on('error', () => {});

  /** The system can give the id of an empty group to another process. */
  let isGone = pid === undefined;
  const guard = group === 'dependent' && !isGone ? runAfterThisProcess('kill', '-9', `-${pid}`) : undefined;
  const release = (): void => guard?.[Symbol.dispose]();
  const signal: Launched['signal'] = (name) => {
    isGone ||= !(group === undefined ? child.kill(name) : sendSignal(-pid!, name));
    if (isGone || name === 'SIGKILL') release();
    return !isGone;
  };
  for (const ending of [exited, closed]) void ending.then(() => signal(0));
  return {
    child,
    exited,
    closed,
    signal,
    release,
    async end(name = 'SIGTERM', graceMs = shutdownMs) {
      if (!signal(name)) return;
      if (name !== 'SIGKILL') await waitUntil(async () => !signal(0), { atMostMs: graceMs });
      signal('SIGKILL');
      await exited;
    },
    async endInput(graceMs) {
      child.stdin?.end();
      const limit = setTimeout(signal, graceMs, 'SIGKILL');
      await closed;
      clearTimeout(limit);
    },
  };
}
