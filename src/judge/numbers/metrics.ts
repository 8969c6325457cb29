/** Metrics: the measures by which runs are compared. For all of them, less is better. */

import type { MetricMeaning } from '../extensions/feature.ts';
import { askFeatures, splitMeasure } from '../extensions/installed.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import { isIdempotent } from './clients.ts';
import { guarantees } from './guarantees.ts';
import { isDuration, type Measure } from './measures.ts';

export interface Metric extends MetricMeaning {
  measure: Measure;
  /** Follows from the schema of the measure. */
  unit: 'ms' | 'times';
}

type Declared = Omit<Metric, 'unit'>;

const outage = (measure: Measure, label: string, clause: string): Declared => ({
  measure,
  label,
  clause,
  role: 'outage',
  party: 'kafka',
});
const guarantee = (measure: Measure, label: string): Declared => ({ measure, label, role: 'guarantee' });

/** The metrics that apply to a run. The run may still lack the value of one. */
export function listMetrics(run: MeasuredRun): Metric[] {
  const [mover] = askFeatures(run, (feature, result, name) => (feature.hasLeftCluster?.(result) ? name : []));
  const isRelevant = ({ measure, role }: Declared) =>
    mover === undefined || role === 'guarantee' || splitMeasure(measure).part === mover;
  return [ofCluster, ofTestTopic, ofZones, ofFeatures]
    .flatMap((list) => list(run))
    .filter(isRelevant)
    .map((metric) => ({ ...metric, unit: isDuration(metric.measure) ? 'ms' : 'times' }));
}

const ofCluster = ({ faults, otherTopics }: MeasuredRun): Declared[] => [
  outage('produce.longestMs', 'writes unavailable', 'writes were unavailable'),
  { measure: 'produce.unavailableMs', label: 'writes unavailable in total' },
  outage('consume.longestMs', 'reads unavailable', 'reads were unavailable'),
  outage('admin.longestMs', 'administration unavailable', 'admin requests were unavailable'),
  outage('newClients.longestMs', 'new clients unavailable', 'new clients could not connect'),
  ...(otherTopics === null
    ? []
    : [outage('topics.longestOutageMs', 'your topics unavailable', 'your topics were unavailable')]),
  // A run without faults has no recovery. It must not count as a recovery that never happened.
  ...(faults.length === 0 ? [] : [{ measure: 'recovery.fullIsrMs', label: 'time to full ISR' } as const]),
  { measure: 'actions.createTopicsMs', label: 'topic creation' },
  { measure: 'controllers.changes', label: 'controller changes' },
  { measure: 'replication.isrShrinks', label: 'ISR shrinks' },
];

/** Retries may write duplicates without idempotence. */
const ofTestTopic = ({ workload }: MeasuredRun): Declared[] =>
  Object.values(guarantees)
    .filter(({ finding }) => finding !== 'duplicates' || workload.applications.every(isIdempotent))
    .map(({ finding, violation: [noun, rest] }) => guarantee(`safety.${finding}`, `${noun}s ${rest}`));

const ofZones = ({ zones }: MeasuredRun): Declared[] =>
  Object.keys(zones).flatMap((zone) => [
    outage(
      `zones.${zone}.produce.longestMs`,
      `writes unavailable in zone ${zone}`,
      `writes were unavailable in zone ${zone}`,
    ),
    outage(
      `zones.${zone}.consume.longestMs`,
      `reads unavailable in zone ${zone}`,
      `reads were unavailable in zone ${zone}`,
    ),
  ]);

const ofFeatures = (run: MeasuredRun): Declared[] =>
  askFeatures(run, ({ metrics }, result, name) =>
    metrics?.(result, run).map(({ field, ...meaning }) => ({
      measure: `${name}.${field}` as Measure,
      ...meaning,
    })),
  );
