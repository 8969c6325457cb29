/** Processes of a group of their own end together with everything that they have started. */
import type { ChildProcess } from 'node:child_process';
import { waitUntil } from './promises.ts';

const shutdownMs = 5_000;

/** Ends a process that was started `detached`, and kills what is left of its group after `graceMs`. */
export async function endGroup(
  child: ChildProcess,
  signal: NodeJS.Signals = 'SIGTERM',
  graceMs = shutdownMs,
): Promise<void> {
  const runs = signalGroup(child, signal) && signal !== 'SIGKILL';
  if (runs) await waitUntil(async () => !signalGroup(child, 0), { atMostMs: graceMs });
  signalGroup(child, 'SIGKILL');
}

/** @returns whether anything of the group still ran */
export function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals | 0): boolean {
  try {
    process.kill(-pid!, signal);
    return true;
  } catch {
    return false;
  }
}
