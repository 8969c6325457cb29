/** Writes the files of a cluster as Kafka's tools print them. */
import { readFileSync } from 'node:fs';

export interface PlacedTopic {
  name: string;
  replicas: number[][];
  inSync?: number[][];
  /** What follows the ISR of each partition. */
  columns?: string[];
  config?: Record<string, string>;
}

export const printTopics = (topics: readonly PlacedTopic[]): string =>
  topics
    .flatMap(({ name, replicas, inSync = replicas, columns = [], config = {} }) => [
      `Topic: ${name}\tPartitionCount: ${replicas.length}\tReplicationFactor: ${replicas[0]!.length}\tConfigs: ${Object.entries(config).map((entry) => entry.join('='))}`,
      ...replicas.map(
        (ids, i) =>
          `\tTopic: ${name}\tPartition: ${i}\tLeader: ${inSync[i]![0] ?? 'none'}\tReplicas: ${ids}\tIsr: ${inSync[i]}${columns[i] ? `\t${columns[i]}` : ''}`,
      ),
    ])
    .map((line) => `${line}\n`)
    .join('');

/** @param racks of the brokers 1, 2, 3 and so on, each a letter, or `-` for a broker that is down */
export const printBrokers = (racks: string, settings: Record<string, string> = {}): string =>
  [...racks]
    .flatMap((rack, i) =>
      rack === '-'
        ? []
        : [
            `All configs for broker ${i + 1} are:`,
            ...Object.entries({
              'broker.rack': rack,
              'default.replication.factor': '3',
              'min.insync.replicas': '2',
              ...settings,
            }).map(
              ([key, value]) =>
                `  ${key}=${value} sensitive=false synonyms={STATIC_BROKER_CONFIG:${key}=${value}}`,
            ),
          ],
    )
    .join('\n');

/** The commands that apply the plan in a folder, in their order. */
export const readCommands = (folder: string): string[] =>
  readFileSync(`${folder}/reassignment.md`, 'utf8').match(/^kafka-\S+\.sh .*/gm)!;

/** @param pools the replicas, the roles and the type of storage of each */
export const printPools = (...pools: [number, string, string][]): string =>
  [
    `kind: Kafka
metadata: { name: main }
spec:
  kafka:
    version: 4.4.0
    listeners: [{ name: plain, port: 9092, tls: false }]
    config: { default.replication.factor: 3, min.insync.replicas: 2 }`,
    ...pools.map(
      ([replicas, roles, type], i) =>
        `kind: KafkaNodePool\nmetadata: { name: pool-${i} }\nspec: { replicas: ${replicas}, roles: [${roles}], storage: { type: ${type} } }`,
    ),
  ]
    .map((resource) => `apiVersion: kafka.strimzi.io/v1\n${resource}`)
    .join('\n---\n');

/** Placements that ignore the racks, with one to four replicas and any min.insync.replicas up to that. */
export function placeAtRandom(seed: number, size: { topics: number; partitions: number; brokers: number }) {
  let state = seed;
  const below = (limit: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  return Array.from({ length: size.topics }, (_, i) => {
    const count = [1, 2, 3, 3, 3, 4][below(6)]!;
    const replicas = Array.from({ length: size.partitions }, () => {
      const ids = new Set<number>();
      while (ids.size < count) ids.add(1 + below(size.brokers));
      return [...ids];
    });
    const isInherited = below(3) === 0;
    const config: Record<string, string> = isInherited
      ? {}
      : { 'min.insync.replicas': `${[1, Math.min(2, count), count][below(3)]}` };
    return { name: `topic-${i}`, replicas, config };
  });
}
