/**
 * Finds the pods of nodes. Names and labels only suggest where to look. The evidence is on the disk of the
 * running process: the cluster id, the node id, and the ids of topics. Copied manifests can have the same
 * cluster id, but Kafka chooses the id of each topic at random.
 */
import { UsageError } from '../../../base/errors.ts';
import type { PodContainer } from '../cluster-file.ts';
import type { FoundCluster, FoundNode } from '../discover.ts';
import { type Inspection, inspectPod } from './inspect-pod.ts';
import type { Kubectl } from './kubectl.ts';
import { findStatus, isNameOf, listPods, type Pod } from './pod.ts';

type Inspect = (place: PodContainer) => Promise<Inspection | undefined>;

/** @throws UsageError if several pods could be the same node */
export async function findPods(
  kubectl: Kubectl,
  cluster: FoundCluster,
  onFailure?: (reason: string) => void,
): Promise<Map<FoundNode, PodContainer>> {
  const { pods } = await listPods(kubectl);
  return await matchPods(pods, kubectl.namespace, cluster, (place) => inspectPod(kubectl, place, onFailure));
}

export async function matchPods(
  pods: readonly Pod[],
  namespace: string,
  cluster: FoundCluster,
  inspect: Inspect,
): Promise<Map<FoundNode, PodContainer>> {
  const inspections = new Map<Pod, ReturnType<typeof findKafka>>();
  const match = async (node: FoundNode): Promise<[FoundNode, PodContainer][]> => {
    const inspected = await Promise.all(
      listCandidates(pods, namespace, node).map((pod) =>
        inspections.getOrInsertComputed(pod, () => findKafka(pod, inspect)),
      ),
    );
    const found = inspected.flatMap((each) =>
      each && isNode(each.inspection, node, cluster) ? each.place : [],
    );
    if (found.length <= 1) return found.map((place) => [node, place]);
    throw new UsageError(
      `${node.roles.join(' and ')} ${node.id} could be running in any of these pods: ${found.map(({ name }) => name).join(' and ')}; create a topic in this cluster, so that kafka-chaos can tell them apart`,
    );
  };
  const matches = (await Promise.all(cluster.nodes.filter(isKafka).map(match))).flat();
  // A controller has no topics, so only the brokers can prove that this is the right Kubernetes.
  return new Map(matches.some(([{ roles }]) => roles.includes('broker')) ? matches : []);
}

const isKafka = ({ roles }: FoundNode) => !roles.includes('zookeeper');

/**
 * The pod that has the name by which the other nodes know this node. If no pod has it, the pods that declare
 * one of the node's ports.
 */
function listCandidates(pods: readonly Pod[], namespace: string, { host = '', ports }: FoundNode): Pod[] {
  const named = pods.filter((pod) => isNameOf(pod, namespace, host));
  if (named.length > 0) return named;
  return pods.filter(({ spec }) =>
    spec.containers.some((container) =>
      container.ports?.some(({ containerPort }) => Object.values(ports).includes(containerPort)),
    ),
  );
}

/** Looks into sidecars only if Kafka is not in the container that is named after it. */
async function findKafka(
  pod: Pod,
  inspect: Inspect,
): Promise<{ place: PodContainer; inspection: Inspection } | undefined> {
  const running = pod.spec.containers.filter(({ name }) => findStatus(pod, name)?.state.running);
  for (const { name } of running.toSorted(
    (a, b) => Number(b.name === 'kafka') - Number(a.name === 'kafka'),
  )) {
    const place = { name: pod.metadata.name, container: name };
    const inspection = await inspect(place);
    if (inspection !== undefined) return { place, inspection };
  }
  return undefined;
}

function isNode(
  { clusterId, nodeId, topicIds }: Inspection,
  node: FoundNode,
  cluster: FoundCluster,
): boolean {
  if (clusterId !== cluster.id || nodeId !== node.id) return false;
  const own = cluster.topics.filter(({ brokers }) => brokers.has(node.id));
  if (own.length === 0) return topicIds.length === 0;
  return !new Set(topicIds).isDisjointFrom(new Set(own.map(({ id }) => id)));
}
