/** The topics in which Kafka Connect and Kafka Streams keep their own state. */

import { UsageError } from '../../base/errors.ts';
import type { PropertiesFile } from './properties-file.ts';

export interface StateTopic {
  /** For Kafka Streams, a pattern: the names depend on the topology. */
  name: string;
  replicationFactor: number;
}

/** Only those whose replication factor the file sets. With -1, they get the default of the brokers. */
export function listStateTopics(file: PropertiesFile): StateTopic[] {
  const read = (name: string): string | undefined => getIfResolved(file, name)?.trim();
  const ofConnect = ['offset', 'config', 'status'].map((kind) => ({
    name: read(`${kind}.storage.topic`) ?? `connect-${kind}*`,
    replicationFactor: Number(read(`${kind}.storage.replication.factor`)),
  }));
  const prefix = file.format === 'spring' ? 'streams.' : '';
  const isStreams = prefix !== '' || file.names.includes('application.id');
  const ofStreams = ['changelog', 'repartition'].map((kind) => ({
    name: `${read(`${prefix}application.id`) ?? '*'}-*-${kind}`,
    replicationFactor: Number(read(`${prefix}replication.factor`)),
  }));
  return [...ofConnect, ...(isStreams ? ofStreams : [])].filter(
    ({ replicationFactor }) => replicationFactor > 0,
  );
}

function getIfResolved({ get }: PropertiesFile, name: string): string | undefined {
  try {
    return get(name);
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
