/**
 * Judges a change of settings from the documentation of Kafka and its clients. It imports nothing from src/.
 */

export interface Topic {
  replicas: number;
  /** Missing if the topic inherits it. */
  minIsr: number | undefined;
  isUnclean: boolean;
}

export interface Production {
  mode: 'zk' | 'kraft' | 'kraft-combined';
  /** The replicas of each partition, and the three voters of the quorum, are spread evenly over them. */
  zones: number | undefined;
  pauseMs: number;
  topics: Topic[];
  /** Also those of the controllers. */
  brokers: Record<string, string>;
  /** The library and its version. */
  client: string;
  /** By the names of the Java client. */
  producer: Record<string, string>;
}

interface ProducerDefaults {
  acks: string;
  isIdempotent: boolean;
  canBeIdempotent: boolean;
  requestMs: number;
  retries: number;
  inFlight: number;
  backoffMs: number;
}

const java = {
  acks: 'all',
  isIdempotent: true,
  canBeIdempotent: true,
  requestMs: 30_000,
  retries: Infinity,
  inFlight: 5,
  backoffMs: 1_000,
};
const plain = { ...java, acks: '1', isIdempotent: false };

export const producerDefaults: Record<string, ProducerDefaults> = {
  'java 2.8.2': plain,
  'java 3.0.0': { ...plain, acks: 'all' },
  'java 3.9.1': java,
  'librdkafka 2.8.0': { ...plain, acks: 'all', requestMs: 60_000 },
  'kafkajs 2.2.4': { ...plain, acks: 'all', canBeIdempotent: false, retries: 5, backoffMs: 30_000 },
  'platformatic 2.15.0': { ...plain, retries: 3 },
  'kafka-python 2.0.2': { ...plain, canBeIdempotent: false, retries: 0 },
  'kafka-python 2.2.7': plain,
  'kafka-python 3.0.13': java,
  'aiokafka 0.12.0': { ...plain, requestMs: 40_000, inFlight: 1 },
  'sarama 1.45.0': { ...plain, retries: 3 },
  'franz-go 1.19.0': { ...java, requestMs: 10_000 },
  'kafka-go 0.4.47': {
    ...plain,
    acks: '0',
    canBeIdempotent: false,
    requestMs: 10_000,
    retries: 10,
    inFlight: 1,
  },
};

/** The values that are in effect. */
export function resolveProducer({ client, producer }: Production): ProducerDefaults & { deliveryMs: number } {
  const defaults = producerDefaults[client]!;
  const read = (name: string, byDefault: number): number => Number(producer[name] ?? byDefault);
  const written = producer['enable.idempotence']?.toLowerCase();
  const acks = producer.acks?.replace('-1', 'all') ?? (written === 'true' ? 'all' : defaults.acks);
  const [retries, inFlight] = [
    read('retries', defaults.retries),
    read('max.in.flight.requests.per.connection', defaults.inFlight),
  ];
  const canBeIdempotent = defaults.canBeIdempotent && acks === 'all' && retries > 0 && inFlight <= 5;
  return {
    ...{ acks, retries, inFlight, canBeIdempotent },
    isIdempotent: canBeIdempotent && (written === undefined ? defaults.isIdempotent : written === 'true'),
    requestMs: read('request.timeout.ms', defaults.requestMs),
    backoffMs: read('retry.backoff.max.ms', defaults.backoffMs),
    deliveryMs: read('delivery.timeout.ms', 120_000),
  };
}

const readSessionMs = ({ mode, brokers }: Production): number =>
  Number(
    mode === 'zk'
      ? (brokers['zookeeper.session.timeout.ms'] ?? 18_000)
      : (brokers['broker.session.timeout.ms'] ?? 9_000),
  );

const readLagMs = ({ brokers }: Production): number => Number(brokers['replica.lag.time.max.ms'] ?? 30_000);

export const readMinIsr = ({ minIsr }: Topic, { brokers }: Production): number =>
  minIsr ?? Number(brokers['min.insync.replicas'] ?? 1);

/** Whether the producer can write to the topic while one of its brokers is down. */
const survivesBroker = (topic: Topic, production: Production): boolean =>
  topic.replicas > (resolveProducer(production).acks === 'all' ? readMinIsr(topic, production) : 1);

/** Without the largest zone. With a too small ISR, consumers get no new records, whatever acks is. */
const survivesZone = (topic: Topic, production: Production): boolean =>
  topic.replicas - Math.ceil(topic.replicas / production.zones!) >= readMinIsr(topic, production);

/** Whether an outage lasts until the zone is back, although each topic can spare a broker. */
export const needsEveryZone = (production: Production): boolean =>
  production.zones === 2 ||
  production.topics.some(
    (topic) => topic.replicas > readMinIsr(topic, production) && !survivesZone(topic, production),
  );

export function listWeakenings(before: Production, after: Production): string[] {
  const [old, now] = [resolveProducer(before), resolveProducer(after)];
  const electsSooner = readSessionMs(after) < readSessionMs(before);
  const shrinksSooner = electsSooner || readLagMs(after) < readLagMs(before);
  const survivedMs =
    after.mode === 'zk'
      ? (readSessionMs(after) * 2) / 3
      : readSessionMs(after) - Number(after.brokers['broker.heartbeat.interval.ms'] ?? 2_000);
  const isTurnedOn = after.producer['enable.idempotence']?.toLowerCase() === 'true';
  const checks: [isWeakened: boolean, how: string][] = [
    [electsSooner && now.acks !== 'all', 'durability: more elections without acks=all'],
    [
      now.deliveryMs < old.deliveryMs || now.retries < old.retries,
      'durability: the producer gives up sooner',
    ],
    [now.backoffMs < old.backoffMs && now.retries <= old.retries, 'durability: the retries end sooner'],
    [now.requestMs < old.requestMs && !now.isIdempotent, 'order: more timeouts without idempotence'],
    [
      now.retries > old.retries && !now.isIdempotent && now.inFlight > 1,
      'order: more retries without idempotence',
    ],
    [isTurnedOn && !now.canBeIdempotent, 'availability: the producer refuses its settings'],
    [
      isTurnedOn && after.client.startsWith('sarama') && !old.isIdempotent && now.inFlight > 1,
      'availability: sarama refuses its settings',
    ],
    [electsSooner && survivedMs <= after.pauseMs, 'availability: a pause causes an election'],
    [readLagMs(after) <= after.pauseMs, 'availability: a pause shrinks the ISR'],
    ...after.topics.flatMap((topic, i): [boolean, string][] => {
      const [earlier, minIsr] = [before.topics[i]!, readMinIsr(topic, after)];
      const isExposed = shrinksSooner && topic.replicas > 1;
      return [
        [isExposed && minIsr < 2, 'durability: the leader is alone in the ISR sooner'],
        [isExposed && topic.isUnclean, 'durability: an unclean election is more likely'],
        [minIsr < Math.min(2, readMinIsr(earlier, before)), 'durability: one replica acknowledges'],
        [isExposed && minIsr >= topic.replicas, 'availability: a slow follower fails writes sooner'],
        [
          survivesBroker(earlier, before) && !survivesBroker(topic, after),
          'availability: one broker stops writes',
        ],
        [
          after.zones !== undefined && survivesZone(earlier, before) && !survivesZone(topic, after),
          'availability: one zone stops writes',
        ],
        [
          minIsr > topic.replicas && readMinIsr(earlier, before) <= earlier.replicas,
          'availability: no write succeeds',
        ],
      ];
    }),
  ];
  return checks.flatMap(([isWeakened, how]) => (isWeakened ? how : []));
}
