/**
 * What a run missed, with the setting or the cause behind it. A cause without evidence is called probable.
 */

import { formatDuration } from '../../base/text/words.ts';
import type { Party } from '../../features/feature.ts';
import { explainUnmet } from '../../judge/results/checks/experiment.ts';
import { askFeatures, splitMeasure } from '../../judge/results/features.ts';
import { getValue } from '../../judge/results/measures.ts';
import type { Metric } from '../../judge/results/metrics.ts';
import { listMetrics } from '../../judge/results/metrics.ts';
import { findSibling, listJudgedOutages, listLimits } from '../../judge/results/objectives/limits.ts';
import type { Run } from '../../judge/results/run-json.ts';
import { listUnavailableUntilHealed } from '../../judge/results/until-healed.ts';
import { describeLongestCause } from '../run/delays.ts';
import { hasSilentLeader } from '../run/probe-timeout.ts';

export const partyNames: Record<Party, string> = {
  kafka: 'Kafka',
  clients: 'your clients',
  service: 'your service',
};

/** Clients need up to this long to notice that Kafka is back. */
const reactionMs = 3_000;
const silentBroker =
  'probably waiting for the broker that did not respond (request.timeout.ms, or socket.timeout.ms in librdkafka)';
const unknownCause = 'the cause is unknown; report.html shows the timeline';

export interface Miss {
  kind: 'records' | 'other' | 'outage';
  text: string;
  /** Its causes, with their remedies. */
  details: string[];
  /** The size of the damage, or the length of the outage in ms. */
  size: number;
}

export function listMisses(run: Run): Miss[] {
  const guarantees = new Set<string | undefined>(
    listMetrics(run).flatMap(({ role, measure, total }) =>
      role === 'guarantee' ? [measure, ...(total ? [findSibling(measure, total)] : [])] : [],
    ),
  );
  const limits = listLimits(run);
  // The computed risks have a list of their own.
  const failed = run.expectations.filter(
    ({ outcome, measure }) => outcome === 'failed' && measure !== 'risks.triggered',
  );
  const outages = listJudgedOutages(run).filter(
    ({ measure }) =>
      failed.some((each) => each.measure === measure) &&
      getValue(run, measure)! > (limits.get(measure) ?? Infinity),
  );
  const others = failed
    .filter((each) => outages.every(({ measure }) => measure !== each.measure))
    .map(
      (each): Miss => ({
        kind: guarantees.has(each.measure) ? 'records' : 'other',
        text: explainUnmet(each, run),
        details: listCauses(run, each.measure),
        size: each.measured ?? 0,
      }),
    );
  // Outages that only the healing ended have no further cause.
  const isExplained = others.length > 0 && listUnavailableUntilHealed(run).length > 0;
  const toMiss = (metric: Metric): Miss => ({
    kind: 'outage',
    text: explainOutage(metric, run),
    details: [],
    size: getValue(run, metric.measure)!,
  });
  return [...others, ...(isExplained ? [] : outages.map(toMiss))];
}

function listCauses(run: Run, measure: string | undefined): string[] {
  const { part, field } = splitMeasure(measure);
  return askFeatures(run, ({ causes }, result, name) =>
    name === part ? causes?.(result, field) : undefined,
  );
}

function explainOutage({ measure, label, party, owner }: Metric, run: Run): string {
  const kafkaMs = Math.max(run.produce.longestMs ?? 0, run.consume?.longestMs ?? 0);
  const ofKafka = `${partyNames.kafka}: ${explainKafkaOutage(run, kafkaMs)}`;
  const ms = getValue(run, measure)!;
  if (party === 'kafka')
    return ms <= kafkaMs + reactionMs ? ofKafka : `${partyNames.kafka}: ${label} for ${formatDuration(ms)}`;

  const blame = (causes: readonly string[]): string =>
    `${owner ?? partyNames[party!]}: ${[...new Set(causes)].join('; ')}`;
  const logged = run.delays
    .filter(({ client }) => client === (owner ?? splitMeasure(measure).part))
    .flatMap((delay) => describeLongestCause(delay) ?? []);
  if (logged.length > 0) return blame(logged);
  if (kafkaMs > reactionMs && ms <= kafkaMs + reactionMs) return ofKafka;
  if (hasSilentLeader(run)) return blame([silentBroker]);
  const causes = listCauses(run, measure);
  return blame(causes.length > 0 ? causes : [unknownCause]);
}

function explainKafkaOutage({ predicted, controllers, replication }: Run, outageMs: number): string {
  if (predicted?.setting === undefined) return unknownCause;
  const detection = `waiting for the session of the failed broker to expire (${predicted.setting})`;
  if (outageMs <= predicted.atMostMs + reactionMs) return detection;
  if (controllers.changes) return `electing a new controller, and ${detection}`;
  return replication.isrShrinks
    ? 'probably waiting for a follower to leave the ISR (replica.lag.time.max.ms)'
    : unknownCause;
}
