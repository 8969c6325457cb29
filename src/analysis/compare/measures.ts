/**
 * The measures that a comparison tests. For all of them less is better. There are few because each further test makes it harder to
 * find a difference in the others.
 */
import {
  getComparableValue,
  getThresholdMs,
  getUpperBound,
  isOutageOngoing,
  type Measure,
} from '../../results/measures.ts';
import type { Run } from '../../results/run-json.ts';

export interface ComparedMeasure {
  /** The path in run.json. */
  measure: Measure | 'outcome';
  label: string;
  unit: 'ms' | 'times';
  /** A difference by at least so much is no chance, even between single runs. */
  beyondChance?: { ms: number; ratio: number };
}

/** Whether the outages of an experiment depend on chance, such as on where a random fault strikes. */
export const isRandom = (experiment: string): boolean =>
  /^(random-faults|kafkajs-one-send|metadata-backup|migration-.*)$/.test(experiment);

/** Of 3,440 pairs of stored runs of the same experiment in the same cluster, the writes of one differ by so much. */
const beyondChance = { ms: 5_000, ratio: 2 };

export const comparedMeasures: readonly ComparedMeasure[] = [
  {
    measure: 'produce.longestMs',
    label: 'writes unavailable',
    unit: 'ms',
    beyondChance,
  },
  { measure: 'produce.unavailableMs', label: 'writes unavailable in total', unit: 'ms' },
  { measure: 'consume.longestMs', label: 'reads unavailable', unit: 'ms' },
  { measure: 'groups.kafkajs.longestMs', label: 'kafkajs group waited', unit: 'ms' },
  { measure: 'admin.longestMs', label: 'administration unavailable', unit: 'ms' },
  { measure: 'newClients.longestMs', label: 'new clients unavailable', unit: 'ms' },
  { measure: 'pipeline.silenceMs', label: 'pipeline without output', unit: 'ms' },
  { measure: 'app.longestMs', label: 'application unavailable', unit: 'ms' },
  { measure: 'recovery.fullIsrMs', label: 'time to full ISR', unit: 'ms' },
  { measure: 'load.before.p99Ms', label: 'p99 latency of the load before the fault', unit: 'ms' },
  { measure: 'load.catchUpMs', label: 'catch-up of a broker', unit: 'ms' },
  { measure: 'load.producers.caughtUpMs', label: 'catch-up of the producers', unit: 'ms' },
  { measure: 'actions.createTopicsMs', label: 'topic creation', unit: 'ms' },
  { measure: 'controllers.changes', label: 'controller changes', unit: 'times' },
  { measure: 'replication.isrShrinks', label: 'ISR shrinks', unit: 'times' },
  { measure: 'outcome', label: 'failed runs', unit: 'times' },
];

/** The outages of the client libraries that the runs used besides the probe, and of their consumer groups. */
export function listClientMeasures(runs: readonly Run[]): ComparedMeasure[] {
  const clients = new Set(runs.flatMap(({ clients }) => Object.keys(clients)));
  const groups = new Set(runs.flatMap(({ groups }) => Object.keys(groups)));
  const known = new Set<string>(comparedMeasures.map(({ measure }) => measure));
  return [
    ...Array.from(clients, (name) => ({
      measure: `clients.${name}.produce.longestMs` as const,
      label: `${name} could not write`,
      unit: 'ms' as const,
      // Of the libraries in the stored runs, only this one differs by so much with the same settings.
      ...(name !== 'platformatic' && { beyondChance }),
    })),
    ...Array.from(groups, (name) => ({
      measure: `groups.${name}.longestMs` as const,
      label: `${name} group waited`,
      unit: 'ms' as const,
    })),
  ].filter(({ measure }) => !known.has(measure));
}

/** The shortest outage that each of the runs can notice, in ms. A busy machine probes less often. */
export function getCommonThresholdMs(runs: readonly Run[], { measure }: ComparedMeasure): number {
  return measure === 'outcome' ? 0 : Math.max(0, ...runs.map((run) => getThresholdMs(run, measure)));
}

/** What one run measured. */
export interface MeasuredValue {
  /** Infinite if the run ended before a step of the recovery was reached. */
  value: number;
  /** The run ended before the outage did: the true value may be greater. */
  ongoing: boolean;
  /** The greatest possible value, if the test machine stalled and may have missed a longer outage. */
  max?: number;
}

/**
 * The values of the runs that measured it. For the outcome, 1 is a failed run.
 * @param thresholdMs outages up to this length do not count
 */
export function readValues(
  runs: readonly Run[],
  { measure }: ComparedMeasure,
  thresholdMs = 0,
): MeasuredValue[] {
  if (measure === 'outcome') {
    return runs.map(({ outcome }) => ({ value: outcome === 'failed' ? 1 : 0, ongoing: false }));
  }
  return runs.flatMap((run): MeasuredValue[] => {
    // A run without faults has no recovery. It must not count as a recovery that never happened.
    if (run.faults.length === 0 && measure.startsWith('recovery.')) return [];
    const value = getComparableValue(run, measure, thresholdMs);
    if (value === null) return [];
    if (value === Infinity || isOutageOngoing(run, measure)) return [{ value, ongoing: true }];
    const max = getUpperBound(run, measure, value);
    return [{ value, ongoing: false, ...(max > value && { max }) }];
  });
}
