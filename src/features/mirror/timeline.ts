/** What a failover would have cost at each time of the run, as charts. */

import type { Drawing, Period } from '../../judge/extensions/view.ts';
import { type Fold, mapResult } from '../../model/history/measures/fold.ts';
import { ceilMs } from '../../model/history/measures/time.ts';
import { followMirror } from './measure/history.ts';
import { type GroupName, groupNames, mapGroups } from './model.ts';

export interface MirrorOverTime {
  periods: Period[];
  lostMs: number[];
  rereadMs: Record<GroupName, number[]>;
}

export const trackMirror = (): Fold<MirrorOverTime | null> =>
  mapResult(followMirror(), (history) => {
    if (history === null) return null;
    const { began, moments } = history;
    return {
      periods: moments.map(({ atNs }, i) => ({
        fromMs: ceilMs(moments[i - 1]?.atNs ?? began.timeNs),
        toMs: ceilMs(atNs),
      })),
      lostMs: moments.map(({ lost }) => Math.round(lost.ms)),
      rereadMs: mapGroups((group) => moments.map(({ groups }) => Math.round(groups[group].reread.ms))),
    };
  });

export function drawMirror(overTime: MirrorOverTime | undefined): Drawing {
  if (overTime === undefined) return {};
  const { periods, lostMs, rereadMs } = overTime;
  const ofGroups = groupNames.map((group) => [`${group} group`, rereadMs[group]]);
  return {
    charts: [
      {
        name: 'mirror-lost',
        title: 'Writes that a failover would lose',
        unit: 'ms',
        periods,
        lines: { 'not copied yet': lostMs },
      },
      {
        name: 'mirror-reread',
        title: 'Writes that a group would read again after a failover',
        unit: 'ms',
        periods,
        lines: Object.fromEntries(ofGroups),
      },
    ],
  };
}
