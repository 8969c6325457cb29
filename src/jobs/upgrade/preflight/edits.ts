/** Applies the edits of findings to a copy of the user's setup, and shows them as a diff. */

import { basename } from 'node:path';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import { toVariable } from '../../../kafka/setup/broker-environment.ts';
import type { BrokerConfigFile, SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { applyEdit, type Edit, type Properties } from '../model/edit.ts';
import { formatSetting, type SetupProblem } from './finding.ts';

/** Whether its edit is made before the brokers restart with the new version. */
export const isPreparation = ({ step, topics }: SetupProblem): boolean =>
  step === 'preparation' || topics !== undefined;

/** @param topic undefined for the brokers */
function mergeEdits(findings: readonly SetupProblem[], topic?: string): Edit {
  const own = findings.filter(({ topics }) => (topic === undefined ? !topics : topics?.has(topic)));
  return Object.assign({}, ...own.map(({ edit }) => edit));
}

export function applyFindings(files: SetupFiles, findings: readonly SetupProblem[]): SetupFiles {
  const { brokerConfig: file, topics, internalTopics = [] } = files;
  const editTopic = (topic: TopicSpec): TopicSpec => ({
    ...topic,
    config: applyEdit(topic.config, mergeEdits(findings, topic.name)),
  });
  return {
    ...files,
    brokerConfig: file && { ...file, settings: applyEdit(file.settings, mergeEdits(findings)) },
    topics: topics?.map(editTopic),
    internalTopics: internalTopics.map(editTopic),
  };
}

/** The lines for the brokers have the spelling of their file. Secrets are masked. */
export function writeDiff(files: SetupFiles, findings: readonly SetupProblem[]): string[] {
  const { brokerConfig: file, topics = [], internalTopics = [] } = files;
  const same = Map.groupBy([...topics, ...internalTopics], ({ name, config }) =>
    listChanges(config, mergeEdits(findings, name)).join('\n'),
  );
  same.delete('');
  const ofBrokers = listChanges(file?.settings ?? {}, mergeEdits(findings), file);
  return [
    ...(file && ofBrokers.length > 0 ? [`@@ ${basename(file.path)} @@`, ...ofBrokers] : []),
    ...[...same].flatMap(([changes, changed]) => [
      ...changed.map(({ name }) => `@@ topic ${name} @@`),
      ...changes.split('\n'),
    ]),
  ];
}

const listChanges = (settings: Properties, edit: Edit, file?: BrokerConfigFile): string[] =>
  Object.entries(edit).flatMap(([key, value]) => [
    ...(settings[key] === undefined ? [] : [`-${formatLine(key, settings[key], file)}`]),
    ...(value === null ? [] : [`+${formatLine(key, value, file)}`]),
  ]);

function formatLine(key: string, value: string, file?: BrokerConfigFile): string {
  const name = file?.variablePrefix ? toVariable(key, file.variablePrefix) : key;
  const shown = formatSetting(key, value).slice(`${key}=`.length);
  // Strimzi needs a version as a string, and YAML would read it as a number.
  return file?.cluster ? `${name}: ${shown.replace(/^\d+\.\d+$/, '"$&"')}` : `${name}=${shown}`;
}
