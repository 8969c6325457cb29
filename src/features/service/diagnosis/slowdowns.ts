/** A service that became slow during the night, and stayed slow until it ended or was restarted. */

import type { Result } from '../../../judge/formats/suite-json.ts';
import { isTooSlowForBaseline } from '../../../judge/verdicts/outcomes.ts';
import type { MeasuredService } from '../measure/schema.ts';
import { groupByService, type ServiceRun } from './service-runs.ts';

export interface Slowdown {
  /** The failure after which it began. */
  experiment: string;
  /** The median time from an input to its output, before and since. */
  usualMs: number;
  slowMs: number;
}

/**
 * A run measures only about 4 s before its fault. In that time, a service that handles half of its inputs
 * reaches a median of 2 s, and polling its output adds up to 1 s by chance.
 */
const noticeable = { ratio: 2, ms: 1_500 };

/** @param results all attempts, because a slow service can make a run inconclusive */
export function findSlowdowns(results: readonly Result[]): Slowdown[] {
  const all = groupByService(results).flatMap((runs) => findSlowdown(runs) ?? []);
  return Array.from(Map.groupBy(all, ({ experiment }) => experiment).values(), ([first]) => first!);
}

function findSlowdown(runs: readonly ServiceRun[]): Slowdown | undefined {
  let usualMs = Infinity;
  for (const [i, run] of runs.entries()) {
    const { experiment, service } = run;
    // A service that has only just started is often faster after its first fault than before it.
    usualMs = Math.min(usualMs, service.before.medianMs ?? Infinity, service.after.medianMs ?? Infinity);
    const restart = runs.findIndex((each, at) => at > i && isRestarted(each));
    const later = runs.slice(i + 1, restart < 0 ? undefined : restart + 1);
    // If the next fault restarts the service, the seconds before it are the only evidence.
    const margin = restart === i + 1 ? 2 : 1;
    if (!later.every((each) => isSlowThroughout(each, usualMs, margin))) continue;
    const witness = later.find((each) => !isTooSlowForBaseline(each));
    if (witness) return { experiment, usualMs, slowMs: witness.service.before.medianMs! };
    if (usualMs < getNoiseMs(service) && !isTooSlowForBaseline(run) && isFallingBehind(service))
      return { experiment, usualMs, slowMs: service.after.medianMs! };
  }
  return undefined;
}

const getNoiseMs = ({ queries }: MeasuredService): number =>
  Math.max(noticeable.ms, 1.5 * (queries?.resolutionMs ?? 0));

const isRestarted = ({ service, faults }: ServiceRun): boolean =>
  service.restarts > 0 || faults.some(({ kind }) => kind === 'kill-service' || kind === 'stop-service');

function isSlowThroughout(run: ServiceRun, usualMs: number, margin: number): boolean {
  const { service } = run;
  const afterMs = isRestarted(run) ? null : service.after.medianMs;
  const leastMs = Math.min(service.before.medianMs ?? 0, afterMs ?? Infinity);
  return leastMs >= Math.max(noticeable.ratio * usualMs, usualMs + margin * getNoiseMs(service));
}

/** While a service works off a backlog, each input waits less than the inputs before it did. */
function isFallingBehind(service: MeasuredService): boolean {
  const { before, during, after, silenceMs, partitions } = service;
  const stalledMs = partitions.map(({ totalMs }) => totalMs);
  const backlogMs = Math.max(before.maxMs ?? 0, during.maxMs ?? 0, silenceMs, ...stalledMs);
  return (after.medianMs ?? 0) >= backlogMs + getNoiseMs(service);
}
