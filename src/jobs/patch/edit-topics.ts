/** Changes the file of `--topics`, so that it has none of the risks. */
import { isDeepStrictEqual } from 'node:util';
import type { YAMLMap } from 'yaml';
import { readDescribedPartitions } from '../../kafka/setup/described-partitions.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { readTopics } from '../../kafka/setup/topics-file.ts';
import { namePartition } from '../risks/impacts.ts';
import type { FoundRisk, TopicChange } from '../risks/rule.ts';
import { getNames } from '../risks/rule.ts';
import type { YamlValues } from './edit-yaml.ts';
import { editYaml } from './edit-yaml.ts';
import type { FileEdit } from './file-edit.ts';

export function editTopics(path: string, files: SetupFiles, risks: readonly FoundRisk[]): FileEdit {
  const { topics = [], internalTopics = [], brokerConfig } = files;
  const listed = new Set(getNames([...topics, ...internalTopics]));
  const own = risks.filter(
    (risk) => (risk.topicChange ?? risk.reassigned) && risk.topics?.some((name) => listed.has(name)),
  );
  const changes = new Map(
    own.flatMap((risk) =>
      risk.topicChange ? risk.topics!.map((name) => [name, risk.topicChange!] as const) : [],
    ),
  );
  const moved = new Map(
    own
      .toReversed()
      .flatMap(({ reassigned = [] }) => reassigned)
      .map((each) => [namePartition(each), each.replicas]),
  );
  const wanted = topics.map((topic) => {
    const change = changes.get(topic.name);
    if (change === undefined) return topic;
    const { replicationFactor = topic.replicationFactor, minIsr } = change;
    return {
      ...topic,
      replicationFactor,
      config: { ...topic.config, 'min.insync.replicas': String(minIsr) },
    };
  });
  const isDescription = Boolean(files.partitions?.length);
  return {
    path,
    isCopy: isDescription,
    covers: getNames(own),
    editors: [
      (text) =>
        text.replaceAll(/Topic: *(\S+)\s.*/g, (line, name: string) =>
          editPartition(editTopic(line, changes.get(name)), moved),
        ),
      ...(isDescription ? [] : [(text: string) => editYaml(text, (map) => chooseValues(map, changes))]),
    ],
    isCorrect: (edited) =>
      isDeepStrictEqual(
        readTopics(edited, brokerConfig?.settings, { cluster: brokerConfig?.cluster?.name, say() {} }),
        wanted,
      ),
  };
}

function editTopic(line: string, change: TopicChange | undefined): string {
  if (change === undefined) return line;
  const setting = `min.insync.replicas=${change.minIsr}`;
  const replicated = line.replace(/(?<=ReplicationFactor:\s*)\d+/, (old) =>
    String(change.replicationFactor ?? old),
  );
  return line.includes('min.insync.replicas=')
    ? replicated.replace(/min\.insync\.replicas=\d+/, setting)
    : replicated.replace(
        /Configs:\s*(.*)/,
        (_, others: string) => `Configs: ${setting}${others && `,${others}`}`,
      );
}

function editPartition(line: string, moved: ReadonlyMap<string, readonly string[]>): string {
  const [partition] = readDescribedPartitions(line);
  const replicas = partition && moved.get(namePartition(partition));
  if (replicas === undefined) return line;
  return line.replace(
    /Leader:.*Isr: *[\d,]*/,
    `Leader: ${replicas[0]}\tReplicas: ${replicas}\tIsr: ${replicas}`,
  );
}

function chooseValues(map: YAMLMap, changes: ReadonlyMap<unknown, TopicChange>): YamlValues | undefined {
  const isResource = map.get('kind') === 'KafkaTopic';
  const change = changes.get(
    isResource ? (map.getIn(['spec', 'topicName']) ?? map.getIn(['metadata', 'name'])) : map.get('name'),
  );
  // The Topic Operator may refuse the new replicas. The higher minimum alone would then stop all writes.
  if (change === undefined || (isResource && change.replicationFactor)) return undefined;
  const { replicationFactor, minIsr } = change;
  const values = {
    ...(replicationFactor && { replicationFactor: String(replicationFactor) }),
    config: { 'min.insync.replicas': String(minIsr) },
  };
  return isResource ? { spec: values } : values;
}
