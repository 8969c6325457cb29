/** Measures a command of the built package, in turn with that of another checkout. */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { median } from 'd3-array';

export interface Usage {
  /** User and system time. Unlike the wall-clock time, it hardly depends on other programs. */
  processorSeconds: number;
  megabytes: number;
}

export interface Comparison {
  own: Usage;
  /** Missing without another checkout. */
  other?: Usage | undefined;
}

export interface Turns {
  repeats: number;
  otherCheckout: string | undefined;
  cwd: string;
  /** Runs before each measurement. */
  prepare?(): void;
}

const root = join(import.meta.dirname, '../..');
const printUsage =
  'data:text/javascript,process.on("exit",()=>console.error("\\n"+JSON.stringify(process.resourceUsage())))';

/** Prints and returns the medians. */
export function measureInTurn(name: string, args: readonly string[], turns: Turns): Comparison {
  const { repeats, otherCheckout, cwd, prepare } = turns;
  const checkouts = otherCheckout === undefined ? [root] : [root, otherCheckout];
  const rounds = Array.from({ length: repeats }, () =>
    checkouts.map((checkout) => {
      prepare?.();
      return measureCommand(checkout, args, cwd);
    }),
  );
  const [own, other] = checkouts.map(
    (_, index): Usage => ({
      processorSeconds: median(rounds, (round) => round[index]!.processorSeconds)!,
      megabytes: median(rounds, (round) => round[index]!.megabytes)!,
    }),
  ) as [Usage, Usage?];
  const share = other && Math.round((100 * own.processorSeconds) / other.processorSeconds);
  const beside = other ? `: ${share} % of the other checkout (${formatUsage(other)})` : '';
  console.log(`${name}: ${formatUsage(own)}${beside}`);
  return { own, other };
}

const formatUsage = ({ processorSeconds, megabytes }: Usage): string =>
  `${processorSeconds.toFixed(2)} processor seconds, ${megabytes.toFixed(0)} MB`;

function measureCommand(checkout: string, args: readonly string[], cwd: string): Usage {
  const program = resolve(checkout, 'dist/bin.js');
  if (!existsSync(program)) throw new Error(`${program} is missing; run "npm run build" in ${checkout}`);
  const { status, stderr } = spawnSync(process.execPath, ['--import', printUsage, program, ...args], {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
    // Nothing listens there, so a dry run loads the client of the engine, but starts no trial on it.
    env: { ...process.env, DOCKER_HOST: 'tcp://127.0.0.1:1' },
  });
  if (status !== 0) throw new Error(`${args.join(' ')} has ended with status ${status}: ${stderr}`);
  const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trim().split('\n').at(-1)!);
  return {
    processorSeconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
    megabytes: (usage.maxRSS * 1_024) / 1e6,
  };
}
