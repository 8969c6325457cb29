/**
 * A cell is what is compared: the runs of an experiment in one mode. If a folder has several Kafka versions
 * or settings, each version and setting is a cell. If each folder has only one, they are compared even if
 * they differ. `compare` does the same with modes.
 *
 * Runs whose probe gave up its attempts after different times are never compared: a patient client notices
 * later that a partition is available again.
 */

import { memoizeByObject } from '../../../base/memoize.ts';
import { placeholder } from '../../../base/secrets/names.ts';
import { shortenText } from '../../../base/text/words.ts';
import { findFaultDurationMs } from '../../formats/fault-duration.ts';
import type { Run } from '../../formats/run-json.ts';
import type { Result } from '../../formats/suite-json.ts';
import { getIdentity, listSetup, nameIdentityKey } from '../../numbers/identity.ts';
import { filterConclusive, getFinalResults } from '../../verdicts/outcomes.ts';
import { parseSetting } from '../tradeoff/setting-values.ts';

export type Cell = ReturnType<typeof groupIntoCells>[number];

export interface MatchOptions {
  /** Compares two folders with one mode each, even if the modes differ. A baseline keeps modes apart. */
  isAcrossModes?: boolean;
}

/** Only conclusive runs count. */
export function matchCells(
  base: readonly Result[],
  head: readonly Result[],
  { isAcrossModes }: MatchOptions = {},
) {
  const [before, after] = [base, head].map((side) => new Set(side.map(({ mode }) => mode)));
  const ignoresMode = isAcrossModes && before!.size === 1 && after!.size === 1;
  const conclusive = [base, head].map((results) => filterConclusive(getFinalResults(results)));
  const subjectOf = ({ experiment, mode, run }: Result) =>
    `${experiment} ${ignoresMode ? '' : mode} ${run!.workload.probeTimeoutMs}`;
  const bySubject = conclusive.map((side) => Map.groupBy(side, subjectOf));
  const cells = [...new Set(bySubject.flatMap((side) => [...side.keys()]))]
    .flatMap((subject) => groupIntoCells(bySubject.map((side) => side.get(subject) ?? [])))
    .sort((a, b) => (cellName(a) < cellName(b) ? -1 : 1));
  const onlyBase = cells.filter((cell) => cell.head.length === 0);
  const onlyHead = cells.filter((cell) => cell.base.length === 0);
  const differing = onlyBase.flatMap((base) => {
    const head = onlyHead.find(
      (other) =>
        other.experiment === base.experiment &&
        other.mode === base.mode &&
        getPatienceMs(other) !== getPatienceMs(base),
    );
    return head === undefined ? [] : { base, head };
  });
  const isDiffering = (cell: Cell) => differing.some(({ base, head }) => cell === base || cell === head);
  return {
    both: cells.filter((cell) => cell.base.length > 0 && cell.head.length > 0),
    onlyBase: onlyBase.filter((cell) => !isDiffering(cell)),
    onlyHead: onlyHead.filter((cell) => !isDiffering(cell)),
    /** Experiments whose probe gave up its attempts after different times. */
    differing,
  };
}

/** After which time the probe gave up an attempt. */
export const getPatienceMs = ({ base, head }: Cell) => [...base, ...head][0]!.workload.probeTimeoutMs;

/** "kill-leader kraft", "kill-leader kraft 3.9.2 broker:broker.session.timeout.ms=4000". */
export function cellName({ experiment, mode, headMode = mode, variant }: Cell): string {
  return [experiment, mode === headMode ? mode : `${mode} -> ${headMode}`, ...variant].join(' ');
}

/** A baseline compares each of its runs with many nights. */
const recallIdentity = memoizeByObject(getIdentity);

/** @param sides the results of one experiment and mode in BASE and in HEAD */
function groupIntoCells(sides: readonly (readonly Result[])[]) {
  const readSettings = ({ set = [] }: Result) => set.toSorted().join(' ') || '(no settings)';
  const readIdentity = Object.keys(getIdentity(sides.flat()[0]!.run!)).map(
    (name) => (result: Result) => `${nameIdentityKey(name)} ${recallIdentity(result.run!)[name] ?? 'none'}`,
  );
  // A longer fault causes a longer outage, which is no regression.
  const hasOtherDurations = new Set(sides.flat().map(findFaultDurationMs)).size > 1;
  const properties = [({ kafkaVersion }: Result) => kafkaVersion, readSettings, ...readIdentity].filter(
    (read) =>
      sides.some((side) => new Set(side.map(read)).size > 1) || (read === readSettings && hasOtherDurations),
  );
  const variantOf = (result: Result) => properties.map((read) => read(result));
  const keyOf = (result: Result) => variantOf(result).join('\n');
  return [...Map.groupBy(sides.flat(), keyOf)].map(([key, [first]]) => {
    const [base, head] = sides.map((side) => side.filter((result) => keyOf(result) === key)) as [
      Result[],
      Result[],
    ];
    const settingsOf = (results: readonly Result[]) => [...new Set(results.flatMap(({ set = [] }) => set))];
    return {
      experiment: first!.experiment,
      mode: first!.mode,
      headMode: head[0]?.mode,
      /** The version and settings, if there are other cells of this experiment and mode. */
      variant: variantOf(first!),
      base: base.map(({ run }) => run!),
      head: head.map(({ run }) => run!),
      /** The runs of `head` that took place because an earlier one looked worse. */
      repetitions: head.filter(({ isRepetition }) => isRepetition).map(({ run }) => run!),
      provedChecks: head.flatMap(({ provedChecks = [] }) => provedChecks),
      /** The settings of the runs, each `role:key=value`. */
      set: { base: settingsOf(base), head: settingsOf(head) },
    };
  });
}

const maxValueLength = 40;

/**
 * How the clusters and workloads of the two sides differ, the settings of the runs first: "Kafka 3.9.2 ->
 * 4.3.1", "controller:broker.session.timeout.ms (default) -> 4000".
 */
export function findDifferences({ base, head, set }: Cell): string[] {
  const [before, after] = [readFacts(base, set.base), readFacts(head, set.head)];
  const settings = [...set.base, ...set.head, ...[...selectConfigured(base), ...head].flatMap(listSetup)].map(
    (text) => nameAndValue(text)[0],
  );
  const differences = [...new Set(['mode', 'Kafka', ...settings, ...before.keys()])].flatMap((name) => {
    // A setting that only one of two versions has is no difference, unless somebody set it.
    const missing = settings.includes(name) ? '(default)' : undefined;
    const [was, is] = [before.get(name) ?? missing, after.get(name) ?? missing];
    if (was === is && settings.includes(name) && was?.includes(placeholder))
      return `${name} is hidden and may differ`;
    return was === undefined || is === undefined || was === is
      ? []
      : `${name} ${shortenText(was, maxValueLength)} -> ${shortenText(is, maxValueLength)}`;
  });
  // Controllers get some settings from the brokers' file.
  const copies = differences.map((text) => `controller:${text}`);
  return [
    ...findChangedTopics(base.at(-1), head[0]),
    ...differences.filter((text) => !copies.includes(text)),
  ];
}

function findChangedTopics(base: Run | undefined, head: Run | undefined): string[] {
  const earlier = new Map(base?.setup?.topics.map((topic) => [topic.name, topic]));
  return (head?.setup?.topics ?? []).flatMap((topic) => {
    const old = earlier.get(topic.name);
    if (old === undefined) return `new topic ${topic.name}`;
    const [before, after] = [old, topic].map(
      ({ config, replicationFactor }): Record<string, string> => ({
        replicas: `${replicationFactor}`,
        ...config,
      }),
    );
    return Object.keys({ ...before, ...after })
      .filter((key) => before![key] !== after![key])
      .map(
        (key) =>
          `${key} of topic ${topic.name} ${before![key] ?? '(default)'} -> ${after![key] ?? '(default)'}`,
      );
  });
}

/** A baseline keeps the configuration of its newest runs only. */
function selectConfigured(runs: readonly Run[]): readonly Run[] {
  const configured = runs.filter(({ cluster }) => Object.keys(cluster.effectiveConfig).length > 0);
  return configured.length > 0 ? configured : runs;
}

/** Facts about the runs by name, each with all its values. */
function readFacts(runs: readonly Run[], set: readonly string[]): Map<string, string> {
  const newest = selectConfigured(runs);
  const facts = newest.flatMap(listFacts);
  const reported = new Set(facts.map(([name]) => name));
  // The value that a broker reports is the effective one.
  const unreported = [...set, ...newest.flatMap(listSetup)]
    .map(nameAndValue)
    .filter(([name]) => !reported.has(name));
  const byName = Map.groupBy([...facts, ...unreported], ([name]) => name);
  return new Map(
    [...byName].map(([name, same]) => [name, [...new Set(same.map(([, value]) => value))].sort().join(', ')]),
  );
}

/** Their ports are different in every run, or they only repeat the mode. */
const addressSettings =
  /^(advertised\.listeners|zookeeper\.connect|process\.roles|controller\.(quorum\.voters|listener\.names))$/;

function listFacts(run: Run): [string, string][] {
  const { kafkaVersion, mode, harness, client, workload, cluster } = run;
  const roles = Map.groupBy(
    cluster.nodes.flatMap((node) => node.roles),
    (role) => role,
  );
  const settings = Object.values(cluster.effectiveConfig)
    .flatMap((config) => Object.entries(config))
    .filter(([key]) => !addressSettings.test(key));
  return [
    ['Kafka', kafkaVersion],
    ['mode', mode],
    ['kafka-chaos', harness.version],
    ['client', client],
    ['acks', workload.acks],
    ['probe interval', `${workload.intervalMs} ms`],
    ['partitions', String(workload.partitions)],
    ...Object.entries(getIdentity(run)).map(([key, value]): [string, string] => [
      nameIdentityKey(key),
      value,
    ]),
    ...[...roles].map(([role, nodes]): [string, string] => [`${role} nodes`, String(nodes.length)]),
    ...settings.map(([key, value]): [string, string] => [key, value ?? '(not set)']),
  ];
}

/**
 * Brokers report their settings by key alone. They report `broker.session.timeout.ms` too, but the
 * controllers' value may differ, so settings of other roles keep the role in their name.
 */
function nameAndValue(text: string): [string, string] {
  const { role, key, value } = parseSetting(text);
  return [role === 'broker' ? key : `${role}:${key}`, value];
}
