import { formatRate } from '../../base/text/bytes.ts';
import { formatDuration, pluralize } from '../../base/text/words.ts';
import { type CheckResult, weighEvidence } from '../../judge/extensions/check.ts';
import type { RunContext } from '../../judge/extensions/context.ts';
import type { Load } from './measure/index.ts';
import type { LoadPhase } from './measure/phase.ts';
import { whyUnchecked } from './measure/samples.ts';
import { describeOutage, getStrain } from './summary.ts';

/** Whether the cluster carried the load of an upgrade, and whether it is as fast as before. */
export function listLoadStatements(
  load: Load,
  run: RunContext,
  hasLimit: (field: string) => boolean = () => false,
): CheckResult[] {
  const rate = formatRate(load.requested.bytesPerSecond);
  // A load that has been stopped, for example because the disk is nearly full, cannot catch up.
  const wasStopped = run.harness.troubles.some(({ task }) => task === 'environment');
  const failures = [
    ...(load.lost && !hasLimit('lost')
      ? [`Kafka lost ${pluralize(load.lost, 'acknowledged record')} of the load`]
      : []),
    ...(load.stillBehind > 0 && load.machineLimit === null && !wasStopped
      ? [`the cluster did not catch up with a load of ${rate}`]
      : []),
  ];
  const unknown = load.lost === null ? [`records of the load may be lost: ${whyUnchecked}`] : [];
  const doubts = [getStrain(load).machineLimit ?? [], unknown].flat();
  const isProved = load.isLossChecked && !load.lost && load.stillBehind === 0;
  const carried: CheckResult = {
    id: 'load-carried',
    title: `The cluster caught up with a load of ${rate}, and lost none of it`,
    ...weighEvidence(failures, doubts, isProved ? 'held' : 'not-checked'),
    finding:
      [...failures, ...unknown].join('; ') ||
      `producers were up to ${formatDuration(load.producers.behindMs)} behind`,
    claims: describeOutage(load, run),
  };
  return [carried, checkSpeed(load.before, load.after, rate)];
}

type Phase = NonNullable<LoadPhase>;

// The slices of one period share their noise, so the limits of the speed check come from periods on one
// version (results/reference/load): while other programs used about the same CPU time, the latency differed
// by a factor of up to 2.2. The CPU time differed by up to 1.6.

/** A smaller factor passes. */
const suspectFrom = 1.5;
/** Only these factors prove a slowdown. */
const provedFrom = { cpu: 2, latency: 3, latencyOfBusierBrokers: 10 };
/** The brokers share the CPUs, so from this factor in their CPU time, they also delay each other. */
const busierFrom = 1.2;
/** The timers of the load generator are exact to a millisecond. */
const leastDifferenceMs = 3;
const leastSlices = 4;
/** A larger change in the CPU share of other programs can explain any difference, or hide one. */
const mostOtherCpusChange = 0.2;
/** A larger rise of that share can explain a higher latency. */
const mostOtherCpusRise = 0.1;

const compared = [
  { measure: 'p50Ms', name: 'median latency' },
  { measure: 'cpuMsPerMb', name: 'CPU time for each MB' },
] as const;

/** Whether the cluster is as fast after an upgrade as before it. */
export function checkSpeed(before: LoadPhase, after: LoadPhase, rate: string): CheckResult {
  const id = 'load-speed';
  const title = `Median latency and CPU time at ${rate} have not grown by half`;
  const notChecked = (reason: string, figures = ''): CheckResult => ({
    id,
    title,
    state: 'inconclusive',
    finding: `not checked: ${reason}${figures}`,
    reasons: [`the speed under load could not be compared, because ${reason}`],
  });
  if (before === null || after === null || Math.min(before.slices.length, after.slices.length) < leastSlices)
    return notChecked('the load was not steady for long enough');
  const describe = ({ measure, name }: (typeof compared)[number]) =>
    `${name} ${formatDuration(before[measure]!)} before, ${formatDuration(after[measure]!)} after`;
  const finding = `${compared.map(describe).join('; ')}; p99 latency ${formatDuration(before.p99Ms!)} before, ${formatDuration(after.p99Ms!)} after`;
  if (Math.abs(after.otherCpus! - before.otherCpus!) > mostOtherCpusChange)
    return notChecked(
      'other programs used the test machine much more in one of the two periods',
      ` (${finding})`,
    );

  const worse = compared.filter(({ measure }) => hasGrown(before[measure]!, after[measure]!));
  const proved = worse.filter(({ measure }) => isBeyondNoise(before, after, measure));
  if (proved.length > 0) {
    const failures = [`the cluster became slower at ${rate}: ${proved.map(describe).join('; ')}`];
    const advice =
      'Compare the settings and the defaults of the two versions, and confirm the difference on your own hardware.';
    return { id, title, state: 'broken', finding, reasons: failures, advice };
  }
  if (worse.length > 0)
    return {
      id,
      title,
      state: 'inconclusive',
      finding: `not established: ${finding}`,
      reasons: [
        `a slowdown at ${rate} is not established (${worse.map(describe).join('; ')}): the test machine is too noisy to prove a difference of this size. Repeat the rehearsal with a lower --load, or on a machine with more CPUs`,
      ],
    };
  if (compared.some(({ measure }) => couldHideGrowth(before, after, measure)))
    return notChecked('the period before the upgrade was too noisy', ` (${finding})`);
  const claims = [`the cluster was not clearly slower at ${rate}: ${finding}`];
  return { id, title, state: 'held', finding, claims };
}

type Compared = (typeof compared)[number]['measure'];

const hasGrown = (beforeMs: number, afterMs: number): boolean =>
  afterMs >= Math.max(suspectFrom * beforeMs, beforeMs + leastDifferenceMs);

const sortSlices = ({ slices }: Phase, measure: Compared): number[] =>
  slices.map((each) => each[measure]).sort((a, b) => a - b);

function isBeyondNoise(before: Phase, after: Phase, measure: Compared): boolean {
  const getFactor = (of: Compared): number => after[of]! / before[of]!;
  // Brokers that are still warming up have a good slice at the end. One slice before may be an outlier.
  if (!hasGrown(sortSlices(before, measure).at(-2)!, sortSlices(after, measure)[0]!)) return false;
  if (measure === 'cpuMsPerMb') return getFactor(measure) >= provedFrom.cpu;
  if (after.otherCpus! - before.otherCpus! > mostOtherCpusRise) return false;
  const areBusier = getFactor('cpuMsPerMb') >= busierFrom;
  return getFactor(measure) >= (areBusier ? provedFrom.latencyOfBusierBrokers : provedFrom.latency);
}

/** Noise only makes a slice worse, so two much better slices before the upgrade suggest a raised baseline. */
const couldHideGrowth = (before: Phase, after: Phase, measure: Compared): boolean =>
  hasGrown(sortSlices(before, measure)[1]!, sortSlices(after, measure)[0]!);
