/** The settings of Kafka's verifiable clients: which they have, cannot take from a team, and really use. */
import type { ClientRole, ClientSettings } from './library.ts';
import { explainOffsetReset } from './library-settings.ts';

export type GroupProtocol = 'classic' | 'consumer' | 'share';

export const findGroupProtocol = (settings: ClientSettings): GroupProtocol =>
  settings['group.protocol']?.toLowerCase() === 'consumer' ? 'consumer' : 'classic';

export const ofClassicGroups = [
  'session.timeout.ms',
  'heartbeat.interval.ms',
  'partition.assignment.strategy',
];

/** A consumer does not start with these. */
const refused: Record<GroupProtocol, readonly string[]> = {
  classic: ['group.remote.assignor'],
  consumer: ofClassicGroups,
  share: [
    ...ofClassicGroups,
    'group.protocol',
    'group.remote.assignor',
    'auto.offset.reset',
    'enable.auto.commit',
    'isolation.level',
  ],
};

const isBuiltInAssignor = (name: string): boolean =>
  name.trim().startsWith('org.apache.kafka.clients.consumer.');

export function explainJavaOverride(
  name: string,
  settings: ClientSettings,
  protocol: GroupProtocol = findGroupProtocol(settings),
): string | undefined {
  const value = settings[name]?.toLowerCase() ?? '';
  if (refused[protocol].includes(name))
    return `the group protocol "${protocol}" has no such client setting; remove it, or your own consumer may not start`;
  if (name === 'group.protocol' && value !== protocol) return `it uses the group protocol "${protocol}"`;
  if (name === 'partition.assignment.strategy' && !value.split(',').every(isBuiltInAssignor))
    return "the test consumer has only Kafka's own assignor classes";
  if (name === 'partitioner.ignore.keys' && value === 'true')
    return 'the test producer selects partitions by key';
  return explainOffsetReset(name, settings);
}

/**
 * The settings of the Java clients of Kafka 3.9 to 4.4, because a dry run has no image to ask. A live test
 * compares them with the log of the newest client.
 */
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

export interface LoggedConfig {
  /** Filled by `read`. */
  values: ReadonlyMap<string, string>;
  read(line: string): void;
}

export function followLoggedConfig(): LoggedConfig {
  const values = new Map<string, string>();
  let isInside = false;
  return {
    values,
    read(line) {
      const [, name, value = ''] = (isInside && /^\s+(\S+) =(.*)/.exec(line)) || [];
      if (name === undefined) isInside = /(Producer|Consumer)Config values:/.test(line);
      else values.set(name, value.trim());
    },
  };
}

/** The client logs parsed values: a list has brackets, and acks=all is -1. */
function normalize(value: string): string {
  const text = value
    .toLowerCase()
    .replaceAll(/\bclass |[[\]\s]/g, '')
    .replace(/^all$/, '-1');
  return /^[+-]?[\d.]+$/.test(text) ? String(Number(text)) : text;
}

/** @returns each difference, as the end of a sentence that begins with the name of the client */
export function listDifferences(
  role: ClientRole,
  wanted: ClientSettings,
  { values }: LoggedConfig,
): string[] {
  const known = Object.entries(wanted).filter(([name]) => isJavaSetting(role, name));
  if (known.length > 0 && values.size === 0)
    return ['did not log its configuration, so its settings were not checked'];
  return known.flatMap(([name, value]) => {
    const logged = values.get(name);
    if (logged === undefined) return `ignores ${name}, because its version has no such setting`;
    const isSame = logged === '[hidden]' || normalize(logged) === normalize(value);
    return isSame ? [] : `uses ${name}=${logged} instead of ${value}, according to its log`;
  });
}
