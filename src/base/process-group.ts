/** Processes of a group of their own end together with everything that they have started. */
import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

const shutdownMs = 5_000;

/** Ends a process that was started `detached`, and kills what is left of its group after `graceMs`. */
export async function endGroup(
  child: ChildProcess,
  signal: NodeJS.Signals = 'SIGTERM',
  graceMs = shutdownMs,
): Promise<void> {
  const deadline = performance.now() + graceMs;
  let runs = signalGroup(child, signal) && signal !== 'SIGKILL';
  while (runs && performance.now() < deadline) {
    await sleep(50);
    runs = signalGroup(child, 0);
  }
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
