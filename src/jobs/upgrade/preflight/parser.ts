/** Gives the brokers' configuration to Kafka's parser, as it will be after each restart. */

import { maskSetting } from '../../../base/secrets/mask-settings.ts';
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
  written: Properties;
}

/** The parser stops at its first objection, and each objection costs two more JVMs. */
const maxRefusals = 5;

/** @param settingsAfter what the brokers get together with the new version */
export async function askParser(
  file: BrokerConfigFile,
  upgrade: Upgrade,
  releases: Releases,
  settingsAfter: Properties,
): Promise<Inspection> {
  const [today, ...stages] = listStages(file.settings, upgrade, releases, settingsAfter);
  const { findings, notChecked }: Inspection = { findings: [], notChecked: [] };
  const parsable = selectParsable(file.settings, releases);
  const unresolved = listenerKeys.find((key) => key in file.settings && !(key in parsable));
  if (unresolved) notChecked.push({ subject: 'your listeners', reason: `${unresolved} has a placeholder` });
  // Strimzi's operator writes the real listeners.
  const omitted = new Set(unresolved || file.cluster || !parsable.listeners ? listenerKeys : []);
  const select = ({ written }: Stage): Properties =>
    omitKeys(selectParsable(written, releases), (key) => omitted.has(key));
  const parse = (stage: Stage): Promise<string | undefined> =>
    findRefusal(stage.release, completeConfiguration(select(stage), stage.coordinatedBy));

  while (stages[0] !== undefined && findings.length + notChecked.length < maxRefusals) {
    const stage = stages[0];
    const refusal = await parse(stage);
    if (refusal === undefined) {
      stages.shift();
      continue;
    }
    // The brokers run today, so a refusal of today's configuration only shows that the file is incomplete.
    const ofToday = await parse(today);
    const given = select(stage);
    const message = maskValues(ofToday ?? refusal, given);
    const named = findNamedKeys(message, stage.written);
    const suspects = named.filter((key) => key in given);
    const isOfListeners = named.some((key) => listenerKeys.includes(key)) || /listener/i.test(message);
    const subject = listNames(named) || (isOfListeners ? 'your listeners' : 'your broker configuration');
    if (ofToday === undefined && suspects.length === named.length) {
      const problem = `no broker starts ${stage.name}: ${message}`;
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

/** The first stage is the present one. */
function listStages(
  written: Properties,
  upgrade: Upgrade,
  { before, bridge = before, after }: Releases,
  settingsAfter: Properties,
): [Stage, ...Stage[]] {
  const { from, via = from, to, mode } = upgrade;
  const today: Stage = { release: before, written, name: 'with ZooKeeper', coordinatedBy: 'zookeeper' };
  const migrating = { release: bridge, written: withBridgeProtocol(written, upgrade) };
  const inKRaft: Stage = { ...migrating, name: 'in KRaft mode', coordinatedBy: 'quorum' };
  const upgraded: Stage = {
    name: `with Kafka ${to}`,
    release: after,
    coordinatedBy: mode === 'zk' ? 'zookeeper' : 'quorum',
    written: { ...written, ...settingsAfter },
  };
  if (mode !== 'zk-to-kraft') return [mode === 'zk' ? today : inKRaft, upgraded];
  return [
    today,
    ...(via === from ? [] : [{ ...today, release: bridge, name: `with Kafka ${via}` }]),
    { ...migrating, name: 'in migration mode', coordinatedBy: 'both' },
    inKRaft,
    ...(from === to ? [] : [upgraded]),
  ];
}

const findNamedKeys = (message: string, settings: Properties): string[] =>
  [...new Set(message.match(/[\w-]+(\.[\w-]+)*/g))].filter((word) => Object.hasOwn(settings, word));

const maskValues = (message: string, settings: Properties): string =>
  findNamedKeys(message, settings).reduce(
    (masked, key) => masked.replaceAll(` ${settings[key]} `, ` ${maskSetting(key, settings[key]!)} `),
    message,
  );
