/** Finds out what the user's permissions and the pods allow, without changing anything. */
import { isIPv6 } from 'node:net';
import type { AbilityName } from '../../cluster/abilities.ts';
import type { KubernetesSection, PodContainer } from '../cluster-file.ts';
import { addHelper, type HelperKind } from './helper-containers.ts';
import { type Inspection, inspectPod } from './inspect-pod.ts';
import type { Kubectl, KubectlError } from './kubectl.ts';
import { listPods, type Pod } from './pod.ts';

export interface Limits {
  /** Why an ability is missing, as the end of a sentence. */
  missing: Partial<Record<AbilityName, string | undefined>>;
  /** The helper containers that can be used. */
  helpers: readonly HelperKind[];
  /** The pods in which Kafka is process 1. */
  firstProcesses: ReadonlySet<string>;
}

/** For a repair, which only undoes what was possible before. */
export const noLimits: Limits = { missing: {}, helpers: [], firstProcesses: new Set() };

export interface Examined {
  place: PodContainer;
  pod: Pod;
  inspection: Inspection;
}

/** Why something is not permitted; undefined if it is. */
export type Refusals = Record<HelperKind | 'logs' | 'delete' | 'evict' | 'drain', string | undefined>;

/** Pods in which Kafka is not running are left out. A run waits for them, and examines the cluster again. */
export async function findLimits(
  kubectl: Kubectl,
  section: KubernetesSection,
  places: readonly PodContainer[],
): Promise<Limits> {
  const { pods } = await listPods(kubectl);
  const examine = async (place: PodContainer): Promise<Examined[]> => {
    const pod = pods.find(({ metadata }) => metadata.name === place.name);
    const inspection = pod && (await inspectPod(kubectl, place));
    return pod && inspection ? [{ place, pod, inspection }] : [];
  };
  const examined = (await Promise.all(places.map(examine))).flat();
  return decideLimits(examined, await askPermissions(kubectl, section, places[0]!, examined));
}

export function decideLimits(examined: readonly Examined[], refusals: Refusals): Limits {
  const explain = (isAffected: (each: Examined) => unknown, reason: string | undefined) => {
    const name = examined.find(isAffected)?.place.name;
    return name && reason && `pod ${name} ${reason}`;
  };
  const withoutTracer =
    refusals.process && `runs Kafka as process 1, which needs a helper, but ${refusals.process}`;
  const ofNetwork =
    explain(({ pod }) => pod.spec.hostNetwork, 'shares the network of its Kubernetes node with other pods') ??
    explain(({ pod }) => isIPv6(pod.status.podIP ?? ''), 'has an IPv6 address') ??
    refusals.network;
  const ofProcesses =
    explain(
      (each) => findVolumes(each).includes(undefined),
      'has no volume for its data, which a restart would delete',
    ) ??
    explain(({ pod }) => pod.spec.restartPolicy !== 'Always', 'does not have the restart policy Always') ??
    explain(({ inspection }) => inspection.isFirstProcess && !inspection.hasPrlimit, withoutTracer);
  const ofReplacement =
    explain(
      (each) => !findVolumes(each).every(isPersistent),
      'has no persistent volume, so its data would be deleted with it',
    ) ??
    explain(
      ({ pod }) => !keepsName(pod),
      'does not belong to a StatefulSet or a StrimziPodSet, so it would not return',
    );
  const firstProcesses = examined.filter(({ inspection }) => inspection.isFirstProcess);
  return {
    missing: {
      processes: ofProcesses,
      pausing: explain(({ inspection }) => inspection.isFirstProcess, withoutTracer),
      links: ofNetwork,
      packets: ofNetwork,
      network: ofNetwork,
      dns: ofNetwork,
      toxics: ofNetwork,
      requests: ofNetwork,
      logs: refusals.logs,
      podDeletion: ofReplacement ?? refusals.delete,
      evictions: ofReplacement ?? refusals.evict,
      drains: ofReplacement ?? refusals.drain,
      cpus: 'kafka-chaos does not change the resources of a pod',
    },
    helpers: [
      ...(ofNetwork === undefined ? (['network'] as const) : []),
      ...(refusals.process === undefined && firstProcesses.length > 0 ? (['process'] as const) : []),
    ],
    firstProcesses: new Set(firstProcesses.map(({ place }) => place.name)),
  };
}

type Volume = NonNullable<Pod['spec']['volumes']>[number];

/** The volume of each data directory; undefined for a directory in the file system of the container. */
function findVolumes({ place, pod, inspection }: Examined): (Volume | undefined)[] {
  const mounts = (
    pod.spec.containers.find(({ name }) => name === place.container)?.volumeMounts ?? []
  ).toSorted((a, b) => b.mountPath.length - a.mountPath.length);
  return inspection.directories.map((directory) => {
    const mount = mounts.find(({ mountPath }) => `${directory}/`.startsWith(mountPath.replace(/\/?$/, '/')));
    return pod.spec.volumes?.find(({ name }) => name === mount?.name);
  });
}

const isPersistent = (volume: Volume | undefined) =>
  (volume?.persistentVolumeClaim ?? volume?.hostPath) !== undefined;

const keepsName = ({ metadata }: Pod) =>
  metadata.ownerReferences?.some(({ kind }) => kind === 'StatefulSet' || kind === 'StrimziPodSet');

/** @param place a Role can be limited to the names of the pods, so each question names one */
async function askPermissions(
  kubectl: Kubectl,
  { helperImage, allowDrain }: KubernetesSection,
  place: PodContainer,
  examined: readonly Examined[],
): Promise<Refusals> {
  const ask = async (verb: string, resource: string, { isGlobal = false } = {}) => {
    const [type, subresource] = resource.split('/');
    const options = [
      ...(isGlobal ? [type!, '--all-namespaces'] : [`${type}/${place.name}`]),
      ...(subresource === undefined ? [] : [`--subresource=${subresource}`]),
    ];
    const scope = isGlobal ? 'the whole cluster' : `the namespace ${kubectl.namespace}`;
    return await kubectl.run(['auth', 'can-i', verb, ...options]).then(
      () => undefined,
      () => `the permission to ${verb} ${resource} in ${scope} is missing`,
    );
  };
  const tryHelper = async (kind: HelperKind) => {
    if (helperImage === undefined)
      return 'cluster.yaml has no helper image; run "attach" with --helper-image';
    return await addHelper(kubectl, place, kind, helperImage, { isDryRun: true }).then(
      () => undefined,
      async ({ detail }: KubectlError) =>
        (await ask('update', 'pods/ephemeralcontainers')) ??
        `Kubernetes refuses the helper container: ${detail}`,
    );
  };
  const askDrain = async () => {
    if (!allowDrain)
      return 'a drain also evicts the pods of other applications; to allow that, run "attach" with --allow-drain';
    const questions = [
      ['patch', 'nodes'],
      ['list', 'pods'],
      ['get', 'daemonsets'],
      ['create', 'pods/eviction'],
    ] as const;
    const answers = await Promise.all(
      questions.map(([verb, resource]) => ask(verb, resource, { isGlobal: true })),
    );
    return answers.find(Boolean);
  };
  const [network, process, logs, deletion, evict, drain] = await Promise.all([
    tryHelper('network'),
    examined.some(({ inspection }) => inspection.isFirstProcess) ? tryHelper('process') : undefined,
    ask('get', 'pods/log'),
    ask('delete', 'pods'),
    ask('create', 'pods/eviction'),
    askDrain(),
  ]);
  return { network, process, logs, delete: deletion, evict, drain };
}
