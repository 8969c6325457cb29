/**
 * Up to 0.2.0, some facts were stored only in sentences. This file reads them from the wording of those
 * versions, and adds them as fields. No other code may decide anything from a message of kafka-chaos.
 */
import { renameLabel } from './names.ts';

// biome-ignore lint/suspicious/noExplicitAny: the schema of the present version checks the result
export type Stored = any;

/** Returns the fields to add. */
type Reader = (stored: Stored) => object | false | '' | undefined;

/** By the kind of the event. run.json has lists of the same items. */
const readers = {
  action({ what, detail }) {
    const levels = Array.from(`${detail}`.matchAll(/([\w.]+) from [\d.]+ to ([\d.]+)/g), ([, name, to]) => [
      name,
      to,
    ]);
    return (
      ['finalize', 'raise-protocol'].includes(what) &&
      levels.length > 0 && { raised: Object.fromEntries(levels) }
    );
  },
  finding({ statement, text }) {
    const group = /^group (\S+) /.exec(text)?.[1];
    const partitions = statement === 'topic-records' && `${text}`.match(/[\w.-]+-\d+(?=[ ,]|$)/g);
    return { ...(group && { group }), ...(partitions && { partitions: [...partitions] }) };
  },
  trouble({ what }) {
    const task = /^(roll|finalize|raise-protocol|migrate|revert)\b/.exec(what)?.[0];
    // The restarted node comes first: "cannot restart broker-2 while broker-1 is down".
    const node = /(?<![\w-])(broker|controller|node)-\d+(?![\w-])/.exec(what)?.[0];
    return task && { task, ...(node && { node }) };
  },
  note: ({ what }) => / after "Closed connection"/.test(what) && { hasProxyError: true },
} satisfies Record<string, Reader>;

const readPrediction: Reader = ({ because }) => {
  const [, key, value] = /^([\w.]+)[ =](\d+)/.exec(because) ?? [];
  return key && { setting: `${key}=${value}` };
};

const readRisk: Reader = ({ name, problem }) => {
  const names = name === 'too-few-replicas' && /writes to (.+?)(?: and [\d,]+ more)? fail/.exec(problem)?.[1];
  return names && { fragileTopics: names.split(', ') };
};

/** The titles of the checks that could fail, by their ids. A check without an id is compared by its title. */
const titles = {
  'topics-writable': /^Topics writable while/,
  'topics-replicated': /^No topic unavailable because/,
  serving: /^Writes (and reads )?available at the end/,
  'clients-work': /^Your clients still work/,
  command: /^Command succeeded/,
  'test-records': /^No acknowledged record lost/,
  'no-crash': /^No node crashed/,
  inventory: /^(Topics, configurations|No topic, setting)/,
  'healthy-after': /^Cluster healthy at the end/,
  steps: /^All steps completed/,
  migration: /^At the end, all brokers use KRaft/,
  versions: /^Every node on Kafka/,
  features: /^Features upgraded/,
  rollback: /^Rollback to/,
  'replicas-in-sync': /^All replicas in sync/,
  'fault-experiments': /^No fault experiment/,
  'load-carried': /^The cluster caught up with a load/,
  'load-speed': /^Median latency and CPU time/,
  'service-guarantee': /^Service: /,
  'topic-records': /^No topic lost records/,
  'unread-records': /^No group lost unread records/,
  'new-clients': /^New clients can connect/,
  'permissions-kept': /^No permission was/,
  'safe-restarts': /^Each broker was in sync/,
  'writes-resume': /^Your producers resumed/,
  'groups-resume': /^Your consumer groups resumed/,
  latency: /^Writes as fast as before/,
  'limit:produce.longestMs': /^Within the limit: writes unavailable$/,
  'limit:consume.longestMs': /^Within the limit: reads unavailable$/,
};

const readCheck: Reader = ({ title, passed }) => {
  const id =
    passed === false && Object.entries(titles).find(([, old]) => old.test(renameLabel(`${title}`)))?.[0];
  return id && { id };
};

/** The reasons of gaps, by what the gap needs. */
const gapReasons = {
  'cluster-copy': /^(--topics was not given|the file of --topics|your files do not (have|show))/,
  permissions: /the login of "init" had no|^its login had no/,
  'client-config': /^no --client-config sets it/,
  acks: /^your client settings do not include acks/,
  client: /^the rehearsal had neither --client/,
  load: /^the rehearsal had no --load/,
};

const minorGapSubjects = [
  /survives? the loss of a rack$|^the racks of/,
  /MirrorMaker('s | copies)/,
  /^(removed controllers that|an unfinished migration|a \/migration znode)/,
];

const readGap: Reader = ({ subject, reason }) => {
  const needs = Object.entries(gapReasons).find(([, old]) => old.test(reason))?.[0];
  const isMinorInUpgrade = minorGapSubjects.some((old) => old.test(subject));
  return { ...(needs && { needs }), ...(isMinorInUpgrade && { isMinorInUpgrade }) };
};

/** Changes the value at a path, or each item of a list there. What is missing or damaged stays as it is. */
export function update(stored: Stored, path: string, change: (value: Stored) => Stored): Stored {
  if (Array.isArray(stored)) return stored.map((each) => update(each, path, change));
  if (path === '') return change(stored);
  const [field = '', ...rest] = path.split('.');
  return isObject(stored) && field in stored
    ? { ...stored, [field]: update(stored[field], rest.join('.'), change) }
    : stored;
}

const isObject = (value: Stored): boolean => typeof value === 'object' && value !== null;

const addFields = (stored: Stored, path: string, read: Reader): Stored =>
  update(stored, path, (item) => (isObject(item) ? { ...read(item), ...item } : item));

const places: Record<string, Reader> = {
  actions: readers.action,
  'change.findings': readers.finding,
  'harness.troubles': readers.trouble,
  'harness.notes': readers.note,
  predicted: readPrediction,
  'decision.checklist': readCheck,
  'assessment.risks': readRisk,
};

/** For run.json, suite.json, and the facts in the header of a history. */
export const readSentences = (file: Stored): Stored =>
  Object.entries(places).reduce((stored, [path, read]) => addFields(stored, path, read), file);

/** In origin.json, suite.json, upgrade.json, and run.json or the facts of a history. */
const gapPlaces = ['', 'assessment.', 'configuration.preflight.', 'objectives.', 'decision.'];

/** The formats kept their versions when gaps got these fields. */
export const readGapSentences = (file: Stored): Stored =>
  gapPlaces.reduce((stored, place) => addFields(stored, `${place}notChecked`, readGap), file);

export const readEventSentences = <T extends { kind: string }>(entry: T): T =>
  entry.kind in readers ? addFields(entry, '', readers[entry.kind as keyof typeof readers]) : entry;

/** From the title of a suite, and the commands of its runs. */
export function readSelection(what: Stored, runs: Stored): object {
  const suite = /^suite (\S+)$/.exec(what)?.[1];
  const isOfRun = /^suite /.test(what) || runs?.some?.((each: Stored) => /^run /.test(each?.command));
  return isOfRun ? { selection: suite === undefined ? {} : { suite } } : {};
}
