import { formatDuration } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { getProcessorUse, isOverloaded, isProbeSlowed } from '../../judge/verdicts/outcomes.ts';

/** How the test machine may have affected the numbers of a run. */
export const describeTestMachine = (run: Run): string[] => [
  ...describeOverload(run),
  ...describeSlowProbe(run),
  ...describeStolenTime(run),
];

function describeOverload(run: Run): string[] {
  if (!isOverloaded(run)) return [];
  const { stolen } = run.harness.processors;
  const percent = Math.round(getProcessorUse(run) * 100);
  const included = (stolen ?? 0) < noticeableShare ? '' : ' including steal time';
  return [`the CPUs were up to ${percent} % busy${included}, so outages may be longer than usual`];
}

function describeSlowProbe(run: Run): string[] {
  if (!isProbeSlowed(run)) return [];
  const { intervalMs, plannedIntervalMs } = run.workload;
  return [
    `writes were slow during the warm-up, so the probe wrote every ${formatDuration(intervalMs)} instead of every ${formatDuration(plannedIntervalMs!)}, and detected only outages over ${formatDuration(run.produce.thresholdMs)}`,
  ];
}

/** With less than this share, the host of a virtual machine disturbs nothing. */
const noticeableShare = 0.02;

function describeStolenTime({ harness: { processors } }: Run): string[] {
  const { stolen } = processors;
  if (stolen === null || stolen < noticeableShare) return [];
  return [`the hypervisor withheld ${Math.round(stolen * 100)} % of the CPU time (steal time)`];
}
