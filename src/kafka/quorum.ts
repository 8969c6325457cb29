/** The voters of a KRaft quorum. */
import { type Connection, describeQuorumV0, describeQuorumV2 } from '@platformatic/kafka';
import type { BrokerConnections } from './broker-connections.ts';

export interface Quorum {
  highWatermark: number;
  voters: {
    id: number;
    /** Whether the leader has heard of it. A leader forgets who was there before it. */
    isKnown: boolean;
    logEndOffset: number;
    listener?: { host: string; port: number } | undefined;
  }[];
}

const log = { topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] };

export async function fetchQuorum(connections: BrokerConnections): Promise<Quorum> {
  return await connections.sendToAny(describeWithAddresses).catch(() => connections.sendToAny(describe));
}

/** Since Kafka 3.9. */
async function describeWithAddresses(connection: Connection): Promise<Quorum> {
  const { topics, nodes } = await describeQuorumV2.api.async(connection, [log]);
  return toQuorum(
    topics[0]!.partitions[0]!,
    new Map(nodes.map(({ nodeId, listeners }) => [nodeId, listeners[0]])),
  );
}

async function describe(connection: Connection): Promise<Quorum> {
  const { topics } = await describeQuorumV0.api.async(connection, [log]);
  return toQuorum(topics[0]!.partitions[0]!);
}

function toQuorum(
  {
    highWatermark,
    currentVoters,
  }: { highWatermark: bigint; currentVoters: { replicaId: number; logEndOffset: bigint }[] },
  listeners?: ReadonlyMap<number, Quorum['voters'][number]['listener']>,
): Quorum {
  return {
    highWatermark: Number(highWatermark),
    voters: currentVoters.map(({ replicaId: id, logEndOffset }) => ({
      id,
      isKnown: logEndOffset >= 0,
      logEndOffset: Number(logEndOffset),
      listener: listeners?.get(id),
    })),
  };
}
