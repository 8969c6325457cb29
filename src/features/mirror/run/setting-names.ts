/** MirrorMaker silently ignores keys that it does not know, so a run would measure its defaults. */
import { UsageError } from '../../../base/errors.ts';
import { suggestNames } from '../../../base/text/suggest.ts';
import { knownSettings } from '../model.ts';
import { explainMisspelling } from '../spelling.ts';
import type { MirrorOptions } from './options.ts';

/** The names that Kafka 3.9 defines, without those for addresses, logins and metrics. */
const ofConnectors = `
  add.source.alias.to.metrics admin.timeout.ms checkpoints.topic.replication.factor
  config.properties.blacklist config.properties.exclude config.property.filter.class
  consumer.poll.timeout.ms dedicated.mode.enable.internal.rest emit.heartbeats.enabled
  emit.heartbeats.interval.seconds emit.offset-syncs.enabled enabled errors.log.enable
  errors.log.include.messages errors.retry.delay.max.ms errors.retry.timeout errors.tolerance
  exactly.once.support forwarding.admin.class group.filter.class groups groups.blacklist groups.exclude
  header.converter heartbeats.topic.replication.factor key.converter offset-syncs.topic.location
  offset-syncs.topic.replication.factor predicates refresh.topics.enabled refresh.topics.interval.seconds
  replication.policy.class replication.policy.internal.topic.separator.enabled
  replication.policy.separator sync.topic.acls.enabled sync.topic.acls.interval.seconds
  sync.topic.configs.enabled sync.topic.configs.interval.seconds tasks.max tasks.max.enforce
  topic.filter.class topics topics.blacklist topics.exclude transaction.boundary
  transaction.boundary.interval.ms transforms use.defaults.from use.incremental.alter.configs
  value.converter`;
const ofWorkers = `
  client.dns.lookup client.id config.storage.replication.factor config.storage.topic connect.protocol
  connections.max.idle.ms connector.client.config.override.policy group.id heartbeat.interval.ms
  metadata.max.age.ms metadata.recovery.strategy offset.flush.timeout.ms offset.storage.partitions
  offset.storage.replication.factor offset.storage.topic plugin.discovery rebalance.timeout.ms
  receive.buffer.bytes reconnect.backoff.max.ms reconnect.backoff.ms request.timeout.ms
  retry.backoff.max.ms retry.backoff.ms scheduled.rebalance.max.delay.ms send.buffer.bytes
  session.timeout.ms socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms
  status.storage.partitions status.storage.replication.factor status.storage.topic
  task.shutdown.graceful.timeout.ms topic.creation.enable worker.sync.timeout.ms worker.unsync.backoff.ms`;
const names = [...Object.keys(knownSettings), ...`${ofConnectors}${ofWorkers}`.trim().split(/\s+/)];

/** Plug-ins and the admin client decide what may follow these. */
const openPrefix = /^(transforms|predicates|topic\.creation|(key|value|header)\.converter|admin)\./;

type Flow = Pick<MirrorOptions, 'source' | 'target'>;

function removePrefixes(key: string, { source, target }: Flow): string {
  const prefix = [`${source}->${target}.`, `${source}.`, `${target}.`].find((each) => key.startsWith(each));
  return key
    .slice(prefix?.length)
    .replace(/^(offset-syncs-)?(source|target)\.(?=(producer|consumer|admin)\.)/, '');
}

/** @returns undefined unless MirrorMaker passes the setting on to a producer or a consumer */
export function findClientSetting(
  key: string,
  flow: Flow,
): { role: 'producer' | 'consumer'; name: string } | undefined {
  const own = removePrefixes(key, flow);
  const role = (['producer', 'consumer'] as const).find((each) => own.startsWith(`${each}.`));
  if (role === undefined || own === 'consumer.poll.timeout.ms') return undefined;
  return { role, name: own.replace(/^\w+\.(override\.)?/, '') };
}

/**
 * @throws UsageError for a key that MirrorMaker does not have. Only Kafka's image knows those of its clients.
 */
export function refuseUnknownName(key: string, flow: Flow): void {
  const name = removePrefixes(key, flow);
  if (names.includes(name) || openPrefix.test(name) || findClientSetting(key, flow)) return;
  const misspelling = explainMisspelling(key);
  if (misspelling !== undefined) throw new UsageError(misspelling);
  const advice =
    suggestNames(name, names) || 'a setting of its clients begins with producer., consumer. or admin.';
  throw new UsageError(`MirrorMaker has no setting ${key}, and would ignore it; ${advice}`);
}
