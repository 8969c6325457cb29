import { nameInErrors } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { explainOtherFormatInErrors } from '../../base/text/other-formats.ts';
import { lineError } from '../../base/text/parse-yaml.ts';
import { readTextFile } from '../../base/text/read-text-file.ts';
import { completeVersion, explainUnsupported, type StandingMode } from '../../model/cluster/mode.ts';
import { brokerRiskForms, brokerTimeoutForms } from '../../model/cluster/setting-forms.ts';
import { type ClientOptions, listClientPaths } from '../../model/cluster/team-client.ts';
import { readRacks } from '../../model/cluster/zones.ts';
import { findLine } from '../access/property-lines.ts';
import type { TopicSpec } from '../requests/topics.ts';
import { fitBrokerConfig } from './broker-config.ts';
import { describeCommand } from './broker-description.ts';
import { type BrokerFile, parseBrokerFile } from './broker-file.ts';
import { refuseOtherOwner } from './broker-properties.ts';
import { checkValues } from './check-values.ts';
import { findCoordination } from './coordination.ts';
import { readDescribedPartitions, refuseIncompleteListing } from './described-partitions.ts';
import { findOrigin } from './origin.ts';
import { findProvider } from './provider.ts';
import type { BrokerConfigFile, SetupFiles } from './setup-files.ts';
import { maxTopicsMegabytes, readTopics } from './topics-file.ts';

export type { BrokerConfigFile, SetupFiles };

/** Of the client files, only the addresses and the logins are read, because they can show the provider. */
export interface SetupPaths extends ClientOptions {
  brokerConfig?: string | undefined;
  topics?: string | undefined;
  racks?: string | undefined;
}

const brokerFormats = `a server.properties file, Strimzi's Kafka resource, a Compose file, the values of Bitnami's chart, or the output of ${describeCommand}`;
const topicFormats = "the output of kafka-topics.sh --describe, or Strimzi's KafkaTopic resources";

/** @throws UsageError that names the option, the file and the cause */
export function readSetup(paths: SetupPaths, say: Say): SetupFiles {
  const brokerConfig =
    paths.brokerConfig === undefined ? undefined : readBrokerConfigFile(paths.brokerConfig);
  for (const note of brokerConfig?.notes ?? []) say(`${paths.brokerConfig}: ${note}`);
  if (brokerConfig?.unread)
    say(`${paths.brokerConfig}: using Kafka's defaults in place of ${brokerConfig.unread.subject}`);
  const origin = findOrigin(paths.topics) ?? findOrigin(paths.brokerConfig);
  const files: SetupFiles = {
    brokerConfig,
    origin,
    ...(paths.racks !== undefined && { racks: readRacks(paths.racks) }),
    ...(paths.topics !== undefined && readTopicsFile(paths.topics, brokerConfig, say)),
  };
  return { ...files, provider: findProvider(files, ...listClientPaths(paths)) };
}

/** @throws UsageError if the file is no broker configuration, or has a value that cannot be interpreted */
export function readBrokerConfigFile(path: string, option = '--broker-config'): BrokerConfigFile {
  const name = `${option} ${path}`;
  const text = readTextFile(path, { name, allowLatin1: true });
  return nameInErrors(name, () => {
    refuseFailedCommand(text);
    const file = explainOtherFormatInErrors(
      { text, path },
      brokerFormats,
      () => parseBrokerFile(text, path),
      { readsDeployments: true },
    );
    refuseOtherOwner(Object.keys(file.settings).filter((key) => file.settings[key] !== ''));
    const { security } = fitBrokerConfig(file.settings);
    const unresolved = checkValues([...brokerRiskForms, ...brokerTimeoutForms], file.settings, text);
    return { path, ...file, unresolved, ...(security !== undefined && { security }) };
  });
}

/** Amazon MSK monitors its brokers with these topics, and the team must not change them. */
const ofProvider = /^__amazon_msk_canary/;

function readTopicsFile(path: string, brokers: BrokerFile | undefined, say: Say): SetupFiles {
  const name = `--topics ${path}`;
  const text = readTextFile(path, { name, maxMegabytes: maxTopicsMegabytes });
  const internalTopics: TopicSpec[] = [];
  const context = {
    onInternal: (topic: TopicSpec) => internalTopics.push(topic),
    cluster: brokers?.cluster?.name,
    say: (line: string) => say(`${path}: ${line}`),
  };
  return nameInErrors(name, () => {
    refuseFailedCommand(text);
    const topics = explainOtherFormatInErrors({ text, path }, topicFormats, () =>
      readTopics(text, brokers?.settings, context),
    );
    const partitions = readDescribedPartitions(text);
    refuseIncompleteListing([...topics, ...internalTopics], partitions, text);
    return {
      topics: topics.filter(({ name }) => !ofProvider.test(name)),
      internalTopics,
      partitions: partitions.filter(({ topic }) => !ofProvider.test(topic)),
    };
  });
}

/** The version for a test cluster. @returns undefined if the file names none, or one that is too old */
export function findTestVersion({ cluster, managed, deployment }: BrokerFile): string | undefined {
  const written = (managed ?? deployment)?.version;
  if (written === undefined) return cluster?.version;
  const version = completeVersion(written);
  return explainUnsupported('kraft', version) === undefined ? version : undefined;
}

/** @returns undefined if the file does not say */
export const findMode = ({ settings, cluster, managed, deployment }: BrokerFile): StandingMode | undefined =>
  (cluster ?? managed ?? deployment)?.mode ?? findCoordination(settings).mode;

/**
 * Kafka's tools print their errors after the part of the answer that they already have. Log4j also reports
 * errors of its own, such as a log file that it cannot write. They do not stop a tool.
 */
const failure =
  /^[ \t]*(Error while executing |Error from server|Exception in thread |command terminated with exit code |(\[[^\]\n]{1,40}\] )?ERROR (org\.apache\.kafka|java)\.[\w.]+(Exception|Error)\b)/m;

/** @throws UsageError if the text has the error message of the command that printed it */
function refuseFailedCommand(text: string): void {
  const offset = text.search(failure);
  if (offset !== -1)
    throw lineError(
      findLine(text, offset),
      'the command that wrote this file failed here, so its output is incomplete; fix that error, and run the command again',
    );
}
