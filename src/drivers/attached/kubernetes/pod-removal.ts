import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../base/errors.ts';
import type { RemoteProgram } from '../../../base/remote-program.ts';
import type { Abilities } from '../../../model/cluster/abilities/index.ts';
import type { PodState } from '../../../model/cluster/abilities/pods.ts';
import type { Journal } from '../../../model/cluster/repairs.ts';
import type { Node } from '../../../model/cluster/topology.ts';
import type { Kubectl, KubectlError } from './kubectl.ts';
import { formatPodPath, isPodReady } from './pod.ts';
import type { PodContext } from './pod-context.ts';

/** A Job of kafka-chaos must not evict itself. */
const otherPods = 'app.kubernetes.io/name!=kafka-chaos';

/** Strimzi's Drain Cleaner denies an eviction, and asks the operator to restart the pod safely instead. */
const isLeftToStrimzi = (message: string) => message.includes('will be rolled by the Strimzi');
const drainRetryMs = 5_000;

/** Deletes and evicts the pods of nodes, and drains the Kubernetes nodes that they run on. */
export function controlPodRemoval(
  { kubectl, pods, places, limits, removedUids }: PodContext,
  journal: Journal,
): Pick<Abilities, 'pods' | 'podDeletion' | 'evictions' | 'drains'> {
  const describe = ({ name }: Pick<Node, 'name'>): PodState | undefined => {
    const pod = places.has(name) ? pods.get(places.get(name)!.name) : undefined;
    if (pod === undefined) return undefined;
    const { metadata, spec, status } = pod;
    return {
      name: metadata.name,
      uid: metadata.uid,
      address: status.podIP,
      host: spec.nodeName,
      isReady: isPodReady(pod),
      isEnding: metadata.deletionTimestamp !== undefined,
      ...limits.rollouts.get(metadata.name),
    };
  };
  return {
    pods: { describe },
    podDeletion: {
      async delete({ name, uid }) {
        removedUids.add(uid);
        const options = { apiVersion: 'v1', kind: 'DeleteOptions', preconditions: { uid } };
        await kubectl.run(['delete', '--raw', formatPodPath(kubectl, name), '--filename=-'], options);
      },
    },
    evictions: {
      async evict({ name, uid }) {
        removedUids.add(uid);
        const deleteOptions = { preconditions: { uid } };
        const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name }, deleteOptions };
        const path = `${formatPodPath(kubectl, name)}/eviction`;
        return await kubectl.run(['create', '--raw', path, '--filename=-'], eviction).then(
          () => true,
          (error: KubectlError) => {
            if (isLeftToStrimzi(error.message)) return true;
            removedUids.delete(uid);
            if (error.reason !== 'TooManyRequests') throw error;
            return false;
          },
        );
      },
    },
    drains: {
      drain(node, host) {
        const repair = { node: node.name, do: 'uncordon', host } as const;
        let program: RemoteProgram | undefined;
        let lastLine = '';
        const startDrain = () => {
          const options = ['--ignore-daemonsets', '--delete-emptydir-data', `--pod-selector=${otherPods}`];
          program = kubectl.start(['drain', host, ...options]);
          program.onLine((line) => {
            lastLine = line;
          });
        };
        return {
          async on() {
            await requireSchedulable(kubectl, host);
            for (const pod of [...places.keys()].map((name) => describe({ name })))
              if (pod?.host === host) removedUids.add(pod.uid);
            journal.add(repair);
            startDrain();
          },
          async isDrained() {
            if (!program?.hasEnded()) return false;
            if (lastLine.endsWith(' drained')) return true;
            const lastError = await program.ended;
            if (!isLeftToStrimzi(lastError))
              throw new EnvironmentError(`kubectl cannot drain ${host}: ${lastError}`);
            await sleep(drainRetryMs);
            startDrain();
            return false;
          },
          async off() {
            if (program === undefined) return;
            await program.end();
            await uncordon(kubectl, host);
            journal.remove(repair);
          },
        };
      },
      uncordon: (host) => uncordon(kubectl, host),
    },
  };
}

/** The healing would uncordon a node that somebody is working on. */
async function requireSchedulable(kubectl: Kubectl, host: string): Promise<void> {
  const { spec } = JSON.parse(await kubectl.run(['get', '--raw', `/api/v1/nodes/${host}`]));
  if (spec.unschedulable) throw new EnvironmentError(`the Kubernetes node ${host} is already cordoned`);
}

/** An autoscaler removes a node that has become empty. */
async function uncordon(kubectl: Kubectl, host: string): Promise<void> {
  await kubectl.run(['uncordon', host]).catch((error: KubectlError) => {
    if (error.reason !== 'NotFound') throw error;
  });
}
