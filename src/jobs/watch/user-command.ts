/**
 * The user's command, as `time` runs it: without a shell, with this terminal and in this process group. It
 * gets only the user's own signals, because half an upgrade is worse than an unmeasured one.
 */
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { UsageError } from '../../base/errors.ts';
import { launch, runSync } from '../../base/launch.ts';
import { signalTree } from '../../base/process-table.ts';

export interface RunningCommand {
  pid: number | undefined;
  /** The exit status, as a shell has it. */
  ended: Promise<number>;
  /**
   * Sends a signal to the command and to everything that it has started, unless they have got it with this
   * process.
   */
  forward(signal: NodeJS.Signals): Promise<void>;
}

/** @throws UsageError if there is no such program */
export function requireProgram(program: string): void {
  const script = 'test -x "$(command -v "$1")" || type "$1" | grep -q builtin';
  const found = runSync(['sh', '-c', script, 'sh', program]);
  if (found.status === 0 || found.error !== undefined) return;
  const advice = /\s/.test(program)
    ? 'pass the command and its arguments without quotes, or use sh -c'
    : 'is it executable?';
  throw new UsageError(`cannot find the program "${program}"; ${advice}`);
}

/**
 * `nohup` has no effect on Node, nor on its children. Without a terminal, there is nothing that could hang
 * up.
 */
export const ignoresHangup = (): boolean => ![0, 1, 2].some((descriptor) => isatty(descriptor));

/**
 * A process that only waits, and dies of any signal to this process group: Ctrl-C in a terminal, `timeout`,
 * the end of a CI job. The command has got such a signal, and a second one could end its rollback.
 */
function startWitness(): { hasDied(): Promise<boolean> } {
  const witness = launch(['sh', '-c', 'read _'], { stdio: ['pipe', 'ignore', 'ignore'] }).child;
  return {
    async hasDied() {
      await sleep(200);
      witness.stdin!.destroy();
      return witness.signalCode !== null;
    },
  };
}

const notStarted = 126;

export function startCommand(
  words: readonly string[],
  environment: Readonly<Record<string, string>>,
  onError: (message: string) => void,
): RunningCommand {
  const command = ignoresHangup() ? ['sh', '-c', 'trap "" HUP; exec "$@"', 'sh', ...words] : words;
  let witness = startWitness();
  const program = launch(command, { stdio: 'inherit', env: { ...process.env, ...environment } });
  return {
    pid: program.child.pid,
    ended: program.exited.then(({ status, signal, error }) => {
      if (error === undefined) return status ?? 128 + constants.signals[signal!];
      onError(error.message);
      return notStarted;
    }),
    async forward(signal) {
      const wasForAll = await witness.hasDied();
      witness = startWitness();
      if (!wasForAll) signalTree(program, signal);
    },
  };
}
