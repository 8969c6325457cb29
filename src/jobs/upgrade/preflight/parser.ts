/** Gives the brokers' configuration to Kafka's parser, as it is today and after each restart. */

import { maskSetting } from '../../../base/secrets/mask-settings.ts';
import { isSiteSpecific } from '../../../kafka/setup/broker-properties.ts';
import type { BrokerConfigFile } from '../../../kafka/setup/read-setup.ts';
import type { Coordination } from '../../../model/cluster/migration.ts';
import type { Properties } from '../model/edit.ts';
import { findRefusal, type Release, type Releases } from './ask-kafka.ts';
import { type Inspection, listNames, type SetupProblem, type Upgrade } from './finding.ts';
import { completeConfiguration, listenerKeys, omitKeys, selectParsable } from './parser-input.ts';
import { withBridgeProtocol } from './protocol-version.ts';

interface Stage {
  /** Completes "no broker starts". */
  name: string;
  release: Release;
  coordinatedBy: Coordination;
  file: BrokerConfigFile;
  /** The brokers run like this now. */
  isToday?: boolean;
}

interface BrokerFiles {
  today: BrokerConfigFile | undefined;
  /** For the new version. */
  next: BrokerConfigFile;
}

/** The parser stops at its first objection, and each objection costs another JVM. */
const maxRefusals = 5;

export async function askParser(
  files: BrokerFiles,
  upgrade: Upgrade,
  releases: Releases,
): Promise<Inspection> {
  const stages = listStages(files, upgrade, releases);
  const { findings, notChecked }: Inspection = { findings: [], notChecked: [] };
  const findUnresolved = ({ settings }: BrokerConfigFile): string | undefined =>
    listenerKeys.find((key) => key in settings && !(key in selectParsable(settings, releases)));
  const unresolved = stages.map(({ file }) => findUnresolved(file)).find(Boolean);
  if (unresolved) notChecked.push({ subject: 'your listeners', reason: `${unresolved} has a placeholder` });
  const omitted = new Set<string>();
  const select = (file: BrokerConfigFile): Properties => {
    // Strimzi's operator writes the real listeners.
    const hasListeners = file.settings.listeners && !file.cluster && !findUnresolved(file);
    const isOmitted = (key: string): boolean =>
      omitted.has(key) || (!hasListeners && listenerKeys.includes(key));
    return omitKeys(selectParsable(file.settings, releases), isOmitted);
  };

  while (stages[0] !== undefined && findings.length + notChecked.length < maxRefusals) {
    const { name, release, coordinatedBy, file, isToday } = stages[0];
    const given = select(file);
    const refusal = await findRefusal(release, completeConfiguration(given, coordinatedBy));
    if (refusal === undefined) {
      stages.shift();
      continue;
    }
    const message = maskValues(refusal, given);
    const named = findNamedKeys(message, file.settings);
    const suspects = named.filter((key) => key in given);
    const isOfListeners = named.some((key) => listenerKeys.includes(key)) || /listener/i.test(message);
    const subject = listNames(named) || (isOfListeners ? 'your listeners' : 'your broker configuration');
    // The brokers run today, so their start script may add ids, addresses and logins. The test cluster gets
    // all other settings as they are written, and would not boot.
    const mayBeIncomplete = isToday && (named.length === 0 || isOfListeners || named.some(isSiteSpecific));
    if (!mayBeIncomplete && suspects.length === named.length) {
      const problem = `no broker starts ${name}: ${message}`;
      findings.push({ severity: 'blocking', problem, ...suggestRemedy(message, named, subject) });
    } else {
      const reason = `the file seems to be incomplete, or to get values from elsewhere (${message})`;
      notChecked.push({ subject: isOfListeners ? 'your listeners' : subject, reason });
    }
    const next = [...suspects, ...(isOfListeners ? listenerKeys : [])].filter((key) => key in given);
    if (next.length === 0) break;
    for (const key of next) omitted.add(key);
  }
  const reason = "Kafka's parser stopped at an earlier error";
  notChecked.push(...stages.map(({ name }) => ({ subject: `your other settings ${name}`, reason })));
  return { findings, notChecked };
}

function suggestRemedy(
  message: string,
  keys: string[],
  subject: string,
): Pick<SetupProblem, 'remedy' | 'edit'> {
  const isSingleValue = keys.length === 1 && /^Invalid value|must not be empty/.test(message);
  if (!isSingleValue) return { remedy: `correct ${subject} accordingly` };
  return { remedy: 'correct the value, or remove it to use the default', edit: { [keys[0]!]: null } };
}

function listStages(
  { today, next }: BrokerFiles,
  upgrade: Upgrade,
  { before, bridge = before, after }: Releases,
): Stage[] {
  const { from, via = from, to, mode } = upgrade;
  const name = `with Kafka ${to}`;
  const last: Stage = {
    name,
    release: after,
    coordinatedBy: mode === 'zk' ? 'zookeeper' : 'quorum',
    file: next,
  };
  if (today === undefined) return [last];
  const coordinatedBy = mode.startsWith('zk') ? 'zookeeper' : 'quorum';
  const first: Stage = {
    name: `with Kafka ${from}`,
    release: before,
    coordinatedBy,
    file: today,
    isToday: true,
  };
  if (mode !== 'zk-to-kraft') return [first, last];
  const migrating = {
    release: bridge,
    file: { ...today, settings: withBridgeProtocol(today.settings, upgrade) },
  };
  return [
    first,
    ...(via === from ? [] : [{ ...first, name: `with Kafka ${via}`, release: bridge, isToday: false }]),
    { ...migrating, name: 'in migration mode', coordinatedBy: 'both' },
    { ...migrating, name: 'in KRaft mode', coordinatedBy: 'quorum' },
    ...(from === to && next.path === today.path ? [] : [last]),
  ];
}

const findNamedKeys = (message: string, settings: Properties): string[] =>
  [...new Set(message.match(/[\w-]+(\.[\w-]+)*/g))].filter((word) => Object.hasOwn(settings, word));

const maskValues = (message: string, settings: Properties): string =>
  findNamedKeys(message, settings).reduce(
    (masked, key) => masked.replaceAll(` ${settings[key]} `, ` ${maskSetting(key, settings[key]!)} `),
    message,
  );
