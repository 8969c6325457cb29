import type { YAMLMap } from 'yaml';
import { readDescribedPartitions } from '../../kafka/setup/described-partitions.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { clusterLabel } from '../../kafka/setup/strimzi/resources.ts';
import type { LocatedTopic } from '../../kafka/setup/topic-fields.ts';
import { readTopics } from '../../kafka/setup/topics-file.ts';
import { namePartition } from '../risks/impacts.ts';
import { type FoundRisk, getNames, type TopicChange } from '../risks/rule.ts';
import { editYaml, type YamlValue } from './edit-yaml.ts';
import { type FileEdit, PatchRefusal, toUnixLines, type Values } from './file-edit.ts';

/** The min.insync.replicas that shorter timeouts need, even if the team has accepted the risk without it. */
export interface TopicSafeguard {
  key: string;
  topics: readonly string[];
}

/** Changes the file of `--topics`, so that it has none of the risks. */
export function editTopics(
  path: string,
  files: SetupFiles,
  risks: readonly FoundRisk[],
  safeguard?: TopicSafeguard,
): FileEdit {
  const { topics = [], internalTopics = [] } = files;
  const listed = new Set(getNames([...topics, ...internalTopics]));
  const own = risks.filter(
    (risk) => (risk.topicChange ?? risk.reassigned) && risk.topics?.some((name) => listed.has(name)),
  );
  // Risks of several topics can share a name, although only some of them have a plan.
  const covers = getNames(own).filter((name) =>
    risks.every((risk) => risk.name !== name || own.includes(risk)),
  );
  const changes = new Map(
    own.flatMap((risk) =>
      risk.topicChange ? risk.topics!.map((name) => [name, risk.topicChange!] as const) : [],
    ),
  );
  for (const name of safeguard?.topics ?? []) if (!changes.has(name)) changes.set(name, { minIsr: 2 });
  if (safeguard?.topics.length && safeguard.topics.every((name) => listed.has(name)))
    covers.push(safeguard.key);
  const moved = new Map(
    own
      .toReversed()
      .flatMap(({ reassigned = [] }) => reassigned)
      .map((each) => [namePartition(each), each.replicas]),
  );
  const wanted: Record<string, string> = {};
  for (const [partition, replicas] of moved) wanted[partition] = replicas.join();
  for (const [name, { replicationFactor, minIsr }] of changes) {
    if (!listed.has(name)) continue;
    wanted[`${name} min.insync.replicas`] = String(minIsr);
    if (replicationFactor) wanted[`${name} replicationFactor`] = String(replicationFactor);
  }
  const edit = (text: string): string =>
    /^[ \t]*Topic:/m.test(text)
      ? text.replaceAll(/(?<=^[ \t]*)Topic: *(\S+)\s.*/gm, (line, name: string) =>
          editPartition(editTopic(line, changes.get(name)), moved),
        )
      : editYaml(text, (map) => chooseValues(map, changes, files.brokerConfig?.cluster?.name));
  return {
    path,
    isCopy: Boolean(files.partitions?.length),
    read: (text) => readValues(toUnixLines(text), files),
    parts: changes.size + moved.size === 0 ? [] : [{ subject: 'topics', covers, wanted, edit }],
  };
}

function readValues(text: string, { brokerConfig }: SetupFiles): Values {
  const values: Record<string, string> = {};
  const addTopic = ({ name, partitions, replicationFactor, config }: Omit<LocatedTopic, 'line'>): void => {
    for (const [key, value] of Object.entries({ partitions, replicationFactor, ...config }))
      values[`${name} ${key}`] = String(value);
  };
  const selection = { cluster: brokerConfig?.cluster?.name, say() {}, onInternal: addTopic };
  readTopics(text, brokerConfig?.settings, selection).forEach(addTopic);
  for (const each of readDescribedPartitions(text)) values[namePartition(each)] = each.replicas.join();
  return values;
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

function chooseValues(
  map: YAMLMap,
  changes: ReadonlyMap<unknown, TopicChange>,
  cluster: string | undefined,
): YamlValue[] {
  const isResource = map.get('kind') === 'KafkaTopic';
  const change = changes.get(
    isResource ? (map.getIn(['spec', 'topicName']) ?? map.getIn(['metadata', 'name'])) : map.get('name'),
  );
  const owner = map.getIn(['metadata', 'labels', clusterLabel]);
  if (change === undefined || (owner && cluster && owner !== cluster)) return [];
  const { replicationFactor, minIsr } = change;
  // The Topic Operator may refuse the new replicas. The higher minimum alone would then stop all writes.
  if (isResource && replicationFactor) throw new PatchRefusal('reassignment');
  return [
    ...(replicationFactor ? [{ keys: ['replicationFactor'], value: String(replicationFactor) }] : []),
    { keys: [...(isResource ? ['spec'] : []), 'config', 'min.insync.replicas'], value: String(minIsr) },
  ];
}
