/** Reads `--mirror-config`: an mm2.properties, or Strimzi's KafkaMirrorMaker2. */

import { nameInErrors, UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { isYaml } from '../../../base/text/parse-yaml.ts';
import { readTextFile } from '../../../base/text/read-text-file.ts';
import { shortenList } from '../../../base/text/words.ts';
import { parseProperties, refuseStrayLines } from '../../../kafka/access/property-lines.ts';
import { checkValues } from '../../../kafka/setup/check-values.ts';
import { mirrorForms } from '../../../model/cluster/setting-forms.ts';
import { isOn, knownSettings, type SettingName } from '../model.ts';
import { explainMisspelling, spellSetting } from '../spelling.ts';
import type { MirrorFile } from './options.ts';
import { isForeign, readEffectiveSettings } from './properties.ts';
import { readStrimziMirrors } from './strimzi.ts';

/** They would leave out the topic of the run, its groups, or its first records. */
const filterKey =
  /(^|\.)((topics|groups)(\.(exclude|blacklist))?|(topic|group)\.filter\.class|auto\.offset\.reset)$/;
/** A run does not need them. */
const accessKey = /(^|\.)(bootstrap|security|ssl|sasl|config\.providers|clusters|listeners|rest)\b/;

/**
 * Reads all enabled flows with their settings as they are written. A run tests the first.
 * @throws UsageError if the file cannot be read, or has no flow from one cluster to another
 */
export function readMirrorFlows(path: string, say: Say): MirrorFile[] {
  const text = readTextFile(path, { allowLatin1: true, maxMegabytes: 8 });
  return nameInErrors(path, () => {
    if (!isYaml(text, path)) return readProperties(text, say);
    const flows = readStrimziMirrors(text, say);
    for (const { settings } of flows) checkValues(mirrorForms, settings, text);
    return flows;
  });
}

/** The first flow, with the settings that a run can use. */
export function readMirrorFile(path: string, say: Say): MirrorFile {
  const remark = (line: string) => say(`${path}: ${line}`);
  const file = readMirrorFlows(path, remark)[0]!;
  const entries = Object.entries(file.settings);
  const list = (matches: (key: string, value: string) => boolean) =>
    shortenList(entries.flatMap(([key, value]) => (matches(key, value) ? key : [])).join(', '));
  const filters = list(
    (key, value) => filterKey.test(key) && !(value === '.*' && /(topics|groups)$/.test(key)),
  );
  if (filters !== '')
    remark(`the run copies the whole of its own topic, and its own groups, so it ignores ${filters}`);
  const foreign = list((key, value) => isForeign(key, value) && !accessKey.test(key));
  if (foreign !== '')
    remark(`the run uses the defaults of ${foreign}, because their values refer to your own installation`);
  const kept = entries.filter(([key, value]) => !isForeign(key, value) && !filterKey.test(key));
  const result = { ...file, settings: Object.fromEntries(kept) };
  const misspellings = kept.flatMap(([key]) => explainMisspelling(key) ?? []);
  for (const line of [...misspellings, ...listMisplaced(result)]) remark(line);
  return result;
}

/** MirrorMaker reads the settings of its worker and of its consumer only in certain places. */
function listMisplaced(file: MirrorFile): string[] {
  const effective = readEffectiveSettings(file, file.settings);
  return Object.entries(knownSettings).flatMap(([key, { of, defaultValue }]) => {
    const name = key as SettingName;
    if (of.endsWith('Connector') || effective[name] !== defaultValue) return [];
    const [, value] =
      Object.entries(file.settings).find(
        ([written, each]) => written.endsWith(name) && each !== defaultValue,
      ) ?? [];
    if (value === undefined) return [];
    return `${name} has no effect on copying where it stands; write ${spellSetting(file, name, value)}`;
  });
}

function readProperties(text: string, say: Say): MirrorFile[] {
  const entries = Object.entries(
    Object.fromEntries(parseProperties(text).map(({ key, value }) => [key, value])),
  );
  const aliases = Object.fromEntries(entries).clusters?.split(/\s*,\s*/);
  if (aliases === undefined)
    throw new UsageError(
      'the file has no line such as "clusters = primary, standby"; pass the mm2.properties of a dedicated MirrorMaker, or a KafkaMirrorMaker2 of Strimzi',
    );
  // The alias of a cluster can have any name.
  refuseStrayLines(text, /^[a-z]+$|^[\w>-]+\./);
  const unresolved = checkValues(mirrorForms, Object.fromEntries(entries), text);
  const unclear = unresolved.find(({ key }) => /^clusters$|->[^.]+\.enabled$/.test(key));
  if (unclear !== undefined)
    throw new UsageError(
      `${unclear.place}: ${unclear.key} decides which flows run, so replace its placeholder with the actual value`,
    );
  const [flow, ...others] = entries.flatMap(([key, value]) => {
    const [, source = '', target = ''] = /^(.+)->(.+)\.enabled$/.exec(key) ?? [];
    const isFlow = aliases.includes(source) && aliases.includes(target) && source !== target;
    return isFlow && isOn(value) ? { source, target } : [];
  });
  if (flow === undefined)
    throw new UsageError(
      'no flow between the clusters is enabled; the file needs a line "SOURCE->TARGET.enabled = true" with two aliases of "clusters"',
    );

  if (others.length > 0)
    say(
      `several flows are enabled, and the run tests only ${flow.source}->${flow.target}, whose line comes first`,
    );
  return [flow, ...others].map(({ source, target }) => {
    const isOfOthers = (key: string) =>
      key.includes('->')
        ? !key.startsWith(`${source}->${target}.`)
        : aliases.some((alias) => alias !== source && alias !== target && key.startsWith(`${alias}.`));
    const settings = Object.fromEntries(entries.filter(([key]) => !isOfOthers(key)));
    return { source, target, settings, file: 'properties' };
  });
}
