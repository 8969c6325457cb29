import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import type { KafkaProcesses } from './kafka-process.ts';

/** A watch that sees no topic of the team is inconclusive. */
export async function createTeamTopic({ bootstrapServers, brokers }: KafkaProcesses): Promise<void> {
  await using admin = openAdmin({ bootstrapServers }, 'team');
  await admin.createTopic({ name: 'parcels', partitions: 1, replicationFactor: brokers.length, config: {} });
}
