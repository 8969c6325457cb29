/** Checks the user's files against an upgrade, before any cluster boots. */

import type { Gap } from '../../../base/gap.ts';
import { allSettledOrThrow } from '../../../base/promises.ts';
import { findRefusedValues } from '../../../kafka/setup/broker-config.ts';
import { findMode, type SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findRealState } from '../../../kafka/setup/real-state.ts';
import { zooKeeperKeys } from '../../../model/cluster/migration.ts';
import type { Properties } from '../model/edit.ts';
import type { Releases } from './ask-kafka.ts';
import { checkClasses } from './classes.ts';
import { checkControllerLogin } from './controller-login.ts';
import { checkControllerQuorum } from './controller-quorum.ts';
import { checkControllerSettings } from './controller-settings.ts';
import { findDocumentedChanges, findMissingClaims } from './documented-changes.ts';
import { applyFindings } from './edits.ts';
import { type Inspection, inspectTopics, listNames, type SetupProblem, type Upgrade } from './finding.ts';
import { checkMigrationLimits } from './migration-limits.ts';
import { checkOperatorVersion } from './operator-version.ts';
import { askParser } from './parser.ts';
import { omitKeys } from './parser-input.ts';
import { checkPatches } from './patches.ts';
import { checkPresentState } from './present-state.ts';
import { checkProtocolVersion } from './protocol-version.ts';
import { checkReplicas } from './replicas.ts';
import { checkUpgradeNotes } from './upgrade-notes.ts';

/** The checks that need no Kafka image. */
export function inspectFiles(files: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  const { settings } = findRealState(files);
  const ofNotes = checkUpgradeNotes(files, upgrade).map((finding) => adaptToDynamic(finding, files));
  return [
    ...checkProtocolVersion(files, upgrade),
    ...(upgrade.mode === 'zk-to-kraft' ? checkMigrationLimits(files, upgrade) : []),
    // The controllers need the new names of renamed settings.
    ...checkControllerSettings(applyFindings(files, ofNotes), upgrade),
    ...checkControllerQuorum(files, upgrade),
    ...checkControllerLogin(settings, upgrade),
    ...checkPresentState(files, upgrade),
    ...checkOperatorVersion(files, upgrade).findings,
    ...checkReplicas(files, upgrade),
    ...ofNotes,
    ...checkPatches(settings, upgrade, files.topics),
  ];
}

/** A dynamic value overrides the file, so no step of the runbook can change it. */
function adaptToDynamic(finding: SetupProblem, { brokerConfig }: SetupFiles): SetupProblem {
  const isDynamic =
    !finding.topics && Object.keys(finding.edit ?? {}).some((key) => brokerConfig?.dynamic?.[key]);
  return isDynamic
    ? { ...finding, remedy: `${finding.remedy}, in the dynamic configuration`, isManual: true }
    : finding;
}

/**
 * Each check gets the files with the edits of the earlier checks, so no problem is reported twice.
 * @param settingsAfter what the brokers get together with the new version
 */
export async function inspectSetup(
  files: SetupFiles,
  upgrade: Upgrade,
  releases: Releases,
  settingsAfter: Properties = {},
): Promise<Inspection> {
  const findings = inspectFiles(files, upgrade);
  findings.push(...compareDocumentation(applyFindings(files, findings), upgrade, releases, settingsAfter));
  const refused = findRefusedValues(settingsAfter, releases.after.nodes);
  for (const value of refused) {
    const problem = `no broker starts with Kafka ${upgrade.to}: ${value}`;
    findings.push({ severity: 'blocking', problem, remedy: 'correct --set-after' });
  }
  const hidden = findHiddenChanges(files, settingsAfter);
  const file = applyFindings(files, findings).brokerConfig;
  if (file === undefined) return { findings, notChecked: hidden };
  const answers = await allSettledOrThrow([
    checkClasses(file.settings, releases, upgrade.mode === 'zk-to-kraft'),
    askParser(file, upgrade, releases, refused.length === 0 ? settingsAfter : {}),
  ]);
  const notChecked = [...hidden, ...answers.flatMap((answer) => answer.notChecked)];
  if (findMode(file) === 'zk' && upgrade.mode.startsWith('kraft')) {
    const reason = 'your brokers use ZooKeeper, but the test cluster uses KRaft';
    notChecked.unshift({ subject: 'the upgrade in ZooKeeper mode', reason });
  }
  return {
    findings: [...findings, ...answers.flatMap((answer) => answer.findings)],
    notChecked,
  };
}

/** `kafka-topics.sh` also prints inherited values, and the test cluster sets them on the topic itself. */
function findHiddenChanges({ topics = [] }: SetupFiles, settingsAfter: Properties): Gap[] {
  return Object.keys(settingsAfter).flatMap((key) => {
    const ofTopic = key === 'message.max.bytes' ? 'max.message.bytes' : key.replace(/^log\./, '');
    const names = topics.flatMap(({ name, config }) => (ofTopic in config ? name : []));
    const reason = 'the test topics keep the value from --topics, but yours may inherit the new one';
    return names.length === 0 ? [] : { subject: `the new ${key} in ${listNames(names)}`, reason };
  });
}

function compareDocumentation(
  files: SetupFiles,
  { to, mode }: Upgrade,
  { before, after }: Releases,
  settingsAfter: Properties,
): SetupProblem[] {
  const ofNodes = { before: before.nodes, after: after.nodes, to };
  const ofTopics = { before: before.topics, after: after.topics, to };
  const file = files.brokerConfig;
  const hasZooKeeper = mode === 'zk-to-kraft' || (file !== undefined && findMode(file) === 'zk');
  const isReplacedByThen = (key: string): boolean =>
    key in settingsAfter || (hasZooKeeper && (key === 'node.id' || zooKeeperKeys.test(key)));
  const settings = omitKeys(file?.settings ?? {}, isReplacedByThen);
  return [
    ...findDocumentedChanges(settings, ofNodes),
    ...findMissingClaims({ ...settings, ...settingsAfter }, ofNodes),
    ...inspectTopics(files, (config) => findDocumentedChanges(config, ofTopics)),
  ];
}
