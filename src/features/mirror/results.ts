import { pluralize } from '../../base/text/words.ts';
import type { Feature } from '../../judge/extensions/feature.ts';
import type { ResultsExtension } from '../../judge/extensions/installed.ts';
import { describeUnlimited } from '../../reports/objectives/caveats.ts';
import { events } from './events.ts';
import { mirrorDamage } from './explain.ts';
import { measureMirror } from './measure/index.ts';
import { type Mirror, mirror as schema } from './measure/schema.ts';
import { getSyncIntervals, isExactlyOnce, laggingByMs } from './model.ts';
import { answerMirror, describeSkipped, summarizeMirror } from './summary.ts';
import { drawMirror, type MirrorOverTime, trackMirror } from './timeline.ts';

const guarantee = { role: 'guarantee', owner: 'mirror' } as const;

const ofFailover = [
  {
    field: 'failover.writesMs',
    label: 'writes unavailable after the switch',
    role: 'outage',
    party: 'kafka',
  },
  { field: 'failover.readsMs', label: 'reads unavailable after the switch', role: 'outage', party: 'kafka' },
  { field: 'failover.skipped', label: 'records skipped after the switch', ...guarantee },
  { field: 'failover.reread', label: 'records read again after the switch' },
] as const;

export const mirror: Feature<Mirror | null, MirrorOverTime> = {
  events,
  schema: schema.nullable().default(null).describe(schema.description!),
  measure: measureMirror,
  metrics: ({ failover, crashes, settings }) => [
    // A sudden failover always loses the newest records, and a crash repeats some.
    { field: 'lost', label: 'records never copied', ...(failover?.isPlanned !== false && guarantee) },
    {
      field: 'duplicated',
      label: 'records duplicated in the copy',
      ...((crashes === 0 || isExactlyOnce(settings)) && guarantee),
    },
    { field: 'aborted', label: 'aborted records visible in the copy', ...guarantee },
    { field: 'differentSettings', label: 'topic settings not copied', ...guarantee },
    ...(failover === null ? [] : ofFailover),
    { field: 'worst.lostMs', label: 'writes lost at the worst moment', role: 'outage' },
    {
      field: 'worst.rereadMs',
      label: 'writes read again at the worst moment',
      role: 'outage',
      // A sync comes just after a checkpoint or just before it, and the offset of a lagging group is rounded
      // down by up to its lag.
      chanceMs: (getSyncIntervals(settings)?.syncMs ?? 0) + laggingByMs,
    },
  ],
  identity: (mirror) => ({ MirrorMaker: mirror?.version }),
  explainUnmet(mirror, { field }) {
    if (field === 'failover.skipped') return describeSkipped(mirror);
    if (field !== 'lost' || !mirror.lost) return undefined;
    return `${pluralize(mirror.lost, 'acknowledged record')} never arrived in the standby cluster`;
  },
  countLost: ({ lost }) => ({ ofTestTopic: lost }),
  hasOwnRecords: true,
  hasLeftCluster: ({ failover }) => failover !== null,
  summary: (mirror) => ({ own: summarizeMirror(mirror) }),
  answer: answerMirror,
  table: {
    figures: [
      { label: 'Records never copied', read: ({ lost }) => lost },
      { label: 'Records skipped', read: ({ failover }) => failover?.skipped },
      { label: 'Records read again', read: ({ failover }) => failover?.reread },
      { label: 'Reads resumed after the switch', unit: 'ms', read: ({ failover }) => failover?.readsMs },
      { label: 'Lost at the worst moment', unit: 'ms', read: ({ worst }) => worst.lostMs },
      { label: 'Read again at the worst moment', unit: 'ms', read: ({ worst }) => worst.rereadMs },
    ],
  },
  track: trackMirror,
  draw: (_, overTime) => drawMirror(overTime),
};

export const results = {
  features: { mirror },
  diagnosis: { causes: { 'mirror-damage': mirrorDamage } },
  describeFault: ({ kind }) => (kind === 'kill-mirror' ? 'killed MirrorMaker' : undefined),
  qualifyAnswer: (_, runs) => ({
    tolerated: runs.flatMap((run) =>
      describeUnlimited(
        run,
        'mirror.lost',
        run.mirror?.lost,
        'acknowledged record',
        'never reached the standby cluster',
      ),
    ),
  }),
} satisfies ResultsExtension;

declare module '../../base/extension-types.ts' {
  interface AddedResults {
    mirror: Mirror | null;
  }
  interface AddedCauses {
    'mirror-damage': typeof mirrorDamage;
  }
  interface AddedTimelines {
    mirror?: MirrorOverTime;
  }
}
