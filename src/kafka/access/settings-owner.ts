/** Tells by the names of its settings which program a properties file configures. */

/** A file with one of these is a broker's, also if somebody has added settings of a client to it. */
const onlyOfBrokers =
  /^(controlled|controller|inter\.broker|offsets\.topic|replica|transaction\.state|unclean)\.|^((broker|node)\.id|broker\.rack|process\.roles|log\.dirs|advertised\.listeners|default\.replication\.factor|min\.insync\.replicas|num\.(partitions|(io|network)\.threads))$/;

/** The first words of a broker's other settings. Clients have many of them, too. */
const alsoOfBrokers =
  /^(add|advertised|allow|alter|authorizer|auto|background|broker|compression|config|confluent|connections?|control|create|delegation|delete|early|fetch|group|host|initial|kafka|leader|listener|log|max|message|metadata|metrics?|num|offsets?|password|principal|producer|queued|quota|remote|request|reserved|sasl|security|server|share|socket|ssl|super|telemetry|transaction(al)?|zookeeper)\.|^(listeners|port)$/;

/** The first match wins, because most of these programs also have the settings of a client. */
const otherOwners = [
  ['MirrorMaker', /^clusters$|->/],
  ['Kafka Connect', /^(offset\.storage\.|connector\.class$|(key|value)\.converter$)/],
  ['Schema Registry', /^kafkastore\./],
  ['ZooKeeper', /^(dataDir|clientPort|tickTime)$/],
  ['Log4j', /^(log4j|appender|rootLogger)\./],
  ['a client', /^(spring|quarkus|mp\.messaging|consumer|admin)\.|^producer\.(?!id\.|purgatory\.)/],
  [
    'a client',
    /^(acks|retries|bootstrap\.servers|metadata\.broker\.list|security\.protocol|(application|client|group|transactional)\.id|sasl\.(mechanisms?|username)|enable\.(idempotence|auto\.commit)|(delivery|message|session)\.timeout\.ms|auto\.offset\.reset|isolation\.level|linger\.ms|batch\.size|max\.(poll|block|in)\..+|(key|value)\.(de)?serializer)$/,
  ],
] as const;

export interface FoundOwner {
  owner: 'a broker' | (typeof otherOwners)[number][0];
  /** The name that tells; missing if other programs have all of these names, too. */
  sign?: string;
}

/** @returns undefined if no name is known */
export function findSettingsOwner(names: readonly string[]): FoundOwner | undefined {
  for (const [owner, pattern] of [['a broker', onlyOfBrokers] as const, ...otherOwners]) {
    const sign = names.find((name) => pattern.test(name));
    if (sign !== undefined) return { owner, sign };
  }
  return names.some((name) => alsoOfBrokers.test(name)) ? { owner: 'a broker' } : undefined;
}

export const describeOwner = ({ owner, sign }: FoundOwner): string =>
  `this is the configuration of ${owner}, because it has ${sign}`;
