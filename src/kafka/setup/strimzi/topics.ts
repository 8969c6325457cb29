import { z } from 'zod';
import { UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { lineError, type YamlDocument } from '../../../base/text/parse-yaml.ts';
import { pluralize, shortenList } from '../../../base/text/words.ts';
import { type LocatedTopic, topicFields } from '../topic-fields.ts';
import { optionalMap, parseResource, type Resource } from '../yaml-fields.ts';
import { clusterLabel, configSchema, findResources, metadataSchema, misplaced } from './resources.ts';

export interface TopicSelection {
  /** The name of the Kafka resource whose topics are wanted. Default: that of the one in the same file. */
  cluster?: string | undefined;
  /** Reports the topics that are skipped because they belong to another cluster. */
  say?: Say | undefined;
}

const namedSchema = z.object({ metadata: metadataSchema });

const topicSchema = z.object({
  metadata: metadataSchema,
  spec: optionalMap(
    z.strictObject({
      topicName: topicFields.name.optional(),
      partitions: topicFields.partitions.optional(),
      replicas: topicFields.replicationFactor.optional(),
      config: configSchema,
    }),
  ),
  status: optionalMap(
    z.object({
      conditions: z
        .array(z.object({ type: z.string().optional(), status: z.string().optional() }))
        .optional(),
    }),
  ),
  partitions: misplaced('spec'),
  replicas: misplaced('spec'),
  config: misplaced('spec'),
});

/**
 * @param brokerSettings have the defaults for a topic without `partitions` or `replicas`
 * @throws UsageError if a resource is not valid or not ready, or needs a default that is unknown
 */
export function readStrimziTopics(
  documents: readonly YamlDocument[],
  brokerSettings?: Readonly<Record<string, string>>,
  selection: TopicSelection = {},
): LocatedTopic[] {
  return selectTopics(documents, selection).map((resource): LocatedTopic => {
    const { metadata, spec = {}, status } = parseResource(topicSchema, resource);
    const line = resource.findLine([]);
    const name = topicFields.name.safeParse(spec.topicName ?? metadata.name);
    if (!name.success) throw lineError(line, `metadata.name: ${name.error.issues[0]!.message}`);
    if (status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'False'))
      throw lineError(
        line,
        `topic ${name.data} is not ready, so it may differ from its spec; fix the resource, or pass the output of kafka-topics.sh --describe`,
      );
    const findDefault = (field: string, key: string) => {
      const value = brokerSettings && Number(brokerSettings[key] ?? 1);
      if (value !== undefined && Number.isInteger(value) && value > 0) return value;
      throw lineError(
        line,
        `topic ${name.data} has no spec.${field}, so it uses the brokers' ${key}; add the field, or pass that setting with --broker-config`,
      );
    };
    return {
      name: name.data,
      partitions: spec.partitions ?? findDefault('partitions', 'num.partitions'),
      replicationFactor: spec.replicas ?? findDefault('replicas', 'default.replication.factor'),
      config: spec.config ?? {},
      line,
    };
  });
}

/** @throws UsageError if the cluster has no topics in the file, or it is unclear which cluster is meant */
function selectTopics(documents: readonly YamlDocument[], { cluster, say }: TopicSelection): Resource[] {
  const topics = findResources(documents, 'KafkaTopic');
  const kafkas = findResources(documents, 'Kafka');
  const wanted =
    cluster ?? (kafkas.length === 1 ? parseResource(namedSchema, kafkas[0]!).metadata.name : undefined);
  const command = `kubectl get kafkatopics -l ${clusterLabel}=${wanted ?? 'NAME'} -o yaml`;
  // Manifests often get the label later, from Kustomize.
  const owners = topics.map(
    (topic) => parseResource(namedSchema, topic).metadata.labels?.[clusterLabel] || wanted,
  );
  const others = [...new Set(owners)].filter((owner) => owner !== wanted);
  const otherNames = shortenList(others.join(', '));
  if (wanted === undefined && others.length > 1)
    throw new UsageError(
      `the file contains the topics of several clusters (${otherNames}); select one with: ${command}`,
    );
  const own = topics.filter((_, index) => wanted === undefined || owners[index] === wanted);
  if (own.length === 0) {
    const detail = topics.length === 0 ? '' : ` of the cluster ${wanted}, only of ${otherNames}`;
    throw new UsageError(
      `the file contains no topics${detail}; omit --topics, or pass the output of "${command}" or of "kafka-topics.sh --describe"`,
    );
  }
  if (own.length < topics.length)
    say?.(
      `ignoring ${pluralize(topics.length - own.length, 'KafkaTopic resource')} of ${otherNames}, because your cluster is ${wanted}`,
    );
  return own;
}
