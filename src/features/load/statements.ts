import { formatRate } from '../../base/text/bytes.ts';
import { formatDuration, pluralize } from '../../base/text/words.ts';
import { type CheckResult, weighEvidence } from '../../judge/extensions/check.ts';
import type { RunContext } from '../../judge/extensions/context.ts';
import type { Load } from './measure/index.ts';
import { whyUnchecked } from './measure/loss.ts';
import { findLongerLoadOutage } from './outage.ts';
import { checkSpeed } from './speed.ts';
import { getStrain } from './strain.ts';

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
  const outageMs = findLongerLoadOutage(load, run);
  const carried: CheckResult = {
    id: 'load-carried',
    title: `The cluster caught up with a load of ${rate}, and lost none of it`,
    ...weighEvidence(failures, doubts, isProved ? 'held' : 'not-checked'),
    finding:
      [...failures, ...unknown].join('; ') ||
      `producers were up to ${formatDuration(load.producers.behindMs)} behind`,
    claims:
      outageMs === undefined
        ? []
        : [`a partition of the load accepted no writes for at least ${formatDuration(outageMs)}`],
  };
  return [carried, checkSpeed(load.before, load.after, rate)];
}
