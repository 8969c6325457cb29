/** Generates a team's production as it really is, and the files and requests that show it. */
import * as fc from 'fast-check';
import { type Production, producerDefaults, type Topic } from './weakenings.ts';

const optional = <const T>(...values: T[]): fc.Arbitrary<T | undefined> =>
  fc.constantFrom(undefined, undefined, ...values);

const topics = fc.record({
  replicas: fc.constantFrom(1, 2, 3, 3, 3, 3, 4, 5),
  minIsr: optional(1, 1, 2, 2, 3, 5),
  isUnclean: fc.constantFrom(false, false, false, false, false, true),
});

export const setups = fc.record({
  mode: fc.constantFrom('zk', 'kraft', 'kraft-combined'),
  topics: fc.array(topics, { minLength: 1, maxLength: 2 }),
  zones: optional(2, 3),
  areTopicsShown: fc.constantFrom(true, true, true, false),
  brokerMinIsr: optional(1, 2, 2, 3),
  defaultReplicas: optional(1, 2, 3, 3),
  // Java and librdkafka are the libraries that a patch can change.
  client: fc.oneof(
    fc.constantFrom('java 2.8.2', 'java 3.9.1', 'librdkafka 2.8.0'),
    fc.constantFrom(...Object.keys(producerDefaults)),
  ),
  isClientSeen: fc.boolean(),
  acks: optional('all', 'all', 'all', '1', '0'),
  idempotence: optional(undefined, 'true', 'false'),
  inFlight: optional(undefined, '1', '5', '10'),
  retries: optional(undefined, '0', '3'),
  deliveryMs: optional(undefined, '4000', '10000'),
  pauseMs: fc.constantFrom(200, 1_000, 3_000, 6_000),
  isPauseShown: fc.constantFrom(true, true, false),
  maxOutageMs: fc.constantFrom(1_000, 10_000, 15_000, 20_000, 30_000, 60_000),
});
export type Setup = typeof setups extends fc.Arbitrary<infer T> ? T : never;

const omitMissing = (all: Record<string, string | number | undefined>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(all).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]])),
  );

export function createProduction(setup: Setup): Production {
  const { client, acks, inFlight, retries, deliveryMs, brokerMinIsr, defaultReplicas } = setup;
  const hasFile = /^(java|librdkafka) /.test(client);
  // A client refuses to start with such a conflict.
  const canBeIdempotent = (acks ?? 'all') === 'all' && inFlight !== '10' && retries !== '0';
  const canChoose =
    producerDefaults[client]!.canBeIdempotent && (canBeIdempotent || setup.idempotence === 'false');
  // Topics that no file shows were created with the brokers' defaults, if those are of any use.
  const hide = ({ replicas }: Topic): Topic => ({
    replicas: (defaultReplicas ?? 1) > 1 ? defaultReplicas! : replicas,
    minIsr: undefined,
    isUnclean: false,
  });
  return {
    mode: setup.mode,
    zones: setup.zones,
    client,
    pauseMs: setup.pauseMs,
    topics: setup.areTopicsShown ? setup.topics : setup.topics.map(hide),
    brokers: omitMissing({
      'num.io.threads': 8,
      'min.insync.replicas': brokerMinIsr,
      'default.replication.factor': defaultReplicas,
    }),
    producer: omitMissing({
      'client.id': 'billing',
      acks,
      'enable.idempotence': canChoose ? setup.idempotence : undefined,
      ...(hasFile && {
        'max.in.flight.requests.per.connection': inFlight,
        retries,
        'delivery.timeout.ms': deliveryMs,
        'request.timeout.ms': deliveryMs && client.startsWith('java') ? 3_000 : undefined,
      }),
    }),
  };
}

export const formatProperties = (values: Record<string, string>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');

export const parseProperties = (text: string): Record<string, string> =>
  Object.fromEntries(
    text
      .trim()
      .split('\n')
      .map((line) => line.split('=')),
  );

/** As kafka-topics.sh prints them, on six brokers. */
export const formatTopics = ({ topics, brokers }: Production): string =>
  topics
    .map(({ replicas, minIsr = brokers['min.insync.replicas'], isUnclean }, i) => {
      const ids = [1, 2, 3, 4, 5, 6].toSpliced(i, 1).slice(0, replicas);
      const configs = [
        minIsr && `min.insync.replicas=${minIsr}`,
        isUnclean && 'unclean.leader.election.enable=true',
      ];
      return `Topic: t${i}\tPartitionCount: 1\tReplicationFactor: ${replicas}\tConfigs: ${configs.filter(Boolean)}\n\tTopic: t${i}\tPartition: 0\tLeader: ${ids[0]}\tReplicas: ${ids}\tIsr: ${ids}\n`;
    })
    .join('');

export const parseTopics = (text: string): Topic[] =>
  Array.from(text.matchAll(/Configs: (.*)\n.*Replicas: (\S+)/g), ([, configs, ids]) => ({
    replicas: ids!.split(',').length,
    minIsr: Number(/min\.insync\.replicas=(\d)/.exec(configs!)?.[1]) || undefined,
    isUnclean: configs!.includes('unclean.leader.election.enable=true'),
  }));
