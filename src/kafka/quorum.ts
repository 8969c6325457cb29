/** The voters of a KRaft quorum. */
import { describeQuorumV0, describeQuorumV2 } from '@platformatic/kafka';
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
  /** The brokers that are no voters. Kafka lists one for five minutes after its last fetch. */
  observers: { id: number; logEndOffset: number }[];
}

export const metadataLog = { topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] };

/** Only version 2 has the addresses of the voters. Kafka before 3.9 does not support it. */
export async function fetchQuorum(connections: BrokerConnections): Promise<Quorum> {
  const send = (version: typeof describeQuorumV0 | typeof describeQuorumV2) =>
    connections.sendToAny(async (connection) => toQuorum(await version.api.async(connection, [metadataLog])));
  return await send(describeQuorumV2).catch(() => send(describeQuorumV0));
}

function toQuorum(
  response: describeQuorumV0.DescribeQuorumResponse | describeQuorumV2.DescribeQuorumResponse,
): Quorum {
  const { highWatermark, currentVoters, observers } = response.topics[0]!.partitions[0]!;
  const nodes = 'nodes' in response ? response.nodes : [];
  return {
    highWatermark: Number(highWatermark),
    voters: currentVoters.map(({ replicaId: id, logEndOffset }) => ({
      id,
      isKnown: logEndOffset >= 0,
      logEndOffset: Number(logEndOffset),
      listener: nodes.find(({ nodeId }) => nodeId === id)?.listeners[0],
    })),
    observers: observers.map(({ replicaId: id, logEndOffset }) => ({
      id,
      logEndOffset: Number(logEndOffset),
    })),
  };
}

/** The metadata log grows twice a second, so a live node is never far behind. */
const mostRecordsBehind = 4;

export const findFetchingObservers = ({ observers, highWatermark }: Quorum): number[] =>
  observers
    .filter(({ logEndOffset }) => logEndOffset >= highWatermark - mostRecordsBehind)
    .map(({ id }) => id);

/** Returns a function that finds the voters which lack what was committed when it was called before. */
export function trackVoters(): (quorum: Quorum) => number[] {
  let committed: number | undefined;
  return ({ voters, highWatermark }) => {
    const needed = committed ?? highWatermark - mostRecordsBehind;
    committed = highWatermark;
    return voters.filter(({ logEndOffset }) => logEndOffset < needed).map(({ id }) => id);
  };
}
