/** Names the setting behind each finding, and the values that help. */

import { ofExpectation } from '../../judge/diagnosis/misses.ts';
import { splitMeasure } from '../../judge/extensions/installed.ts';
import { compareVersions } from '../../model/cluster/mode.ts';
import type { Mirror } from './measure/schema.ts';
import { getSyncIntervals, groupNames, isExactlyOnce, isOn, type SettingName } from './model.ts';
import { spellSetting } from './spelling.ts';

type Changes = Partial<Record<SettingName, string>>;

interface MirrorCause {
  /** For a setting in which the copy differs, the name of that setting. */
  id: string;
  about: 'skipped' | 'reread' | 'copy';
  text: string;
  /** Settings of MirrorMaker that help. */
  changes?: Changes;
  /** What helps besides those. */
  advice?: string;
}

const advisedSeconds = 5;
const advisedFlushMs = 5_000;
const intervals = ['emit.checkpoints.interval.seconds', 'sync.group.offsets.interval.seconds'] as const;

export const listCauses = (mirror: Mirror): MirrorCause[] =>
  [explainBeyondEnd, explainMissingOffsets, explainReread, explainDuplicates, explainAborted]
    .flatMap((explain) => explain(mirror) ?? [])
    .concat(explainDifferences(mirror));

const cite = ({ settings }: Mirror, ...names: SettingName[]): string =>
  names.map((name) => `${name}=${settings[name]}`).join(', ');

/** Those of the intervals that are switched off, or longer than advised. */
const shorten = ({ settings }: Mirror, ...names: SettingName[]): Changes =>
  Object.fromEntries(
    names
      .filter((name) => Number(settings[name]) > advisedSeconds || Number(settings[name]) < 0)
      .map((name) => [name, String(advisedSeconds)]),
  );

const enable = ({ settings }: Mirror, ...names: SettingName[]): Changes =>
  Object.fromEntries(names.filter((name) => !isOn(settings[name])).map((name) => [name, 'true']));

const extrapolatesOffsets = ({ version }: Mirror): boolean => compareVersions(version, '3.4.1') < 0;

function explainBeyondEnd(mirror: Mirror): MirrorCause | undefined {
  const groups = mirror.failover?.groups;
  if (!groupNames.some((group) => groups?.[group].offsets === 'beyond-end')) return undefined;
  const text = 'MirrorMaker committed offsets beyond the end of the copy';
  const cause = { id: 'offsets-beyond-end', about: 'skipped', text } as const;
  if (!extrapolatesOffsets(mirror)) return cause;
  return { ...cause, text: `${text} (KAFKA-12468)`, advice: 'Upgrade MirrorMaker to 3.4.1 or newer.' };
}

function explainMissingOffsets(mirror: Mirror): MirrorCause | undefined {
  const { settings, failover, newGroup, offsetReset } = mirror;
  const about = offsetReset === 'latest' ? 'skipped' : 'reread';
  const reset = `a group without offsets starts at the ${offsetReset === 'latest' ? 'end' : 'beginning'} (auto.offset.reset=${offsetReset})`;
  const findGroups = {
    ...enable(mirror, 'refresh.groups.enabled'),
    ...shorten(mirror, 'refresh.groups.interval.seconds', ...intervals),
  };
  if (getSyncIntervals(settings) === undefined) {
    const switches = enable(mirror, 'sync.group.offsets.enabled', 'emit.checkpoints.enabled');
    const [off] = Object.keys(switches) as SettingName[];
    const text = `MirrorMaker copies no offsets (${off ? cite(mirror, off) : cite(mirror, ...intervals)}), and ${reset}`;
    return { id: 'offset-sync-off', about, text, changes: { ...switches, ...findGroups } };
  }
  const lacksOffsets = (group: 'current' | 'lagging') => failover?.groups[group].offsets === 'missing';
  if (lacksOffsets('current') || lacksOffsets('lagging')) {
    const text = `MirrorMaker did not translate the offsets of an existing group (see mirror-maker.log), and ${reset}`;
    return { id: 'untranslated-offsets', about, text };
  }
  if (newGroup.hasOffsets) return undefined;
  const setting = 'refresh.groups.enabled' in findGroups ? 'enabled' : 'interval.seconds';
  const text = `MirrorMaker had not copied the new group's offsets yet (${cite(mirror, `refresh.groups.${setting}`)}), and ${reset}`;
  return { id: 'new-group', about, text, changes: findGroups };
}

function explainReread(mirror: Mirror): MirrorCause | undefined {
  if (getSyncIntervals(mirror.settings) === undefined || mirror.worst.reread === 0) return undefined;
  return {
    id: 'late-offsets',
    about: 'reread',
    text: `offsets reach the standby cluster late (${cite(mirror, ...intervals)}), and are rounded down (${cite(mirror, 'offset.lag.max')})`,
    changes: shorten(mirror, ...intervals),
  };
}

function explainDuplicates(mirror: Mirror): MirrorCause | undefined {
  const { duplicated, crashes, settings } = mirror;
  if (!duplicated || crashes === 0 || isExactlyOnce(settings)) return undefined;
  const name = 'offset.flush.interval.ms';
  return {
    id: 'old-position',
    about: 'copy',
    text: `after the crash, MirrorMaker resumed at the last position that it had saved, which can be a whole interval old (${cite(mirror, name)})`,
    changes: Number(settings[name]) > advisedFlushMs ? { [name]: String(advisedFlushMs) } : {},
  };
}

function explainAborted(mirror: Mirror): MirrorCause | undefined {
  const name = 'consumer.isolation.level';
  if (!mirror.aborted) return undefined;
  const text = `MirrorMaker copies aborted records as ordinary ones (${cite(mirror, name)})`;
  return { id: 'aborted-records', about: 'copy', text, changes: { [name]: 'read_committed' } };
}

/** The default of `config.properties.exclude`. */
const neverCopied =
  /^(min\.insync\.replicas|unclean\.leader\.election\.enable|message\.timestamp\.(type|difference\.max\.ms))$|throttled\.replicas$/;

function explainDifferences(mirror: Mirror): MirrorCause[] {
  return mirror.differences.map(({ name, primary, standby }): MirrorCause => {
    if (name === 'replication.factor') {
      const text = `the copy has a replication factor of ${standby} instead of ${primary} (${cite(mirror, name)})`;
      const changes = Number(primary) > Number(standby) ? { [name]: primary } : {};
      return { id: name, about: 'copy', text, changes };
    }
    const suspects = neverCopied.test(name)
      ? 'config.properties.exclude'
      : 'config.properties.exclude or sync.topic.configs.enabled';
    const text = `the copy has ${name}=${standby} instead of ${primary} (${suspects})`;
    const advice = adviseTopicSetting(name, primary, standby);
    return { id: name, about: 'copy', text, ...(advice !== undefined && { advice }) };
  });
}

/** @returns undefined if the value of the primary cluster would make the copy less durable */
function adviseTopicSetting(name: string, primary: string, standby: string): string | undefined {
  if (name === 'unclean.leader.election.enable')
    return primary === 'false' ? `Set ${name}=false on the standby brokers.` : undefined;
  // For most settings of a topic, the brokers' default has another name.
  if (name !== 'min.insync.replicas') return `Set ${name}=${primary} on the topic in the standby cluster.`;
  // MirrorMaker creates topics with two replicas by default, and these could then spare no broker.
  return Number(primary) > Number(standby)
    ? `Give all standby topics at least ${Number(primary) + 1} replicas, and then set ${name}=${primary} on the standby brokers.`
    : undefined;
}

/** The advised settings, as the user's file or the command line needs them. */
export function spellChanges(mirror: Mirror, causes: readonly MirrorCause[]): string[] {
  const changes: Changes = Object.assign({}, ...causes.map((each) => each.changes));
  return Object.entries(changes).map(([name, value]) => spellSetting(mirror, name as SettingName, value));
}

/** The standby cluster differs from the primary, or a group resumed at the wrong place. */
export const mirrorDamage = ofExpectation<{ causes: string[] }>({
  yieldsTo: ['lost-records'],
  find({ run, expectation }) {
    const { part, field } = splitMeasure(expectation.measure);
    if (run.mirror === null || part !== 'mirror') return undefined;
    const about = /skipped|reread/.exec(field)?.[0] ?? (/lost|Ms$/.test(field) ? undefined : 'copy');
    const causes = listCauses(run.mirror).flatMap((cause) => (cause.about === about ? cause.id : []));
    return { evidence: { causes }, key: [field, ...causes] };
  },
  word({ evidence: { causes } }, { run }) {
    const found = listCauses(run!.mirror!).filter(({ id }) => causes.includes(id));
    const settings = spellChanges(run!.mirror!, found).join(', ');
    const advice = found.flatMap((each) => each.advice ?? []);
    const evidence = found.map(({ text }) => text);
    return settings === ''
      ? { action: advice[0]?.slice(0, -1), evidence, advice: advice.slice(1) }
      : { action: 'Change the settings of MirrorMaker', evidence, advice: [`Use ${settings}`, ...advice] };
  },
});
