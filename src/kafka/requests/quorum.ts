import { sendRequest } from './apis.ts';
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

/** Before Kafka 3.9, the voters have no addresses. */
export async function fetchQuorum(connections: BrokerConnections): Promise<Quorum> {
  const { topics, nodes = [] } = await connections.sendToAny((connection) =>
    sendRequest(connection, 'DescribeQuorum', [metadataLog]),
  );
  const { highWatermark, currentVoters, observers } = topics[0]!.partitions[0]!;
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
const maxRecordsBehind = 4;

export const findFetchingObservers = ({ observers, highWatermark }: Quorum): number[] =>
  observers
    .filter(({ logEndOffset }) => logEndOffset >= highWatermark - maxRecordsBehind)
    .map(({ id }) => id);

/** Returns a function that finds the voters which lack what was committed when it was called before. */
export function trackVoters(): (quorum: Quorum) => number[] {
  let committed: number | undefined;
  return ({ voters, highWatermark }) => {
    const needed = committed ?? highWatermark - maxRecordsBehind;
    committed = highWatermark;
    return voters.filter(({ logEndOffset }) => logEndOffset < needed).map(({ id }) => id);
  };
}
