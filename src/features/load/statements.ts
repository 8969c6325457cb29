/** Whether the cluster carried the load of an upgrade, and whether it is as fast as before. */

import { formatRate } from '../../text/bytes.ts';
import { formatDuration, pluralize } from '../../text/words.ts';
import type { RunContext } from '../context.ts';
import type { Statement } from '../statement.ts';
import type { Load } from './measure/index.ts';
import { whyUnchecked } from './measure/loss.ts';
import type { LoadPhase } from './measure/phase.ts';
import { findLongerLoadOutage } from './outage.ts';
import { getStrain } from './strain.ts';

type Phase = NonNullable<LoadPhase>;

/** A restart alone changes the speed of a broker, but by less than this factor. */
const slowerFrom = 1.5;
/** The timers of the load generator are exact to a millisecond. */
const leastDifferenceMs = 3;
const leastSlices = 4;
/** A larger change in what other programs use of the test machine can explain a difference, or hide one. */
const mostOtherCpusChange = 0.2;

const compared = [
  { measure: 'p50Ms', name: 'median latency' },
  { measure: 'cpuMsPerMb', name: 'CPU time for each MB' },
] as const;

export function listLoadStatements(load: Load, run: RunContext, maxOutageMs: number): Statement[] {
  const rate = formatRate(load.requested.bytesPerSecond);
  // A load that has been stopped, for example because the disk is nearly full, cannot catch up.
  const wasStopped = run.harness.troubles.some(({ task }) => task === 'environment');
  const failures = [
    ...(load.lost ? [`${pluralize(load.lost, 'acknowledged record')} of the load lost`] : []),
    ...(load.stillBehind > 0 && load.machineLimit === null && !wasStopped
      ? [`the cluster did not catch up with a load of ${rate}`]
      : []),
  ];
  const unknown = load.lost === null ? [`records of the load may be lost: ${whyUnchecked}`] : [];
  const isBroken = Boolean(load.lost) || load.stillBehind > 0;
  const carried: Statement = {
    title: `The cluster caught up with a load of ${rate}, and lost none of it`,
    passed: isBroken ? false : load.isLossChecked || null,
    finding:
      [...failures, ...unknown].join('; ') ||
      `producers were up to ${formatDuration(load.producers.behindMs)} behind`,
    failures,
    doubts: [getStrain(load).machineLimit ?? [], unknown].flat(),
  };
  return [carried, checkLoadWrites(load, run, maxOutageMs), checkSpeed(load.before, load.after, rate)];
}

function checkLoadWrites(load: Load, run: RunContext, maxOutageMs: number): Statement {
  const title = 'Writes of the load available throughout';
  const outageMs = findLongerLoadOutage(load, run);
  if (outageMs === undefined)
    return { title, passed: true, finding: 'no longer outage than that of the probe' };
  const finding = `a partition of the load accepted no writes for at least ${formatDuration(outageMs)}`;
  if (outageMs <= maxOutageMs) return { title, passed: true, finding, claims: [finding] };
  const reasons = [`${finding} (limit ${formatDuration(maxOutageMs)})`];
  if (
    run.harness.noiseBeforeFault.length > 0 ||
    load.machineLimit !== null ||
    getStrain(load).isCatchUpLimited
  )
    return {
      title,
      passed: null,
      finding,
      doubts: [`${reasons[0]}, but the test machine was too busy to rule it out as the cause`],
    };
  return {
    title,
    passed: false,
    finding,
    failures: reasons,
    advice: 'To accept such outages, raise --max-outage.',
  };
}

export function checkSpeed(before: LoadPhase, after: LoadPhase, rate: string): Statement {
  const title = `Median latency and CPU time at ${rate} have not grown by half`;
  const notChecked = (reason: string, figures = ''): Statement => ({
    title,
    passed: null,
    finding: `not checked: ${reason}${figures}`,
    doubts: [`the speed under load could not be compared, because ${reason}`],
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
    const failures = [`slower at ${rate}: ${proved.map(describe).join('; ')}`];
    const advice =
      'Compare the settings and the defaults of the two versions, and confirm the difference on your own hardware.';
    return { title, passed: false, finding, failures, advice };
  }
  if (worse.length > 0)
    return {
      title,
      passed: null,
      finding: `too noisy to decide: ${finding}`,
      doubts: [
        `possibly slower at ${rate} (${worse.map(describe).join('; ')}), but the measurements were too noisy to prove it. Repeat the run with a lower --load, or on a quieter machine`,
      ],
    };
  if (compared.some(({ measure }) => couldHideGrowth(before, after, measure)))
    return notChecked('the period before the upgrade was too noisy', ` (${finding})`);
  return { title, passed: true, finding, claims: [`at ${rate}, ${finding}`] };
}

type Compared = (typeof compared)[number]['measure'];

const hasGrown = (beforeMs: number, afterMs: number): boolean =>
  afterMs >= Math.max(slowerFrom * beforeMs, beforeMs + leastDifferenceMs);

const sortSlices = ({ slices }: Phase, measure: Compared): number[] =>
  slices.map((each) => each[measure]).sort((a, b) => a - b);

/** Whether the best slice after the upgrade is worse than all slices before it, except for one outlier. */
const isBeyondNoise = (before: Phase, after: Phase, measure: Compared): boolean =>
  sortSlices(after, measure)[0]! > sortSlices(before, measure).at(-2)!;

/** Noise only makes a slice worse. So if even the best slice after the upgrade is much worse than two before it, noise may have raised the baseline. */
const couldHideGrowth = (before: Phase, after: Phase, measure: Compared): boolean =>
  hasGrown(sortSlices(before, measure)[1]!, sortSlices(after, measure)[0]!);
