/**
 * Whether verdicts stay true on a runner with two cores that other programs use, too. With zero, one and two
 * busy loops, it runs healthy setups, and setups that miss their limit by a third, without retries.
 * `npm run bench -- noisy-runner 10` makes 60 runs, and `noisy-runner 3 2` makes six beside two busy loops.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatDuration } from '../../src/base/text/words.ts';
import { unjudged } from '../../src/judge/diagnosis/causes/unexplained.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import { getValueWithoutStart } from '../../src/judge/numbers/outage-parts.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { boundMachineDelay } from '../../src/judge/verdicts/machine-delay.ts';
import { listJudgedOutages } from '../../src/judge/verdicts/objectives/limits.ts';
import { getProcessorUse } from '../../src/judge/verdicts/outcomes.ts';
import { explainOutcome } from '../../src/judge/verdicts/reasons.ts';

const common = '--max-outage 12s --client java --mode kraft-combined --no-config --no-retry';
const session = (ms: number): string => `--set broker:broker.session.timeout.ms=${ms}`;
const requests = (ms: number): string =>
  `--set producer:request.timeout.ms=${ms} --set consumer:request.timeout.ms=${ms}`;

/** By their true outcome. The runs take these setups in turn. */
const setups = {
  passed: {
    // Kafka fences the broker after 4 to 6.75 s, and clients notice the closed connections at once.
    'session of 6 s': `broker-crashes ${session(6_000)}`,
    // No timeout expires, so the outage ends with the pause.
    'pause of 8 s': `pause-leader-briefly --set fault:forMs=8000 ${session(60_000)}`,
  },
  failed: {
    // No timeout proves this breach, so only the measured delays of the machine can.
    'pause of 16 s': `pause-leader-briefly --set fault:forMs=16000 ${session(60_000)}`,
    // Kafka fences the broker after 14 to 18 s.
    'session of 16 s': `broker-crashes ${session(16_000)}`,
    // Kafka is back within the limit, but the clients wait for the frozen broker.
    'request timeout of 16 s': `broker-hangs ${session(6_000)} ${requests(16_000)}`,
  },
} as const;

const ratings = [
  'true',
  'false red',
  'false green',
  'inconclusive',
  'inconclusive for another reason',
] as const;
type Rating = (typeof ratings)[number];

/** 3 of 60. */
const runsPerInconclusive = 20;

/** @param loops only these numbers of busy loops, separated by commas */
export async function benchNoisyRunner(repeats: number, loops = '0,1,2'): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-bench-'));
  console.log(`${availableParallelism()} cores; the results are in ${folder}`);
  const rated: Rating[] = [];
  for (const count of loops.split(',').map(Number)) {
    using _ = startBusyLoops(count);
    for (let n = 0; n < repeats; n++) {
      for (const truth of ['passed', 'failed'] as const) {
        const all = Object.entries(setups[truth]);
        const [name, args] = all[n % all.length]!;
        const result = await execute(args, join(folder, `${count}-${truth}-${n + 1}`));
        rated.push(rate(result, truth));
        console.log(`${count} busy loops, ${name}: ${result.outcome} (${rated.at(-1)}); ${describe(result)}`);
      }
    }
  }
  const countOf = (rating: Rating): number => rated.filter((each) => each === rating).length;
  console.log(`Of ${rated.length} runs: ${ratings.map((each) => `${countOf(each)} ${each}`).join(', ')}`);
  const inconclusive = countOf('inconclusive');
  return (
    countOf('true') + inconclusive === rated.length && inconclusive <= rated.length / runsPerInconclusive
  );
}

/** Each also ends by itself when this process is killed. */
function startBusyLoops(count: number): Disposable {
  const script = `while kill -0 ${process.pid}; do :; done`;
  const loops = Array.from({ length: count }, () => spawn('sh', ['-c', script], { stdio: 'ignore' }));
  return {
    [Symbol.dispose]() {
      for (const loop of loops) loop.kill();
    },
  };
}

async function execute(args: string, out: string): Promise<Result> {
  const cli = join(import.meta.dirname, '../../src/cli.ts');
  const child = spawn(process.execPath, [cli, 'run', ...`${args} ${common}`.split(' '), '--out', out], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const [printed] = await Promise.all([child.stderr.toArray(), once(child, 'close')]);
  if (!existsSync(join(out, 'suite.json')))
    throw new Error(`"run ${args}" did not start: ${printed.join('')}`);
  return readResults(out).results[0]!;
}

function rate({ outcome, run }: Result, truth: keyof typeof setups): Rating {
  if (outcome === 'passed') return truth === 'passed' ? 'true' : 'false green';
  // Only the limit may fail a run.
  if (outcome === 'failed') return truth === 'failed' && missesOnlyLimit(run!) ? 'true' : 'false red';
  // Nothing but the load of the machine disturbs these runs.
  return unjudged.find(run)!.evidence.isMachineBusy ? 'inconclusive' : 'inconclusive for another reason';
}

function missesOnlyLimit(run: Run): boolean {
  const failed = run.expectations.filter(({ outcome }) => outcome === 'failed');
  const outages = listJudgedOutages(run);
  return failed.length > 0 && failed.every(({ measure }) => outages.some((each) => each.measure === measure));
}

function describe(result: Result): string {
  const { run, outcome } = result;
  if (run === undefined) return explainOutcome(result);
  const [longest] = listJudgedOutages(run)
    .map(({ measure }) => ({ measure, ms: getValueWithoutStart(run, measure) ?? 0 }))
    .sort((a, b) => b.ms - a.ms);
  return [
    `${longest!.measure} ${formatDuration(longest!.ms)}`,
    `the machine explains up to ${formatDuration(boundMachineDelay(run, longest!.measure).totalMs)}`,
    `CPUs ${Math.round(100 * getProcessorUse(run))} % busy`,
    ...(outcome === 'inconclusive' ? [explainOutcome(result)] : []),
  ].join(', ');
}
