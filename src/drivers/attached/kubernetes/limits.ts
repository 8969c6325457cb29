/** Finds out what the user's permissions and the pods allow, without changing anything. */
import { isIPv6 } from 'node:net';
import { EnvironmentError } from '../../../base/errors.ts';
import { allSettledOrThrow } from '../../../base/promises.ts';
import type { AbilityName } from '../../../model/cluster/abilities/index.ts';
import type { PodState } from '../../../model/cluster/abilities/pods.ts';
import { splitAddress } from '../../../model/cluster/access.ts';
import type { KubernetesSection } from '../cluster-file.ts';
import { type ClusterFile, findNode, listPlaces, type PodContainer } from '../cluster-file.ts';
import type { HelperKind } from './helper-containers.ts';
import { addHelper } from './helper-containers.ts';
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
  rollouts: ReadonlyMap<string, Rollout>;
}

/** For a repair, which only undoes what was possible before. */
export const noLimits: Limits = { missing: {}, helpers: [], firstProcesses: new Set(), rollouts: new Map() };

export interface Examined {
  place: PodContainer;
  pod: Pod;
  inspection: Inspection;
  /** Whether clients know the broker by the IP address of its pod. */
  advertisesPodAddress?: boolean;
}

/**
 * @throws EnvironmentError if Kafka cannot be inspected in a pod, because an unknown pod might lose its data
 *   in a fault
 */
export async function findLimits(kubectl: Kubectl, file: ClusterFile): Promise<Limits> {
  const { pods } = await listPods(kubectl);
  const examine = async ([name, place]: [string, PodContainer]): Promise<Examined> => {
    const pod = pods.find(({ metadata }) => metadata.name === place.name);
    const inspection = pod && (await inspectPod(kubectl, place));
    if (!pod || !inspection)
      throw new EnvironmentError(
        `${name} is not running in pod ${place.name}; wait until the pod is ready, or run "attach" again`,
      );
    const { host } = splitAddress(findNode(file, { name }).address ?? '');
    return { place, pod, inspection, advertisesPodAddress: host === pod.status.podIP };
  };
  const examined = await allSettledOrThrow([...listPlaces(file)].map(examine));
  const [refusals, rollouts] = await Promise.all([
    askPermissions(kubectl, file.kubernetes!, examined[0]!.place),
    readRollouts(
      kubectl,
      examined.map(({ pod }) => pod),
    ),
  ]);
  const isInPod = process.env.KUBERNETES_SERVICE_HOST !== undefined;
  return { ...decideLimits(examined, refusals, isInPod), rollouts };
}

/** @param isInPod whether kafka-chaos itself runs in a pod, with which its list of repairs would be lost */
export function decideLimits(
  examined: readonly Examined[],
  refusals: Refusals,
  isInPod = false,
): Omit<Limits, 'rollouts'> {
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
      'has no PersistentVolumeClaim, so a new pod might not have its data',
    ) ??
    explain(
      (each) => each.advertisesPodAddress,
      'advertises its IP address, so cluster.yaml would not know the address of a new pod',
    ) ??
    explain(
      ({ pod }) => !keepsName(pod),
      'does not belong to a StatefulSet or a StrimziPodSet, so it would not return',
    );
  const ofWatchdog = isInPod
    ? 'nothing would undo its fault if the pod of kafka-chaos were killed; run it from outside of Kubernetes'
    : undefined;
  const firstProcesses = examined.filter(({ inspection }) => inspection.isFirstProcess);
  return {
    missing: {
      processes: ofProcesses,
      downtime:
        ofProcesses ??
        (ofNetwork && `Kubernetes restarts a node at once unless a helper keeps it down, but ${ofNetwork}`),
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
      drains: ofReplacement ?? refusals.drain ?? ofWatchdog,
      watchdog: ofWatchdog,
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

/** A `hostPath` is empty on another Kubernetes node. */
const isPersistent = (volume: Volume | undefined) => volume?.persistentVolumeClaim !== undefined;

const keepsName = ({ metadata }: Pod) =>
  metadata.ownerReferences?.some(({ kind }) => kind === 'StatefulSet' || kind === 'StrimziPodSet');

type Rollout = Pick<PodState, 'minReadyMs' | 'startsInOrder'>;

/**
 * How the StatefulSets of pods replace them.
 * @returns by the name of the pod. Pods of Strimzi are missing, and so are those whose StatefulSet the user
 *   may not read.
 */
async function readRollouts(kubectl: Kubectl, pods: readonly Pod[]): Promise<Map<string, Rollout>> {
  const bySet = Map.groupBy(
    pods,
    ({ metadata }) => metadata.ownerReferences?.find(({ kind }) => kind === 'StatefulSet')?.name,
  );
  const rollouts = new Map<string, Rollout>();
  for (const [name, own] of bySet) {
    const path = `/apis/apps/v1/namespaces/${kubectl.namespace}/statefulsets/${name}`;
    const text = name && (await kubectl.run(['get', '--raw', path]).catch(() => undefined));
    if (!text) continue;
    const { minReadySeconds = 0, podManagementPolicy } = JSON.parse(text).spec;
    for (const { metadata } of own)
      rollouts.set(metadata.name, {
        minReadyMs: minReadySeconds * 1_000,
        startsInOrder: podManagementPolicy !== 'Parallel',
      });
  }
  return rollouts;
}

/** Why something is not permitted; undefined if it is. */
export type Refusals = Record<HelperKind | 'logs' | 'delete' | 'evict' | 'drain', string | undefined>;

/**
 * Asks Kubernetes what the user may do, without doing it.
 * @param place a Role can be limited to the names of the pods, so each question names one
 */
async function askPermissions(
  kubectl: Kubectl,
  { helperImage, allowDrain }: KubernetesSection,
  place: PodContainer,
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
    tryHelper('process'),
    ask('get', 'pods/log'),
    ask('delete', 'pods'),
    ask('create', 'pods/eviction'),
    askDrain(),
  ]);
  return { network, process, logs, delete: deletion, evict, drain };
}
