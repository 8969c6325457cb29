/**
 * The limits that follow from timeouts, and not from the user: they apply if the user has set none, and where
 * the defaults of a test cluster would fail the user's service.
 */

import type { ExplainedOutages } from '../../formats/objectives.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';
import { getKafkaOutageMs, reactionMs } from '../../numbers/kafka-outage.ts';
import type { Measure } from '../../numbers/measures.ts';
import type { Metric } from '../../numbers/metrics.ts';
import { explainOutage } from '../../timeouts/explain-outage.ts';

/** @returns undefined if only the user's limits apply */
export function explainOutages(run: MeasuredRun, outages: readonly Metric[]): ExplainedOutages | undefined {
  const { isLimitedByTimeouts, forcesOutage, traits } = run.objectives ?? {};
  if (forcesOutage || !(isLimitedByTimeouts || traits?.hasDefaultCluster)) return undefined;
  return Object.fromEntries(
    outages
      .filter(({ party }) => isLimitedByTimeouts || party === 'kafka')
      .map(({ measure, party, owner }) => [measure, explainOutage(run, party!, owner)]),
  );
}

/**
 * Finds a default of the test cluster that leaves the user's service no chance to meet its limit.
 * @returns the setting, as name=value
 */
export function findExcusingDefault(run: MeasuredRun): string | undefined {
  const { maxOutageMs = Infinity, traits } = run.objectives ?? {};
  const { isDefault, setting } = run.explainedOutages?.['produce.longestMs'] ?? {};
  const isTooLong = getKafkaOutageMs(run) + reactionMs > maxOutageMs;
  return traits?.hasDefaultCluster && isDefault && getKafkaOutageMs(run) > 0 && isTooLong
    ? setting
    : undefined;
}

export function addImpliedLimits(
  run: MeasuredRun,
  outages: readonly Metric[],
  limits: Map<Measure, number>,
): void {
  const isExcused = findExcusingDefault(run) !== undefined;
  for (const { measure, party } of outages) {
    const [ownMs, explainedMs] = [limits.get(measure), run.explainedOutages?.[measure]?.atMostMs];
    if (ownMs === undefined) {
      if (explainedMs !== undefined && run.objectives?.isLimitedByTimeouts) limits.set(measure, explainedMs);
    } else if (isExcused) {
      // The time of the others begins when Kafka is back.
      limits.set(
        measure,
        party === 'kafka' ? Math.max(ownMs, explainedMs ?? 0) : ownMs + getKafkaOutageMs(run),
      );
    }
  }
}

/** Whose limit it is, for the name of its check. */
export function nameLimit(run: MeasuredRun, measure: string, limit: number): string {
  const explained = run.explainedOutages?.[measure];
  if (explained?.atMostMs === limit)
    return explained.setting ? 'as long as your timeouts explain' : 'until it counts as not recovering';
  const isShifted = findExcusingDefault(run) !== undefined && limit > getKafkaOutageMs(run);
  return isShifted ? "your limit, after Kafka's own outage" : 'your limit';
}
