import { formatBytes, formatRate } from '../../base/text/bytes.ts';
import type { Check } from '../../judge/extensions/check.ts';
import type { Feature } from '../../judge/extensions/feature.ts';
import type { ResultsExtension } from '../../judge/extensions/installed.ts';
import type { Measure } from '../../judge/numbers/measures.ts';
import { listLimits } from '../../judge/verdicts/objectives/limits.ts';
import { listLoadStatements } from './checks.ts';
import { events } from './events.ts';
import { type Load, measureLoad, load as schema } from './measure/index.ts';
import { getStrain, summarizeLoad, table } from './summary.ts';
import { drawLoad, type LoadOverTime, trackLoad } from './timeline.ts';

export const load: Feature<Load | null, LoadOverTime> = {
  events,
  schema: schema.default(null),
  measure: measureLoad,
  metrics: () => [
    {
      field: 'producers.outageMs',
      label: 'writes of the load unavailable',
      clause: 'writes of the load were unavailable',
      role: 'outage',
      party: 'kafka',
    },
    { field: 'lost', label: 'acknowledged records of the load lost', role: 'guarantee', owner: 'load' },
    { field: 'before.p99Ms', label: 'p99 latency of the load before the fault' },
    { field: 'catchUpMs', label: 'catch-up of a broker' },
    { field: 'producers.caughtUpMs', label: 'catch-up of the producers' },
  ],
  identity(load) {
    const throttle = load?.requested.replicationThrottle;
    return {
      load: load ? nameLoad(load) : undefined,
      'replication throttle': throttle ? formatRate(throttle) : undefined,
    };
  },
  setting: nameLoad,
  strain: getStrain,
  hasOwnRecords: true,
  summary: summarizeLoad,
  table,
  track: trackLoad,
  draw: drawLoad,
};

const check: Check = {
  id: 'load-carried',
  title: 'The cluster caught up with the load',
  judge: (run) =>
    run.load
      ? listLoadStatements(run.load, run, (field) => listLimits(run).has(`load.${field}` as Measure))
      : [],
};

export const results = {
  features: { load },
  checks: { performance: [check] },
  qualifyAnswer: (_, runs) => ({
    gaps: runs.some(({ load }) => load)
      ? []
      : [{ subject: 'overload and catch-up times', step: 'add --load' }],
  }),
} satisfies ResultsExtension;

declare module '../../base/extension-types.ts' {
  interface AddedResults {
    load: Load | null;
  }
  interface AddedTimelines {
    load?: LoadOverTime;
  }
}

/** "10MB/s,data:1GB": tells different loads apart, without spaces, and without what has its default. */
export function nameLoad(load: Load): string {
  const { bytesPerSecond, dataBytes, capacity, recordBytes, partitions, brokers, consumers } = load.requested;
  return [
    formatRate(bytesPerSecond),
    ...(dataBytes === 0 ? [] : [`data:${formatBytes(dataBytes)}`]),
    ...(capacity === null ? [] : [`capacity:${formatRate(capacity)}`]),
    ...(recordBytes === 1_000 ? [] : [`records:${formatBytes(recordBytes)}`]),
    ...(partitions === 2 * brokers ? [] : [`partitions:${partitions}`]),
    ...(consumers === 1 ? [] : [`consumers:${consumers}`]),
  ]
    .join()
    .replaceAll(' ', '');
}
