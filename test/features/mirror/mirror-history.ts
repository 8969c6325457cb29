/** Writes the events of a mirror by hand. Record `id` is acknowledged at `id` × 10 ms. */
import type { MirrorEventBody } from '../../../src/features/mirror/events.ts';
import { measureMirror } from '../../../src/features/mirror/measure/index.ts';
import { type GroupName, knownSettings, mapGroups } from '../../../src/features/mirror/model.ts';

export const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);

type Began = Extract<MirrorEventBody, { kind: 'mirror-began' }>;

export function writeMirror({
  settings,
  ...about
}: Partial<Omit<Began, 'settings'>> & { settings?: object } = {}) {
  const fold = measureMirror();
  const ends = [0, 0, 0];
  let timeNs = 0;
  const add = (body: MirrorEventBody) => {
    fold.add({ type: 'event', timeNs, ...body });
    return history;
  };
  const history = {
    add,
    write(ids: number[], region: 'primary' | 'standby' = 'primary') {
      for (const id of ids) {
        timeNs = id * 1e7;
        add({ kind: 'mirror-written', region, ids: [id] });
      }
      return region === 'standby' ? history.copy(ids) : history;
    },
    copy: (ids: number[]) =>
      add({
        kind: 'mirror-arrived',
        records: ids.map((id) => [Math.max(0, id % 3), ends[Math.max(0, id % 3)]!++, id]),
      }),
    read(region: 'primary' | 'standby', byGroup: Partial<Record<GroupName, number[]>>) {
      for (const [group, ids] of Object.entries(byGroup))
        add({ kind: 'mirror-read', group: group as GroupName, region, ids });
      return history;
    },
    /** Each group has the same offset in all partitions. */
    sample: (offsets: Partial<Record<GroupName, number>>) =>
      add({
        kind: 'mirror-offsets',
        offsets: mapGroups((group) => ends.map(() => offsets[group] ?? null)),
        ends: [...ends],
      }),
    switch: (isPlanned = false) => add({ kind: 'mirror-switched', isPlanned }),
    end: (...unfinished: GroupName[]) => add({ kind: 'mirror-ended', unfinished }).measure(),
    measure: () => fold.result()!,
  };
  const defaults = Object.entries(knownSettings).map(([name, { defaultValue }]) => [name, defaultValue]);
  return add({
    kind: 'mirror-began',
    ...{ version: '4.3.1', source: 'a', target: 'b', topic: 't', copy: 'a.t' },
    settings: { ...Object.fromEntries(defaults), 'sync.group.offsets.enabled': 'true', ...settings },
    offsetReset: 'latest',
    differences: [],
    ...about,
  });
}
