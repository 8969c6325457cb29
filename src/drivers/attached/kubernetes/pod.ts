/** The fields of a pod that kafka-chaos reads. */
import type { Kubectl } from './kubectl.ts';

export interface Metadata {
  name: string;
  generation?: number;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
}

export interface Pod {
  metadata: Metadata & {
    uid: string;
    deletionTimestamp?: string;
    ownerReferences?: { kind: string; name?: string }[];
  };
  spec: {
    nodeName?: string;
    hostname?: string;
    subdomain?: string;
    hostNetwork?: boolean;
    restartPolicy?: string;
    imagePullSecrets?: { name: string }[];
    containers: Container[];
    ephemeralContainers?: { name: string; image: string }[];
    volumes?: { name: string; persistentVolumeClaim?: object }[];
  };
  status: {
    phase?: string;
    podIP?: string;
    conditions?: { type: string; status: string }[];
    containerStatuses?: ContainerStatus[];
    ephemeralContainerStatuses?: ContainerStatus[];
  };
}

export interface Container {
  name: string;
  ports?: { containerPort: number }[];
  volumeMounts?: { name: string; mountPath: string }[];
}

export interface ContainerStatus {
  name: string;
  state: ContainerState;
  lastState?: ContainerState;
  restartCount?: number;
}

interface ContainerState {
  running?: { startedAt: string };
  waiting?: { reason?: string; message?: string };
  terminated?: Termination;
}

export interface Termination {
  exitCode: number;
  reason?: string;
  message?: string;
  startedAt: string;
  finishedAt: string;
}

export const formatPodPath = ({ namespace }: Kubectl, name?: string): string =>
  `/api/v1/namespaces/${namespace}/pods${name === undefined ? '' : `/${name}`}`;

/** @returns all pods of the namespace, and the version from which a watch continues */
export async function listPods(kubectl: Kubectl): Promise<{ pods: Pod[]; version: string }> {
  const { items, metadata } = JSON.parse(await kubectl.run(['get', '--raw', formatPodPath(kubectl)]));
  return { pods: items, version: metadata.resourceVersion };
}

export const findStatus = (pod: Pod | undefined, container: string): ContainerStatus | undefined =>
  pod?.status.containerStatuses?.find(({ name }) => name === container);

export const isPodReady = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined &&
  (status.conditions ?? []).some((each) => each.type === 'Ready' && each.status === 'True');

/**
 * Whether a host is the address of the pod, or its name in a headless service, with or without the namespace
 * and the domain.
 */
export function isNameOf({ metadata, spec, status }: Pod, namespace: string, host: string): boolean {
  const own = `${spec.hostname ?? metadata.name}.${spec.subdomain}.${namespace}.svc.`;
  return host === status.podIP || own.startsWith(`${host}.`) || host.startsWith(own);
}
