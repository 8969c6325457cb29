/** What a failover has cost, and what it would have cost at the worst moment. */

import { max } from 'd3-array';
import { type Fold, mapResult } from '../../../model/history/measures/fold.ts';
import { ceilMs } from '../../../model/history/measures/time.ts';
import { type GroupName, groupNames, mapGroups } from '../model.ts';
import { followMirror, type MirrorHistory } from './history.ts';
import type { Extent, Moment } from './ledger.ts';
import type { Failover, Mirror } from './schema.ts';

export const measureMirror = (): Fold<Mirror | null> =>
  mapResult(followMirror(), (history) => history && summarize(history));

function summarize(history: MirrorHistory): Mirror {
  const { began, ended, ledger, crashes, newGroupFound, lastOffsets } = history;
  const { version, source, target, file, topic, copy, settings, offsetReset, differences } = began;
  const lost = ended && ledger.measureLoss();
  return {
    version,
    source,
    target,
    topic,
    copy,
    settings,
    offsetReset,
    differences,
    crashes,
    ...(file !== undefined && { file }),
    acknowledged: ledger.acknowledged.primary.size,
    lost: lost?.records ?? null,
    lostMs: lost?.ms ?? null,
    duplicated: ended ? ledger.duplicated.size : null,
    aborted: ended ? ledger.aborted.size : null,
    differentSettings: differences.length,
    newGroup: {
      hasOffsets: newGroupFound !== undefined,
      withoutOffsetsMs: ceilMs((newGroupFound ?? lastOffsets ?? began).timeNs - began.timeNs),
    },
    failover: measureFailover(history),
    worst: findWorst(history),
  };
}

function measureFailover(history: MirrorHistory): Failover | null {
  const { switched, ended, ledger } = history;
  if (switched === undefined || ended === undefined) return null;
  const sinceSwitch = (atNs: number | undefined) =>
    atNs === undefined ? null : ceilMs(atNs - switched.timeNs);
  const groups = mapGroups((group) => {
    const isFinished = !ended.unfinished.includes(group);
    return {
      offsets: classifyOffsets(history, group),
      reread: isFinished ? ledger.measureReread(group).records : null,
      skipped: isFinished ? ledger.countSkipped(group) : null,
    };
  });
  const findMost = (field: 'reread' | 'skipped') => {
    const counts = groupNames.map((group) => groups[group][field]);
    const most = Math.max(...counts.map((count) => count ?? 0));
    return most === 0 && counts.includes(null) ? null : most;
  };
  return {
    isPlanned: switched.isPlanned,
    atMs: ceilMs(switched.timeNs),
    writesMs: sinceSwitch(history.writesResumedNs),
    readsMs: sinceSwitch(history.readsResumedNs),
    reread: findMost('reread'),
    skipped: findMost('skipped'),
    groups,
  };
}

function classifyOffsets(
  { lastOffsets }: MirrorHistory,
  group: GroupName,
): Failover['groups']['new']['offsets'] {
  if (lastOffsets === undefined) return 'missing';
  const offsets = lastOffsets.offsets[group];
  if (offsets.some((offset, partition) => (offset ?? 0) > lastOffsets.ends[partition]!)) return 'beyond-end';
  return offsets.includes(null) ? 'missing' : 'translated';
}

/** The real failover is one of the moments. */
function findWorst({ moments, ledger, ended }: MirrorHistory): Mirror['worst'] {
  const all: Omit<Moment, 'atNs'>[] = [...moments];
  if (ended !== undefined) {
    const hasSwitched = (group: GroupName) =>
      ledger.read[group].standby.size > 0 && !ended.unfinished.includes(group);
    const groups = mapGroups((group) => ({
      reread: ledger.measureReread(group),
      skipped: hasSwitched(group) ? ledger.countSkipped(group) : 0,
    }));
    all.push({ lost: ledger.measureLoss(), groups });
  }
  const lost = findLargest(all.map((each) => each.lost));
  const rereads = mapGroups((group) => findLargest(all.map(({ groups }) => groups[group].reread)));
  const reread = findLargest(Object.values(rereads));
  const groups = mapGroups((group) => ({
    reread: rereads[group].records,
    skipped: max(all, (each) => each.groups[group].skipped) ?? 0,
  }));
  const skipped = Math.max(...Object.values(groups).map((each) => each.skipped));
  return {
    lost: lost.records,
    lostMs: lost.ms,
    reread: reread.records,
    rereadMs: reread.ms,
    skipped,
    groups,
  };
}

const findLargest = (extents: readonly Extent[]): Extent =>
  extents.reduce((a, b) => (b.records > a.records ? b : a), { records: 0, ms: 0 });
