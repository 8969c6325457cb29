/** For tests whose scripts start real processes. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { sendSignal } from '../src/base/launch.ts';
import { findProcess } from '../src/base/process-table.ts';
import { readIfExists } from '../src/base/read-files.ts';

/** A file for the id of a process. The process is killed after the test. */
export function createPidFile() {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-pid-'));
  const path = join(folder.path, 'pid');
  const readPid = () => Number.parseInt(readIfExists(path) ?? '', 10);
  const isRunning = () => findProcess(readPid())?.isZombie === false;
  onTestFinished(() => {
    if (isRunning()) sendSignal(readPid(), 'SIGKILL');
    folder.remove();
  });
  return {
    path,
    isRunning,
    waitForStart: () => expect.poll(isRunning, { timeout: 10_000 }).toBe(true),
    waitForEnd: () => expect.poll(() => readPid() > 0 && !isRunning(), { timeout: 10_000 }).toBe(true),
  };
}
