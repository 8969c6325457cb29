/** The files of teams whose change went wrong. */
import { printTopics } from '../../../session/risks/files.ts';

export const printProperties = (settings: Readonly<Record<string, string | undefined>>): string =>
  Object.entries(settings)
    .flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}\n`))
    .join('');

const replicated = { 'log.dirs': '/data', 'default.replication.factor': '3', 'min.insync.replicas': '2' };

export const withZooKeeper = {
  ...replicated,
  'broker.id': '1',
  listeners: 'PLAINTEXT://:9092',
  'zookeeper.connect': 'a.invalid:2181,b.invalid:2181,c.invalid:2181',
  'inter.broker.protocol.version': '3.6',
};

export const withStaticQuorum = {
  ...replicated,
  'process.roles': 'broker,controller',
  'node.id': '1',
  'controller.quorum.voters': '1@a.invalid:9093,2@b.invalid:9093,3@c.invalid:9093',
  'controller.listener.names': 'CONTROLLER',
  listeners: 'PLAINTEXT://:9092,CONTROLLER://:9093',
  'advertised.listeners': 'PLAINTEXT://a.invalid:9092',
};

export const withoutVoters = {
  ...withStaticQuorum,
  'controller.quorum.voters': undefined,
  'controller.quorum.bootstrap.servers': 'a.invalid:9093,b.invalid:9093,c.invalid:9093',
};

/** @param config what `kafka-topics.sh` prints for both topics */
export const printOrdersAndOffsets = (ofOffsets: number[], config: Record<string, string> = {}): string =>
  printTopics([
    { name: 'orders', replicas: [[1, 2, 3]], config },
    { name: '__consumer_offsets', replicas: [ofOffsets], config },
  ]);
