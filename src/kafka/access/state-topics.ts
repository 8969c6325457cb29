/** The topics in which Kafka Connect and Kafka Streams keep their own state. */

import { UsageError } from '../../base/errors.ts';
import type { PropertiesFile } from './properties-file.ts';

export interface StateTopic {
  /** For Kafka Streams, a pattern: the names depend on the topology. */
  name: string;
  replicationFactor: number;
  config: Record<string, string>;
}

/** Only those whose replication factor the file sets. With -1, they get the default of the brokers. */
export function listStateTopics(file: PropertiesFile): StateTopic[] {
  const read = (name: string): string | undefined => getIfResolved(file, name)?.trim();
  const describe = (name: string, ofReplicas: string, ofConfig: string): StateTopic => {
    const minIsr = read(`${ofConfig}min.insync.replicas`);
    const config = minIsr === undefined ? {} : { 'min.insync.replicas': minIsr };
    return { name, replicationFactor: Number(read(`${ofReplicas}replication.factor`)), config };
  };
  const ofConnect = ['offset', 'config', 'status'].map((kind) =>
    describe(read(`${kind}.storage.topic`) ?? `connect-${kind}*`, `${kind}.storage.`, `${kind}.storage.`),
  );
  const prefix = file.format === 'spring' ? 'streams.' : '';
  const isStreams = prefix !== '' || file.names.includes('application.id');
  const ofStreams = ['changelog', 'repartition'].map((kind) =>
    describe(`${read(`${prefix}application.id`) ?? '*'}-*-${kind}`, prefix, `${prefix}topic.`),
  );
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
