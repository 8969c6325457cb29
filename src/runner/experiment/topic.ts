/**
 * The topic under test. What an experiment does not say about it is a default of the brokers, as for the
 * topics of a team.
 */
import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import type { TopicSpec } from '../../kafka/requests/topics.ts';
import type { Settings } from '../../model/cluster/settings.ts';

/** It keeps its records until they are read back, whatever the brokers' defaults are. */
const keepRecords = { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1' };

export const topicSchema = z.strictObject({
  partitions: z.int().positive().default(3),
  /** By default, 3. */
  replicationFactor: z.int().positive().optional(),
  /** By default, `min.insync.replicas=2`. */
  config: z.record(z.string(), z.string()).optional(),
});
type RequestedTopic = z.output<typeof topicSchema>;

/** @param settings of the brokers, and of `--set topic:…` */
export function describeTopic(
  { partitions, replicationFactor, config }: RequestedTopic,
  { broker = {}, topic = {} }: Settings,
): Omit<TopicSpec, 'name'> {
  const replicas = replicationFactor ?? Number(broker['default.replication.factor'] ?? 3);
  const usual =
    broker['min.insync.replicas'] === undefined
      ? { 'min.insync.replicas': String(Math.min(2, replicas)) }
      : {};
  return {
    partitions,
    replicationFactor: replicas,
    config: { ...keepRecords, ...(config ?? usual), ...topic },
  };
}

/** Defaults of brokers that have no effect on the topic under test, with what has the same effect. */
export function findUnusedDefaults(
  requested: RequestedTopic,
  settings: Settings,
): { name: string; instead: string }[] {
  const { broker = {}, topic = {} } = settings;
  const { replicationFactor } = requested;
  const unused: { name: string; instead: string }[] = [];
  const addIfSet = (name: string, instead: string) => {
    if (broker[name] !== undefined) unused.push({ name, instead });
  };
  for (const key of Object.keys(describeTopic(requested, settings).config)) {
    if (topic[key] !== undefined) continue;
    for (const name of [key, `log.${key}`]) addIfSet(name, `use topic:${key}=${broker[name]}`);
    if (key !== 'retention.ms') continue;
    for (const name of ['log.retention.minutes', 'log.retention.hours']) addIfSet(name, `use topic:${key}`);
  }
  addIfSet('num.partitions', `use --partitions ${broker['num.partitions']}`);
  if (replicationFactor !== undefined)
    addIfSet('default.replication.factor', `the experiment needs ${replicationFactor} replicas`);
  return unused;
}

/** @throws UsageError for such a default: a run would measure something else than what was asked */
export function rejectUnusedDefaults(requested: RequestedTopic, settings: Settings): void {
  const [first] = findUnusedDefaults(requested, settings);
  if (first === undefined) return;
  throw new UsageError(
    `broker:${first.name} has no effect here, because the test topic overrides it; ${first.instead}`,
  );
}
