/**
 * Measures the processor time of whole commands with a cluster, in turn with another checkout. It counts all
 * processes of the machine, including the containers and the engine, so nothing else may run.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { max, median, sum } from 'd3-array';

interface Usage {
  processorSeconds: number;
  wallSeconds: number;
  /** The share of all processors, from 0 to 100. */
  busiestMinute: number;
}

const root = join(import.meta.dirname, '../..');

/** The client is named, because releases differ in their default. */
export const benchRehearsal = (repeats: number, otherCheckout?: string): Promise<boolean> =>
  measureInTurn(['upgrade', '--from', '3.9.2', '--to', '4.4.0', '--client', 'java'], repeats, otherCheckout);

export const benchCore = (repeats: number, otherCheckout?: string): Promise<boolean> =>
  measureInTurn(['run', '--suite', 'core'], repeats, otherCheckout);

/** @returns whether every command has passed */
async function measureInTurn(args: string[], repeats: number, otherCheckout?: string): Promise<boolean> {
  const checkouts = otherCheckout === undefined ? [root] : [root, resolve(otherCheckout)];
  const usages = new Map(checkouts.map((checkout) => [checkout, [] as Usage[]]));
  let hasPassed = true;
  for (let round = 1; round <= repeats; round++) {
    for (const checkout of checkouts) {
      // The checkouts may replace each other's images.
      await runCommand(checkout, ['setup']);
      const stop = startMeasuring();
      const status = await runCommand(checkout, args);
      const usage = stop();
      usages.get(checkout)!.push(usage);
      hasPassed &&= status === 0;
      console.log(`${checkout}, run ${round}: ${formatUsage(usage)}, exit status ${status}`);
    }
  }
  for (const [checkout, all] of usages) {
    const getMedian = (key: keyof Usage): number => median(all, (usage) => usage[key])!;
    const medians = {
      processorSeconds: getMedian('processorSeconds'),
      wallSeconds: getMedian('wallSeconds'),
      busiestMinute: getMedian('busiestMinute'),
    };
    console.log(`${checkout}, medians: ${formatUsage(medians)}`);
  }
  return hasPassed;
}

const formatUsage = ({ processorSeconds, wallSeconds, busiestMinute }: Usage): string =>
  `${processorSeconds.toFixed(0)} processor seconds in ${wallSeconds.toFixed(0)} s, busiest minute ${busiestMinute.toFixed(0)} %`;

async function runCommand(checkout: string, args: string[]): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-bench-'));
  const child = spawn(process.execPath, [join(checkout, 'dist/bin.js'), ...args], {
    cwd: folder.path,
    stdio: ['ignore', 'ignore', 'ignore'],
  });
  const [status] = await once(child, 'exit');
  return status;
}

const readBusySeconds = (): number =>
  sum(cpus(), ({ times }) => times.user + times.nice + times.sys + times.irq) / 1_000;

/** @returns a function that ends the measurement */
function startMeasuring(): () => Usage {
  const startMs = performance.now();
  const samples = [readBusySeconds()];
  const timer = setInterval(() => samples.push(readBusySeconds()), 1_000);
  return () => {
    clearInterval(timer);
    const busiest = max(samples.slice(60), (busy, index) => busy - samples[index]!) ?? Number.NaN;
    return {
      processorSeconds: readBusySeconds() - samples[0]!,
      wallSeconds: (performance.now() - startMs) / 1_000,
      busiestMinute: (100 * busiest) / 60 / cpus().length,
    };
  };
}
