/** The changes in Kafka's upgrade notes that its parser does not report. */

import { isUnresolved } from '../../../kafka/setup/broker-properties.ts';
import { findMode, type SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findRealState } from '../../../kafka/setup/real-state.ts';
import { compareVersions, completeVersion, reachesVersion } from '../../../model/cluster/mode.ts';
import type { Properties } from '../model/edit.ts';
import { inspectTopics, listNames, type SetupProblem, splitList, type Upgrade } from './finding.ts';
import { omitKeys } from './parser-input.ts';

export function checkUpgradeNotes(files: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  const settings = files.brokerConfig?.settings ?? {};
  const findings: SetupProblem[] = [];
  if (reachesVersion(upgrade, '4.0')) {
    findings.push(
      ...(upgrade.mode === 'zk-to-kraft' ? [] : requireKRaft(files)),
      ...findSuccessors(settings),
      // A topic with the brokers' value inherits its successors too.
      ...inspectTopics(files, (config) =>
        findSuccessors(omitKeys(config, (key) => config[key] === settings[`log.${key}`])).map((finding) =>
          requireNewNames(finding, upgrade),
        ),
      ),
      ...inspectTopics(files, (config) => findRemovedOverrides(config, upgrade.to)),
      ...keepJmxReporter(settings),
      ...allowOAuthUrls(settings),
    );
  }
  if (upgrade.mode.startsWith('kraft') && reachesVersion(upgrade, '3.9')) {
    const ofBrokers = findUncleanElections(settings);
    findings.push(...(ofBrokers.length > 0 ? ofBrokers : inspectTopics(files, findUncleanElections)));
  }
  if (reachesVersion(upgrade, '4.2')) findings.push(...inspectTopics(files, findRepeatedPolicies));
  return findings;
}

function requireKRaft(files: SetupFiles): SetupProblem[] {
  const file = files.brokerConfig;
  if (file === undefined) return [];
  if (findMode(file) === 'zk') {
    const problem = 'your brokers use ZooKeeper, which Kafka 4 does not support';
    const remedy = 'migrate first, and rehearse the whole way with --mode zk';
    return [{ severity: 'blocking', problem, remedy }];
  }
  const version = findRealState(files).metadataVersion;
  if (version !== undefined && compareVersions(version, '3.3') < 0) {
    const problem = `Kafka 4 needs the metadata version 3.3 or newer, not ${version}`;
    return [{ severity: 'blocking', problem, remedy: 'upgrade the metadata version first' }];
  }
  const key = 'zookeeper.metadata.migration.enable';
  if (file.settings[key]?.toLowerCase() !== 'true') return [];
  const problem = `${key} is still set, but Kafka 4 cannot continue a migration`;
  return [
    {
      names: ['unfinished-migration'],
      severity: 'required',
      problem,
      remedy: 'finalize the migration',
      edit: { [key]: null },
    },
  ];
}

const timestampLimits = ['message.timestamp.before.max.ms', 'message.timestamp.after.max.ms'];
export const successors: Readonly<Record<string, readonly string[]>> = {
  'message.timestamp.difference.max.ms': timestampLimits,
  'log.message.timestamp.difference.max.ms': timestampLimits.map((key) => `log.${key}`),
  'delegation.token.master.key': ['delegation.token.secret.key'],
  'metrics.jmx.blacklist': ['metrics.jmx.exclude'],
  'metrics.jmx.whitelist': ['metrics.jmx.include'],
};
/** The default of the timestamp limits, which Kafka 3 treats like a missing value. */
const unlimited = '9223372036854775807';

function findSuccessors(settings: Properties): SetupProblem[] {
  const isSet = (key: string): boolean => (settings[key] || unlimited) !== unlimited;
  return Object.entries(successors).flatMap(([key, newKeys]): SetupProblem | [] => {
    const missing = newKeys.filter((each) => !isSet(each));
    if (!isSet(key) || missing.length === 0) return [];
    return {
      names: [key],
      severity: 'required',
      problem: `Kafka 4 ignores ${key}, so your value would no longer apply`,
      remedy: `replace it with ${missing.join(' and ')}`,
      edit: { [key]: null, ...Object.fromEntries(missing.map((each) => [each, settings[key]!])) },
    };
  });
}

/** The runbook changes topics before the restarts, and the timestamp limits came with Kafka 3.6. */
function requireNewNames(finding: SetupProblem, { from, via = from }: Upgrade): SetupProblem {
  if (compareVersions(via, '3.6') >= 0) return finding;
  const remedy = `upgrade to ${completeVersion('3.9')} first, and then ${finding.remedy}, which Kafka ${via} does not know`;
  return { ...finding, remedy, isManual: true };
}

function findUncleanElections(settings: Properties): SetupProblem[] {
  const key = 'unclean.leader.election.enable';
  if (settings[key]?.trim().toLowerCase() !== 'true') return [];
  const problem = `KRaft ignores ${key}=true before Kafka 3.9, so the upgrade enables elections that can lose records`;
  return [{ severity: 'optional', problem, remedy: 'set it to false, unless you prefer availability' }];
}

/** The controller validates all overrides of a topic when one changes. Kafka 4.3 drops the unknown ones. */
function findRemovedOverrides(config: Properties, version: string): SetupProblem[] {
  if (compareVersions(version, '4.3') >= 0) return [];
  return ['message.format.version', 'message.downconversion.enable']
    .filter((key) => key in config)
    .map((key) => ({
      names: ['KAFKA-19851'],
      severity: 'required',
      problem: `because of KAFKA-19851, Kafka ${version} may refuse to change any setting of a topic that overrides ${key}`,
      remedy: 'delete the override before the upgrade, unless the value is inherited from the brokers',
      edit: { [key]: null },
    }));
}

const jmxReporter = 'org.apache.kafka.common.metrics.JmxReporter';

/** Up to Kafka 3.9, brokers add the reporter by themselves (KIP-830). */
function keepJmxReporter(settings: Properties): SetupProblem[] {
  const reporters = settings['metric.reporters'];
  if (reporters === undefined || reporters.includes(jmxReporter) || isUnresolved(reporters)) return [];
  if (settings['auto.include.jmx.reporter']?.toLowerCase() === 'false') return [];
  return [
    {
      names: ['metric.reporters'],
      severity: 'required',
      problem: 'with your metric.reporters, raft-metrics and other metrics are missing from JMX in Kafka 4',
      remedy: `add ${jmxReporter} to metric.reporters`,
      edit: { 'metric.reporters': [...splitList(reporters), jmxReporter].join() },
    },
  ];
}

function allowOAuthUrls(settings: Properties): SetupProblem[] {
  const keys = Object.keys(settings).filter(
    (key) => settings[key] && /sasl\.oauthbearer\.\w+\.endpoint\.url$/.test(key),
  );
  if (keys.length === 0) return [];
  return [
    {
      names: ['oauth-urls'],
      severity: 'required',
      problem: `Kafka 4 rejects the URL in ${listNames(keys)} unless the JVM allows it`,
      remedy: 'add -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls with your URLs to KAFKA_OPTS',
    },
  ];
}

/** Kafka describes such a topic without the duplicates (KIP-1161), which would look like a changed topic. */
function findRepeatedPolicies(config: Properties): SetupProblem[] {
  const policies = splitList(config['cleanup.policy']);
  const distinct = [...new Set(policies)];
  if (distinct.length === policies.length) return [];
  return [
    {
      severity: 'optional',
      problem: 'Kafka 4.2 and newer ignore the duplicates in cleanup.policy',
      remedy: 'list each policy once',
      edit: { 'cleanup.policy': distinct.join() },
    },
  ];
}
