/** The numbers in the sections about MirrorMaker. */

import { formatCount } from '../../../src/base/text/words.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import {
  cells,
  common,
  methodWithoutProbe,
  type Read,
  range,
  readFolder,
  select,
  total,
} from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';

export const selectRegions = (name: string, experiment: string): Run[] =>
  select(`regions/${name}`, experiment, { set: [...(readFolder(`regions/${name}`)[0]!.set ?? [])] });

const ofGroup =
  (group: 'current' | 'lagging' | 'new', field: 'reread' | 'skipped'): Read =>
  ({ mirror }) =>
    mirror!.failover!.groups[group][field];

const rows: [experiment: string, label: string, read: Read][] = [
  ['region-lost', 'records never copied', ({ mirror }) => mirror!.lost],
  ['region-lost', 'skipped by the new group', ofGroup('new', 'skipped')],
  ['region-lost', 'read again by the current group', ofGroup('current', 'reread')],
  ['region-lost', 'the same at the worst moment', ({ mirror }) => mirror!.worst.groups.current.reread],
  ['region-lost', 'read again by the lagging group', ofGroup('lagging', 'reread')],
  ['region-lost', 'the same at the worst moment', ({ mirror }) => mirror!.worst.groups.lagging.reread],
  ['region-lost', 'aborted records visible', ({ mirror }) => mirror!.aborted],
  ['region-lost', 'topic settings not copied', ({ mirror }) => mirror!.differentSettings],
  ['region-link-cut', 'records never copied', ({ mirror }) => mirror!.lost],
  ['mirror-maker-crashes', 'records never copied', ({ mirror }) => mirror!.lost],
  ['mirror-maker-crashes', 'records duplicated', ({ mirror }) => mirror!.duplicated],
];

export const regionTraces: Traces = {
  "MirrorMaker's defaults"() {
    const samples = rows.map(([name]) => ['defaults', 'advice'].map((each) => selectRegions(each, name)));
    const planned = selectRegions('planned-move', 'planned-move');
    const [before, after] = samples[0]!.map((runs) =>
      range(runs, ({ mirror }) => mirror!.newGroup.withoutOffsetsMs),
    );
    return {
      figures: [
        ...rows.map(
          ([name, label, read], i) =>
            figure`| \`${name}\` | ${label} | ${cells(samples[i]!, (runs) => range(runs, read, formatCount))} |`,
        ),
        figure`${methodWithoutProbe(...samples.flat())}`,
        figure`MirrorMaker ${common(samples.flat(2), ({ mirror }) => mirror!.version)} copied`,
        figure`had offsets after ${after!} instead of ${before!}`,
        figure`read ${range(planned, ofGroup('lagging', 'reread'), formatCount)} records again. Writes stopped for ${range(planned, ({ mirror }) => mirror!.failover!.writesMs)}.`,
        figure`${methodWithoutProbe(planned)}`,
      ],
      parameters: ['100 records per second', 'The advice was 5 s'],
    };
  },
  'Offsets beyond the end of the copy'() {
    const samples = ['3.4.0', '3.4.1'].map((version) => selectRegions(version, 'region-lost'));
    const describe = (runs: Run[]) => [
      common(runs, ({ mirror }) => mirror!.version),
      total(runs, ({ outcome }) => Number(outcome === 'failed')),
      ...(['skipped', 'reread'] as const).map((field) => range(runs, ofGroup('current', field), formatCount)),
    ];
    return {
      figures: [
        ...samples.map((runs) => figure`| ${describe(runs).join(' | ')} |`),
        figure`${methodWithoutProbe(...samples)}`,
      ],
      versions: ['MirrorMaker 3.4.0', 'MirrorMaker 3.4.1'],
      parameters: ['were 1 s'],
    };
  },
};
