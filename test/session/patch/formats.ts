/** Writes and reads each format that is patched, without the readers of kafka-chaos. */
import { parseAllDocuments } from 'yaml';

/** `prod` is active, and `batch` is not. */
export const profiles = ['base', 'prod', 'batch'] as const;
export type Profile = (typeof profiles)[number];

export interface Line {
  profile: Profile;
  key: string;
  value: string;
  comment?: string | undefined;
}

export interface Format {
  title: string;
  file: string;
  isOfBrokers?: true;
  /** Such a format also has placeholders. */
  hasProfiles?: true;
  hasQuotes?: true;
  /** Later keys override earlier keys. */
  listKeys(target: string, name: string): string[];
  write(lines: readonly Line[]): string;
}

const condition = 'spring.config.activate.on-profile';
const toLine = (key: string, value: string): Line => ({ profile: 'base', key, value });
const writeComment = ({ comment }: Line): string => (comment ? `  # ${comment}` : '');

const writeProperties = (lines: readonly Line[]): string =>
  lines
    .map(({ key, value, comment }) => (comment ? `\n# ${comment}\n${key} = ${value}\n` : `${key}=${value}\n`))
    .join('');

/** @param levels how many parts of a key become maps */
function writeYaml(lines: readonly Line[], levels: number, margin = ''): string {
  const groups = Map.groupBy(lines, ({ key }) => (levels === 0 ? key : key.split('.')[0]!));
  return Array.from(groups, ([head, same]) => {
    const start = margin + (head.startsWith('%') ? `"${head}"` : head);
    if (same[0]!.key === head) return `${start}: ${same[0]!.value}${writeComment(same[0]!)}\n`;
    const inner = same.map((line) => ({ ...line, key: line.key.slice(head.length + 1) }));
    return `${start}:\n${writeYaml(inner, levels - 1, `${margin}  `)}`;
  }).join('');
}

const plain = (title: string, file: string, head: string): Format => ({
  title,
  file,
  listKeys: (_, name) => [name],
  write: (lines) => `${head}\n${writeProperties(lines)}`,
});

const springNames: Record<string, string> = { acks: 'acks', 'heartbeat.interval.ms': 'heartbeat-interval' };

const spring = (title: string, file: string, separator: string, write: Format['write']): Format => ({
  title,
  file,
  hasProfiles: true,
  listKeys: (target, name) => [
    `spring.kafka.properties.${name}`,
    ...(springNames[name] ? [`spring.kafka.${target}.${springNames[name]}`] : []),
    `spring.kafka.${target}.properties.${name}`,
  ],
  write: (lines) =>
    profiles
      .map((profile) =>
        write([
          profile === 'base' ? toLine('spring.profiles.active', 'prod') : toLine(condition, profile),
          toLine('spring.kafka.client-id', profile),
          ...lines.filter((line) => line.profile === profile),
        ]),
      )
      .join(separator),
});

const channels: Record<string, string> = {
  producer: 'mp.messaging.outgoing.a',
  consumer: 'mp.messaging.incoming.b',
};

const quarkus = (title: string, file: string, write: Format['write']): Format => ({
  title,
  file,
  hasProfiles: true,
  listKeys: (target, name) => [`kafka.${name}`, `${channels[target]}.${name}`],
  write: (lines) =>
    write([
      ...Object.values(channels).map((channel) => toLine(`${channel}.connector`, 'smallrye-kafka')),
      ...lines.map((line) =>
        line.profile === 'base' ? line : { ...line, key: `%${line.profile}.${line.key}` },
      ),
    ]),
});

const environment = (keyword: string, prefix: string): Format => ({
  title: `${keyword}${prefix}*`,
  file: 'kafka.env',
  isOfBrokers: true,
  hasQuotes: true,
  listKeys: (_, name) => [prefix + name.toUpperCase().replaceAll('.', '_')],
  write: (lines) =>
    [toLine(`${prefix}NUM_PARTITIONS`, '3'), ...lines]
      .map((line) => `${keyword}${line.key}=${line.value}${writeComment(line)}\n`)
      .join(''),
});

const strimzi: Format = {
  title: 'Strimzi',
  file: 'kafka.yaml',
  isOfBrokers: true,
  hasQuotes: true,
  listKeys: (_, name) => [`spec.kafka.config.${name}`],
  write: (lines) =>
    writeYaml(
      [
        toLine('apiVersion', 'kafka.strimzi.io/v1beta2'),
        toLine('kind', 'Kafka'),
        toLine('metadata.name', 'a'),
        ...lines,
        toLine('spec.kafka.listeners', '[{ name: a, port: 9092, type: internal, tls: false }]'),
      ],
      3,
    ),
};

export const formats: readonly Format[] = [
  plain('client.properties', 'client.properties', 'group.id=g'),
  plain('INI', 'client.ini', '[kafka]\ngroup.id=g'),
  {
    ...plain('Connect', 'worker.properties', 'offset.storage.topic=a'),
    listKeys: (target, name) => [`${target}.${name}`],
  },
  {
    ...plain('Streams', 'streams.properties', 'application.id=a'),
    listKeys: (target, name) => [name, `${target}.${name}`],
  },
  spring('Spring properties', 'application.properties', '#---\n', writeProperties),
  ...[0, 2, 4].map(
    (levels): Format => ({
      ...spring(`Spring YAML with ${levels} levels`, 'application.yml', '---\n', (lines) =>
        writeYaml(lines, levels),
      ),
      hasQuotes: true,
    }),
  ),
  quarkus('Quarkus properties', 'application.properties', writeProperties),
  quarkus('Quarkus YAML', 'application.yml', (lines) => writeYaml(lines, Infinity)),
  { ...plain('server.properties', 'server.properties', 'num.partitions=3'), isOfBrokers: true },
  environment('', 'KAFKA_'),
  environment('export ', 'KAFKA_CFG_'),
  strimzi,
  {
    ...strimzi,
    title: 'Strimzi JSON',
    file: 'kafka.json',
    write: (lines) => `${JSON.stringify(parseAllDocuments(strimzi.write(lines))[0], null, 2)}\n`,
  },
];

type Pair = [key: string, value: string];

const flatten = (data: unknown, keys: string[] = []): Pair[] =>
  typeof data === 'object'
    ? Object.entries(data!).flatMap(([key, value]) => flatten(value, [...keys, key]))
    : [[keys.join('.'), String(data)]];

export function readLines({ file }: Format, saved: string): Line[] {
  const text = saved.replaceAll(/[\ufeff\r]/g, '');
  const documents = /(ml|json)$/.test(file)
    ? parseAllDocuments(text).map((document) => flatten(document.toJS()))
    : text
        .split('#---')
        .map((part) =>
          Array.from(
            part.matchAll(/^(?:export )?([^\s#=]+) *= *["']?([^\s"']*)/gm),
            ([, key, value]): Pair => [key!, value!],
          ),
        );
  return documents.flatMap((pairs) =>
    pairs.map(([written, value]) => {
      const [, profile = new Map(pairs).get(condition) ?? 'base', key] = /^(?:%(\w+)\.)?(.*)/.exec(written)!;
      return { profile: profile as Profile, key: key!, value };
    }),
  );
}
