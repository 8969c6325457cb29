/** Metrics: the measures by which runs are compared. For all of them, less is better. */
import { guarantees } from './guarantees.ts';
import type { Measure, MeasuredRun } from './measures.ts';

export interface Metric {
  measure: Measure;
  /** Says whose outage or records it is, such as "java could not write" or "inputs lost by the pipeline". */
  label: string;
  unit: 'ms' | 'times';
  /**
   * The gate judges every metric with a role, even in a single run. The others need repeated runs.
   * - `guarantee`: counts violations of something that this run promises, so it should be 0.
   * - `outage`: the longest time in which somebody was not served.
   */
  role?: 'guarantee' | 'outage';
  /** Whose records a guarantee covers. Missing for the records of the test topic as a whole. */
  owner?: string;
  /** An outage can be this much longer by chance, because a timeout of the client expires in some runs and not in others. */
  chanceMs?: number;
}

const outage = (measure: Measure, label: string): Metric => ({ measure, label, unit: 'ms', role: 'outage' });
const guarantee = (measure: Measure, label: string, owner?: string): Metric => ({
  ...{ measure, label, unit: 'times', role: 'guarantee' },
  ...(owner !== undefined && { owner }),
});

/** The metrics that apply to a run. The run may still lack the value of one. */
export function listMetrics(run: MeasuredRun): Metric[] {
  return [ofCluster, ofTestTopic, ofZones, ofClients, ofGroups, ofApplication, ofPipeline, ofLoad].flatMap(
    (list) => list(run),
  );
}

const ofCluster = ({ faults, otherTopics }: MeasuredRun): Metric[] => [
  outage('produce.longestMs', 'writes unavailable'),
  { measure: 'produce.unavailableMs', label: 'writes unavailable in total', unit: 'ms' },
  outage('consume.longestMs', 'reads unavailable'),
  outage('admin.longestMs', 'administration unavailable'),
  outage('newClients.longestMs', 'new clients unavailable'),
  ...(otherTopics === null ? [] : [outage('topics.longestOutageMs', 'your topics unavailable')]),
  // A run without faults has no recovery. It must not count as a recovery that never happened.
  ...(faults.length === 0
    ? []
    : [{ measure: 'recovery.fullIsrMs', label: 'time to full ISR', unit: 'ms' } as const]),
  { measure: 'actions.createTopicsMs', label: 'topic creation', unit: 'ms' },
  { measure: 'controllers.changes', label: 'controller changes', unit: 'times' },
  { measure: 'replication.isrShrinks', label: 'ISR shrinks', unit: 'times' },
];

type Application = MeasuredRun['workload']['applications'][number];

/** Java producers are idempotent by default. */
const isIdempotent = ({ client, idempotent = client.startsWith('java') }: Application): boolean => idempotent;

/** Retries may write duplicates without idempotence. */
const ofTestTopic = ({ workload }: MeasuredRun): Metric[] =>
  Object.values(guarantees)
    .filter(({ finding }) => finding !== 'duplicates' || workload.applications.every(isIdempotent))
    .map(({ finding, violation: [noun, rest] }) => guarantee(`safety.${finding}`, `${noun}s ${rest}`));

const ofZones = ({ zones }: MeasuredRun): Metric[] =>
  Object.keys(zones).flatMap((zone) => [
    outage(`zones.${zone}.produce.longestMs`, `writes unavailable in zone ${zone}`),
    outage(`zones.${zone}.consume.longestMs`, `reads unavailable in zone ${zone}`),
  ]);

const ofClients = ({ clients, workload }: MeasuredRun): Metric[] =>
  Object.keys(clients).flatMap((name) => [
    {
      ...outage(`clients.${name}.produce.longestMs`, `${name} could not write`),
      // In some runs, this library waits for its request timeout before it looks for the new leader.
      ...(name === 'platformatic' && { chanceMs: 30_000 }),
    },
    guarantee(`clients.${name}.safety.lost`, `acknowledged records of ${name} lost`, name),
    ...(workload.applications.some((each) => each.client === name && isIdempotent(each))
      ? [
          guarantee(`clients.${name}.safety.duplicates`, `records of ${name} duplicated`, name),
          guarantee(`clients.${name}.safety.reordered`, `records of ${name} out of order`, name),
        ]
      : []),
  ]);

const ofGroups = ({ groups }: MeasuredRun): Metric[] =>
  Object.keys(groups).flatMap((name) => [
    // If a fault happens to hit its coordinator, a group can wait for a whole session or rebalance timeout.
    { ...outage(`groups.${name}.longestMs`, `${name} group waited`), chanceMs: 60_000 },
    // The guarantees of the test topic cover the kafkajs group.
    ...(name === 'kafkajs'
      ? []
      : [
          guarantee(`groups.${name}.safety.undelivered`, `records never delivered to ${name}`, name),
          guarantee(`groups.${name}.safety.skipped`, `records skipped by ${name}`, name),
        ]),
  ]);

const ofApplication = ({ app }: MeasuredRun): Metric[] =>
  app === null ? [] : [outage('app.longestMs', 'application unavailable')];

function ofPipeline({ pipeline }: MeasuredRun): Metric[] {
  if (pipeline === null) return [];
  const own = (measure: Measure, label: string) => guarantee(measure, label, 'pipeline');
  return [
    outage('pipeline.silenceMs', 'pipeline without output'),
    own('pipeline.lost', 'inputs lost by the pipeline'),
    own('pipeline.lostByKafka', 'acknowledged inputs lost by Kafka'),
    own('pipeline.malformed', 'inputs with malformed output'),
    own('pipeline.aborted', 'aborted inputs in the output'),
    ...(pipeline.state === 'behind' ? [] : [own('pipeline.late', 'inputs stuck in the pipeline')]),
    ...(pipeline.expect === 'exactly-once'
      ? [own('pipeline.duplicated', 'inputs duplicated by the pipeline')]
      : []),
    ...(pipeline.problems === null ? [] : [own('pipeline.violations', 'problems found by your check')]),
    ...(pipeline.anyOrder ? [] : [own('pipeline.reordered', 'inputs reordered by the pipeline')]),
  ];
}

function ofLoad({ load }: MeasuredRun): Metric[] {
  if (load === null) return [];
  return [
    outage('load.producers.outageMs', 'writes of the load unavailable'),
    guarantee('load.lost', 'acknowledged records of the load lost', 'load'),
    { measure: 'load.before.p99Ms', label: 'p99 latency of the load before the fault', unit: 'ms' },
    { measure: 'load.catchUpMs', label: 'catch-up of a broker', unit: 'ms' },
    { measure: 'load.producers.caughtUpMs', label: 'catch-up of the producers', unit: 'ms' },
  ];
}
