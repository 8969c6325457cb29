/**
 * Runs the host program (compose/fault-tools/node-host/) in pods, in ephemeral containers. Kubernetes never
 * removes such a container from its pod, so runs share it, and it exits when nobody has used it for a while.
 */
import { randomBytes } from 'node:crypto';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { RemoteProgram } from '../../../base/remote-program.ts';
import { hostProgram } from '../../docker/links.ts';
import type { PodContainer } from '../cluster-file.ts';
import type { FollowedPods } from './follow-pods.ts';
import { type Kubectl, type KubectlError, silenceMs } from './kubectl.ts';
import { formatPodPath, type Pod } from './pod.ts';

/** It is not retried, because each attempt adds a container to the pod. */
export class HelperStartError extends EnvironmentError {}

/**
 * A `process` helper shares the processes of Kafka's container, and dies with it. A `network` helper survives
 * a restart.
 */
export type HelperKind = 'network' | 'process';

const capabilities: Record<HelperKind, string> = { network: 'NET_ADMIN', process: 'SYS_PTRACE' };
const unusedMs = 300_000;
/** The node may have to pull the image. */
const startsWithinMs = 120_000;

export interface HelperContainers {
  /** Starts a command, and first the helper if it is not running. The command ends with this process. */
  start(place: PodContainer, kind: HelperKind, command: readonly string[]): Promise<RemoteProgram>;
}

export function useHelperContainers(kubectl: Kubectl, pods: FollowedPods, image: string): HelperContainers {
  const starting = new Map<string, Promise<string>>();
  const startHelper = async (place: PodContainer, kind: HelperKind) => {
    const name = await addHelper(kubectl, place, kind, image);
    const isRunning = async () => {
      const statuses = pods.get(place.name)?.status.ephemeralContainerStatuses;
      const { running, waiting, terminated } = statuses?.find((each) => each.name === name)?.state ?? {};
      const failure = terminated ?? (/Err|Invalid|BackOff/.test(waiting?.reason ?? '') ? waiting : undefined);
      if (failure === undefined) return running !== undefined;
      const advice = terminated
        ? '; check that the image is of this version of kafka-chaos, and for the CPU architecture of the node'
        : '';
      throw new HelperStartError(
        `the helper container with the image ${image} did not start in pod ${place.name}: ${failure.message ?? failure.reason}${advice}`,
      );
    };
    if (await waitUntil(isRunning, { atMostMs: startsWithinMs })) return name;
    throw new HelperStartError(
      `the helper container did not start in pod ${place.name} within ${startsWithinMs / 1_000} s`,
    );
  };
  const provide = async (place: PodContainer, kind: HelperKind) => {
    const key = `${place.name} ${kind}`;
    const start = () => startHelper(place, kind).finally(() => starting.delete(key));
    return await (findRunningHelper(pods.get(place.name), kind, image) ??
      starting.getOrInsertComputed(key, start));
  };
  return {
    start: async (place, kind, command) =>
      kubectl.execute(place.name, await provide(place, kind), [
        hostProgram,
        'visit',
        String(silenceMs),
        ...command,
      ]),
  };
}

function findRunningHelper(pod: Pod | undefined, kind: HelperKind, image: string): string | undefined {
  const isRunning = (helper: string) =>
    pod?.status.ephemeralContainerStatuses?.some(({ name, state }) => name === helper && state.running);
  return pod?.spec.ephemeralContainers?.findLast(
    (each) => each.name.startsWith(`kafka-chaos-${kind}-`) && each.image === image && isRunning(each.name),
  )?.name;
}

/**
 * @param isDryRun only asks whether permissions and admission policies allow it
 * @returns the name of the new container
 * @throws KubectlError
 */
export async function addHelper(
  kubectl: Kubectl,
  place: PodContainer,
  kind: HelperKind,
  image: string,
  { isDryRun = false } = {},
): Promise<string> {
  const helper = {
    name: `kafka-chaos-${kind}-${randomBytes(3).toString('hex')}`,
    image,
    command: [hostProgram, 'idle', String(unusedMs)],
    ...(kind === 'process' && { targetContainerName: place.container }),
    securityContext: {
      // Only root keeps a capability, and the pod may name another user for all of its containers.
      runAsUser: 0,
      runAsNonRoot: false,
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'], add: [capabilities[kind]] },
    },
  };
  const path = formatPodPath(kubectl, place.name);
  const add = async () => {
    const pod: Pod = JSON.parse(await kubectl.run(['get', '--raw', path]));
    pod.spec.ephemeralContainers = [...(pod.spec.ephemeralContainers ?? []), helper];
    const target = `${path}/ephemeralcontainers${isDryRun ? '?dryRun=All' : ''}`;
    await kubectl.run(['replace', '--raw', target, '--filename=-'], pod);
  };
  await pRetry(add, {
    retries: 5,
    minTimeout: 50,
    shouldRetry: ({ error }) => (error as KubectlError).reason === 'Conflict',
  });
  return helper.name;
}
