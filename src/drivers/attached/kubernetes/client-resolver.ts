/**
 * The DNS lookups of the clients. They run in the pod of kafka-chaos, so the helper container goes into that
 * pod.
 */
import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import type { Resolver } from '../../../model/cluster/abilities/network.ts';
import { splitAddress } from '../../../model/cluster/access.ts';
import { controlResolver } from '../../docker/packets.ts';
import { type ClusterFile, type PodContainer, serversOf } from '../cluster-file.ts';
import { addHelper } from './helper-containers.ts';
import type { Kubectl, KubectlError } from './kubectl.ts';
import type { Pod } from './pod.ts';
import type { PodContext } from './pod-context.ts';
import { reachPodNetworks } from './pod-networks.ts';

/** What this process knows about the place where it runs. */
export interface Surroundings {
  /** The pod of the namespace that has the host name of this machine. */
  ownPod: Pod | undefined;
  addresses: readonly string[];
  /** The host of the API server, if kubectl uses the service account of the pod. */
  apiHost: string | undefined;
}

export const probeRemark =
  'the probe uses the same DNS as the other clients, so an outage during this fault does not show that Kafka was unavailable';

/** @returns the resolver of the clients, or the reason why it cannot be broken */
export async function reachClientResolver(
  context: PodContext,
  file: ClusterFile,
): Promise<Resolver | string> {
  const { kubectl, pods, limits, remark } = context;
  const ownPod = pods.get(hostname());
  const reason =
    explainNoClientDns(file, {
      ownPod,
      addresses: Object.values(networkInterfaces()).flatMap((own = []) => own.map(({ address }) => address)),
      apiHost: kubectl.context === undefined ? process.env.KUBERNETES_SERVICE_HOST : undefined,
    }) ?? limits.missing.dns;
  if (reason !== undefined) return reason;
  const { name } = ownPod!.metadata;
  const place = { name, container: ownPod!.spec.containers[0]!.name };
  const refusal = await tryHelper(kubectl, place, file.kubernetes!.helperImage ?? '');
  if (refusal !== undefined) return refusal;
  const networks = reachPodNetworks({ ...context, places: new Map([[name, place]]) });
  return controlResolver({
    identifyNetwork: async () => name,
    lookUp: (timeoutMs) => networks.lookUp(name, timeoutMs),
    holdRules(rules) {
      remark(probeRemark);
      return networks.holdRules(name, rules);
    },
  });
}

/**
 * A Role that is limited to the names of Kafka's pods does not cover the pod of a Job, whose name is random.
 */
async function tryHelper(kubectl: Kubectl, place: PodContainer, image: string): Promise<string | undefined> {
  try {
    await addHelper(kubectl, place, 'network', image, { isDryRun: true });
    await kubectl.run(['auth', 'can-i', 'create', `pods/${place.name}`, '--subresource=exec']);
    return undefined;
  } catch (error) {
    return `a helper container in the pod of kafka-chaos needs the permissions to get that pod, to update pods/ephemeralcontainers and to create pods/exec (${(error as KubectlError).detail})`;
  }
}

/** @returns the end of a sentence; undefined if the lookups of the clients, and only those, can be broken */
export function explainNoClientDns(
  file: ClusterFile,
  { ownPod, addresses, apiHost }: Surroundings,
): string | undefined {
  if (ownPod === undefined || !addresses.includes(ownPod.status.podIP ?? ''))
    return `the clients run where kafka-chaos runs, so run it in a pod of the namespace ${file.kubernetes!.namespace}`;
  if (ownPod.spec.hostNetwork)
    return 'the pod of kafka-chaos shares the network of its Kubernetes node with other pods';
  if (file.nodes.some(({ pod }) => pod?.name === ownPod.metadata.name))
    return 'kafka-chaos runs in the pod of a Kafka node, which would lose its DNS too';
  if (isIP(apiHost ?? '') === 0)
    return 'kubectl may need DNS too; it must use the service account of its pod, and KUBERNETES_SERVICE_HOST must be an IP address';
  if (serversOf(file).every((server) => isIP(splitAddress(server).host) !== 0))
    return 'the brokers advertise IP addresses, so the clients look up no names';
  return undefined;
}
