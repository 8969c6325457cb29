/** The settings that a cause needs, by the place where they belong. */

import { getChangeKey, isOfCluster, type SettingChange } from '../../judge/diagnosis/changes.ts';
import type { PatchedFile, UnpatchedPart } from '../../judge/formats/patch.ts';
import { spellSetting } from '../../model/cluster/libraries/index.ts';

/** In the order of applying them: brokers need their heartbeats before controllers expect them. */
const places = {
  topic: 'the topics',
  broker: 'brokers',
  controller: 'controllers',
  producer: 'producers',
  consumer: 'consumers',
};

export const findPatchedPath = (
  key: string,
  parts: readonly (PatchedFile | UnpatchedPart)[],
): string | undefined => parts.find(({ covers }) => covers.includes(key))?.path;

/** @param earlier the changes of each earlier cause, which are not listed again */
export function listSettingLines(
  changes: readonly SettingChange[],
  earlier: readonly (readonly SettingChange[])[],
  patched: readonly PatchedFile[],
  unpatched: readonly UnpatchedPart[] = [],
): string[] {
  const distinct = [...new Map(changes.map((change) => [getChangeKey(change), change])).values()];
  const findNumber = (change: SettingChange): number =>
    1 + earlier.findIndex((others) => others.map(getChangeKey).includes(getChangeKey(change)));
  const numbers = [...new Set(changes.map(findNumber))].filter(Boolean).sort();
  const order = Object.keys(places);
  const fresh = distinct
    .filter((change) => findNumber(change) === 0)
    .sort((a, b) => order.indexOf(a.target) - order.indexOf(b.target));
  // A value that producers and consumers share, or brokers and controllers, is named once.
  const bySetting = Map.groupBy(fresh, ({ library, name, value }) => [library, name, value].join());
  const byPlace = Map.groupBy(bySetting.values(), (same) => describePlace(same, patched, unpatched));
  const byRisk = Map.groupBy(
    fresh.filter(({ isRisky }) => isRisky),
    ({ cost }) => cost,
  );
  const hasFile = (change: SettingChange): boolean =>
    findPatchedPath(getChangeKey(change), [...patched, ...unpatched]) !== undefined;
  return [
    ...Array.from(
      byRisk,
      ([cost, same]) =>
        `Before you change ${[...new Set(same.map(({ name }) => name))].join(' and ')}: ${cost}`,
    ),
    ...Array.from(byPlace, ([place, settings]) => {
      const all = settings.flat();
      // Without a file of the brokers, the key `set` of the project file takes these lines.
      if (all.every((each) => isOfCluster(each) && !each.topics && !hasFile(each)))
        return `${place}, set: [${all.map(({ target, name, value }) => `${target}:${name}=${value}`).join(', ')}]`;
      return `${place}, set ${settings.map(([first]) => spellSetting(first!.library, first!.name, first!.value)).join(', ')}`;
    }),
    ...(fresh.some((each) => each.owner === 'service' && each.library === 'java' && !hasFile(each))
      ? [
          'If you use Spring Boot, put each under spring.kafka.producer.properties or spring.kafka.consumer.properties.',
        ]
      : []),
    ...(numbers.length === 0
      ? []
      : [`${fresh.length > 0 ? 'It also needs' : 'It needs'} the settings in ${numbers.join(' and ')}.`]),
  ];
}

function describePlace(
  same: readonly SettingChange[],
  patched: readonly PatchedFile[],
  unpatched: readonly UnpatchedPart[],
): string {
  const { library } = same[0]!;
  const key = getChangeKey(same[0]!);
  const targets =
    (library ? `${library === 'other' ? "your service's" : library} ` : '') +
    same.map(({ target, topics }) => (topics ? `${places[target]} ${topics}` : places[target])).join(' and ');
  const editable = unpatched.filter(({ obstacle }) => obstacle.kind !== 'output');
  const [path, manualPath] = [patched, editable].map((parts) => findPatchedPath(key, parts));
  if (manualPath) return `In ${manualPath} (by hand), for ${targets}`;
  return path ? `In ${path}, for ${targets}` : `For ${targets}`;
}
