/**
 * The settings of the Java clients of Kafka 3.9 to 4.4, because a dry run has no image to ask. A live test
 * compares them with the log of the newest client.
 */
import type { ClientRole } from './library.ts';

const common = `
  auto.include.jmx.reporter bootstrap.resolve.timeout.ms bootstrap.servers client.dns.lookup client.id
  client.rack config.providers connections.max.idle.ms enable.metrics.push interceptor.classes
  metadata.cluster.check.enable metadata.max.age.ms metadata.recovery.rebootstrap.trigger.ms
  metadata.recovery.strategy metric.reporters metrics.num.samples metrics.recording.level
  metrics.sample.window.ms receive.buffer.bytes reconnect.backoff.max.ms reconnect.backoff.ms
  request.timeout.ms retry.backoff.max.ms retry.backoff.ms send.buffer.bytes
  socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms`;

const ofProducer = `
  acks batch.size buffer.memory buffer.memory.allocation.strategy compression.gzip.level
  compression.lz4.level compression.type compression.zstd.level delivery.timeout.ms enable.idempotence
  key.serializer linger.ms max.block.ms max.in.flight.requests.per.connection max.request.size
  metadata.max.idle.ms partitioner.adaptive.partitioning.enable partitioner.availability.timeout.ms
  partitioner.class partitioner.ignore.keys partitioner.rack.aware retries transaction.timeout.ms
  transaction.two.phase.commit.enable transactional.id value.serializer`;

const ofConsumer = `
  allow.auto.create.topics auto.commit.interval.ms auto.offset.reset check.crcs default.api.timeout.ms
  enable.auto.commit exclude.internal.topics fetch.max.bytes fetch.max.wait.ms fetch.min.bytes group.id
  group.instance.id group.protocol group.remote.assignor heartbeat.interval.ms internal.leave.group.on.close
  internal.throw.on.fetch.stable.offset.unsupported isolation.level key.deserializer
  max.partition.fetch.bytes max.poll.interval.ms max.poll.records partition.assignment.strategy
  session.timeout.ms share.acknowledgement.mode share.acquire.mode value.deserializer`;

const names: Record<ClientRole, ReadonlySet<string>> = {
  producer: new Set(`${common} ${ofProducer}`.match(/\S+/g)),
  consumer: new Set(`${common} ${ofConsumer}`.match(/\S+/g)),
};

export const isJavaSetting = (role: ClientRole, name: string): boolean =>
  names[role].has(name) || /^(security|sasl|ssl)\./.test(name);
