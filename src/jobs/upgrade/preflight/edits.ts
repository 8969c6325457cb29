/** Applies the edits of findings to a copy of the user's setup, and shows them as a diff. */

import { basename } from 'node:path';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { applyEdit, type Edit, type Properties } from '../model/edit.ts';
import { formatSetting, type SetupProblem } from './finding.ts';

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
    brokerConfig: file && { ...file, settings: applyEdit(file.settings, mergeEdits(findings)) },
    topics: topics?.map(editTopic),
    internalTopics: internalTopics.map(editTopic),
  };
}

/** The lines have the form of server.properties, whatever the format of the file. Secrets are masked. */
export function writeDiff(files: SetupFiles, findings: readonly SetupProblem[]): string[] {
  const { brokerConfig: file, topics = [], internalTopics = [] } = files;
  const same = Map.groupBy([...topics, ...internalTopics], ({ name, config }) =>
    listChanges(config, mergeEdits(findings, name)).join('\n'),
  );
  same.delete('');
  const ofBrokers = listChanges(file?.settings ?? {}, mergeEdits(findings));
  return [
    ...(file && ofBrokers.length > 0 ? [`@@ ${basename(file.path)} @@`, ...ofBrokers] : []),
    ...[...same].flatMap(([changes, changed]) => [
      ...changed.map(({ name }) => `@@ topic ${name} @@`),
      ...changes.split('\n'),
    ]),
  ];
}

const listChanges = (settings: Properties, edit: Edit): string[] =>
  Object.entries(edit).flatMap(([key, value]) => [
    ...(settings[key] === undefined ? [] : [`-${formatSetting(key, settings[key])}`]),
    ...(value === null ? [] : [`+${formatSetting(key, value)}`]),
  ]);
