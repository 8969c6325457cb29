import { sendRequest } from '../../kafka/requests/apis.ts';
import type { BrokerConnections } from '../../kafka/requests/broker-connections.ts';
import type { Reassignment } from '../../kafka/requests/describe-cluster.ts';
import { fetchReassignments } from '../../kafka/requests/describe-cluster.ts';
import { fetchFeatures } from '../../kafka/requests/features.ts';
import type { ClusterState } from '../../kafka/setup/cluster-state.ts';
import type { Properties } from './original.ts';

/** None of these has a secret, a user, an address or a path. */
const checkedKeys =
  /^(authorizer\.class\.name|control\.plane\.listener\.name|controller\.listener\.names|listener\.security\.protocol\.map|zookeeper\.set\.acl)$|^sasl\.mechanism\.|sasl\.enabled\.mechanisms$/;
const migrationKey = 'zookeeper.metadata.migration.enable';

/** A project works without these answers, and `upgrade` lists the missing ones as not checked. */
const ifAnswered = <T>(request: Promise<T>): Promise<T | undefined> => request.catch(() => undefined);

/** Reads what the history of a cluster has left behind, for the checks before an upgrade. */
export async function readState(
  connections: BrokerConnections,
  brokerSettings: readonly Properties[],
): Promise<ClusterState & { reassignments: Reassignment[] | undefined }> {
  const features = await ifAnswered(fetchFeatures(connections));
  const fencedBrokers = await ifAnswered(
    connections.sendToAny((connection) => sendRequest(connection, 'ListFencedBrokers')),
  );
  const reassignments = await fetchReassignments(connections);
  // A migration has begun as soon as one broker is in migration mode.
  const checked = brokerSettings
    .flatMap((settings) => Object.entries(settings))
    .filter(([key, value]) => checkedKeys.test(key) || (key === migrationKey && value === 'true'));
  return {
    features: features && Object.fromEntries(features),
    fencedBrokers,
    reassignedTopics: reassignments && [...new Set(reassignments.map(({ topic }) => topic))].sort(),
    reassignments,
    settings: Object.fromEntries(checked),
  };
}
