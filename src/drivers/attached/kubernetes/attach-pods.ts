/** Makes the file of a cluster that runs on Kubernetes, and checks that such a file is still right. */
import { UsageError } from '../../../base/errors.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { ClusterFile, KubernetesSection } from '../cluster-file.ts';
import { describeNode, discoverCluster, findUnregisteredBrokers } from '../discover.ts';
import { NotReadyError } from '../reach.ts';
import type { ClusterView } from '../wait-until-complete.ts';
import { findPods } from './find-pods.ts';
import { type Kubectl, nameContext } from './kubectl.ts';

/**
 * What the cluster looks like now, and which of its nodes are still starting.
 * @throws UsageError if the namespace has none of its nodes
 */
export async function readPodCluster(
  kubectl: Kubectl,
  kubernetes: KubernetesSection,
  access: Access,
): Promise<ClusterView<ClusterFile>> {
  const found = await discoverCluster(access.bootstrapServers[0]!, access).catch((error: Error) => error);
  if (found instanceof Error) {
    const missing = found instanceof NotReadyError && found.missing !== undefined ? [found.missing] : [];
    return { found, missing, isYoung: false };
  }
  const { nodes, topics: _, ...cluster } = found;
  const failures: string[] = [];
  const pods = await findPods(kubectl, found, (reason) => failures.push(reason));
  if (pods.size === 0) {
    if (failures.length > 0) throw new UsageError(failures[0]);
    // Topics that the login cannot see look like those of another cluster.
    const ofLogin = found.topics.length === 0 ? ', and that your login may describe topics' : '';
    throw new UsageError(
      `no pod in the namespace ${kubectl.namespace} of ${nameContext(kubectl)} runs a broker of the cluster at ${access.bootstrapServers[0]}; check --namespace and --context${ofLogin}`,
    );
  }
  const { possible } = findUnregisteredBrokers(nodes, new Map());
  const described = nodes.map((node) => describeNode(node, { pod: pods.get(node) }));
  return {
    found: { ...cluster, kubernetes, nodes: described },
    missing: [],
    possibleBrokers: possible,
    isYoung: possible.length > 0,
  };
}

/**
 * The file may be old, and a pod with the same name may belong to another cluster by now.
 * @throws NotReadyError if a node is not found in its pod, which may still be starting
 */
export async function checkPods(kubectl: Kubectl, file: ClusterFile, access: Access): Promise<void> {
  const found = await findPods(kubectl, await discoverCluster(access.bootstrapServers[0]!, access));
  for (const { name, id, pod } of file.nodes) {
    if (pod === undefined) continue;
    const [, own] = [...found].find(([node]) => node.id === id) ?? [];
    if (own?.name === pod.name && own.container === pod.container) continue;
    const Failure = own === undefined ? NotReadyError : UsageError;
    throw new Failure(
      `${name} is not running in pod ${pod.name}, so no fault was injected; run "attach" again`,
    );
  }
}
