/** Starts the load generator (program.ts), and talks to it. */
import { spawn } from 'node:child_process';
import { extname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Access } from '../../cluster/access.ts';
import type { LoadTotals } from '../../history/load-events.ts';
import type { LoadTask, Notice, Order } from './messages.ts';

const program = join(import.meta.dirname, `program${extname(import.meta.filename)}`);
const graceMs = 5_000;

export interface Generator extends AsyncDisposable {
  /** Whether `dataBytes` have been written. */
  isFilled(): boolean;
  /** Starts to write and read at the requested rate. */
  run(): void;
}

interface Listener {
  /** Called once a second, and for the last time when the generator is disposed. */
  onTotals(totals: LoadTotals): void;
  /** The process has ended by itself. */
  onExit(reason: string): void;
}

/** It begins to fill the topic at once. */
export function startGenerator(
  { tokenLogin, ...access }: Access,
  task: Omit<LoadTask, 'access' | 'tokenExtensions'>,
  { onTotals, onExit }: Listener,
): Generator {
  const child = spawn(process.execPath, [program]);
  // It may have ended. `onExit` reports that.
  child.stdin.on('error', () => {});
  const send = (order: Order) => void child.stdin.write(`${JSON.stringify(order)}\n`);
  let [isFilled, isStopping] = [false, false];
  let error: string | undefined;

  createInterface({ input: child.stderr }).on('line', (line) => {
    if (/^\w*Error\b/.test(line)) error ??= line;
  });
  createInterface({ input: child.stdout }).on('line', async (line) => {
    // A process that is killed can leave half a line.
    if (!line.endsWith('}')) return;
    const notice: Notice = JSON.parse(line);
    if (notice.is === 'totals') onTotals(notice.totals);
    else if (notice.is === 'filled') isFilled = true;
    else send({ do: 'use-token', token: await tokenLogin!.getToken().catch(() => null) });
  });
  const ended = new Promise<string>((resolve) => {
    child.once('error', ({ message }) => resolve(message));
    child.once('close', (code, signal) => resolve(error ?? signal ?? `exit code ${code}`));
  }).then((reason) => isStopping || onExit(reason));

  send({ do: 'fill', task: { ...task, access, tokenExtensions: tokenLogin?.extensions } });
  return {
    isFilled: () => isFilled,
    run: () => send({ do: 'run' }),
    async [Symbol.asyncDispose]() {
      isStopping = true;
      child.stdin.end();
      const timer = setTimeout(() => child.kill('SIGKILL'), graceMs);
      await ended;
      clearTimeout(timer);
    },
  };
}
