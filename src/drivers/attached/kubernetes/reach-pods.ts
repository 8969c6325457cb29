import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import pRetry from 'p-retry';
import { allSettledOrThrow } from '../../../base/promises.ts';
import type { Abilities, Need } from '../../../model/cluster/abilities/index.ts';
import type { Logs, Pausing, Processes } from '../../../model/cluster/abilities/processes.ts';
import type { Cluster } from '../../../model/cluster/cluster.ts';
import { convertLogLine } from '../../../model/cluster/local-times.ts';
import type { Journal } from '../../../model/cluster/repairs.ts';
import { formatPingCommand } from '../../docker/host-program.ts';
import { type ClusterFile, listPlaces, type PodContainer, topologyOf } from '../cluster-file.ts';
import { addTime } from '../log-times.ts';
import type { NodeNetworks } from '../node-networks.ts';
import { reachClientResolver } from './client-resolver.ts';
import { followPods } from './follow-pods.ts';
import { type HelperKind, HelperStartError, useHelperContainers } from './helper-containers.ts';
import { type Kubectl, nameContext } from './kubectl.ts';
import type { Limits } from './limits.ts';
import { controlLoadPods } from './load-pods.ts';
import { failOnOutsideDeletion, remarkOnUnchangedAddresses, watchNewPods } from './pod-changes.ts';
import { followPodClocks } from './pod-clocks.ts';
import type { PodContext } from './pod-context.ts';
import { reachPodNetworks } from './pod-networks.ts';
import { controlPodPausing } from './pod-pausing.ts';
import { controlPodProcesses } from './pod-processes.ts';
import { controlPodRemoval } from './pod-removal.ts';

export interface ReachedPods
  extends AsyncDisposable,
    Required<Pick<Cluster, 'watchRemarks' | 'listSideEffects' | 'listClocks'>> {
  processes: Processes;
  pausing: Pausing;
  networks: NodeNetworks;
  followLog: Logs['follow'];
  /** Those that only pods have. */
  abilities: Partial<Abilities>;
  missing: Limits['missing'];
  /** Starts the helper containers now, so that their start delays no fault. */
  startHelpers(): Promise<void>;
  /** The proxies of a pod end with it, and those of the other pods know its address. */
  onNewPod(moveProxies: () => Promise<unknown>): void;
}

/** Everything that kafka-chaos can do with the pods of an attached cluster. */
export async function reachPods(
  kubectl: Kubectl,
  file: ClusterFile,
  limits: Limits,
  journal: Journal,
): Promise<ReachedPods> {
  const beganMs = Date.now();
  const pods = await followPods(kubectl);
  const remarks = new Set<string>();
  let onRemark: ((what: string) => void) | undefined;
  let onFailure: ((what: string) => void) | undefined;
  const context: PodContext = {
    kubectl,
    pods,
    helpers: useHelperContainers(kubectl, pods, file.kubernetes?.helperImage ?? ''),
    limits,
    topology: topologyOf(file),
    places: listPlaces(file),
    removedUids: new Set(),
    remark(what) {
      if (!remarks.has(what)) onRemark?.(what);
      remarks.add(what);
    },
    fail: (what) => onFailure?.(what),
  };
  const networks = reachPodNetworks(context);
  const pausing = controlPodPausing(context);
  const clientDns = await reachClientResolver(context, file);
  const clocks = followPodClocks(context);
  failOnOutsideDeletion(context);
  remarkOnUnchangedAddresses(context, file);
  return {
    processes: controlPodProcesses(context, networks, pausing),
    pausing,
    networks,
    async *followLog({ name }, signal, sinceSeconds) {
      const place = context.places.get(name)!;
      const clock = await clocks.find(place);
      // A pod may have logged for months.
      const since = new Date((sinceSeconds ? sinceSeconds * 1_000 : beganMs) + clock.getAheadMs());
      for await (const line of followPodLog(kubectl, place, since, signal)) yield convertLogLine(line, clock);
    },
    abilities: {
      ...controlPodRemoval(context, journal),
      ...(typeof clientDns !== 'string' && { clientDns }),
      loadPods: controlLoadPods(kubectl),
      helpers: {
        async watch(fail) {
          onFailure = fail;
          return { [Symbol.dispose]() {} };
        },
      },
    },
    missing: { ...limits.missing, ...(typeof clientDns === 'string' && { clientDns }) },
    startHelpers: () => startHelpers(context),
    onNewPod: (moveProxies) =>
      watchNewPods(context, () => {
        moveProxies().catch((error: Error) =>
          context.fail(`the proxies could not be moved to a new pod (${error.message})`),
        );
      }),
    watchRemarks(listener) {
      onRemark = listener;
    },
    listClocks: clocks.list,
    listSideEffects: (needs) => listSideEffects(context, needs),
    async [Symbol.asyncDispose]() {
      clocks[Symbol.dispose]();
      await pods[Symbol.asyncDispose]();
    },
  };
}

async function startHelpers({ helpers, limits, places }: PodContext): Promise<void> {
  const isNeeded = (kind: HelperKind, pod: string) => kind === 'network' || limits.firstProcesses.has(pod);
  const [first, ...others] = [...places.values()].flatMap((place) =>
    limits.helpers
      .filter((kind) => isNeeded(kind, place.name))
      .map((kind) => async () => {
        // A ping of nothing keeps a helper of an earlier run alive. That helper may be exiting right now.
        const visit = async () => {
          const program = await helpers.start(
            place,
            kind,
            formatPingCommand([], { timeoutMs: 0, idleMs: 0 }),
          );
          await program.readFirstLine().finally(program.end);
        };
        await pRetry(visit, {
          retries: 1,
          minTimeout: 3_000,
          shouldRetry: ({ error }) => !(error instanceof HelperStartError),
        });
      }),
  );
  // An image that cannot be pulled should leave its trace in only one pod.
  await first?.();
  await allSettledOrThrow(others.map((start) => start()));
}

function listSideEffects({ kubectl, pods, places, limits }: PodContext, needs: readonly Need[]): string[] {
  const hosts = new Set([...places.values()].flatMap(({ name }) => pods.get(name)?.spec.nodeName ?? []));
  return [
    `the pods are in the namespace ${kubectl.namespace}, reached through ${nameContext(kubectl)}`,
    ...(limits.helpers.length === 0
      ? []
      : ['each Kafka pod gets ephemeral helper containers, which stay listed until the pod is replaced']),
    ...(needs.includes('drains')
      ? [
          `a drain of a Kubernetes node (one of ${[...hosts].sort().join(', ')}) evicts the pods of ALL applications on that node, and deletes their emptyDir volumes`,
        ]
      : []),
  ];
}

/** kubectl fails at once while a container is starting, and must not be repeated in a busy loop. */
const retryMs = 500;

async function* followPodLog(
  kubectl: Kubectl,
  { name, container }: PodContainer,
  since: Date,
  signal?: AbortSignal,
): AsyncGenerator<string> {
  const options = [
    '--follow',
    '--timestamps',
    `--since-time=${since.toISOString()}`,
    `--container=${container}`,
  ];
  const program = kubectl.start(['logs', name, ...options]);
  const lines = new PassThrough({ objectMode: true });
  program.onLine((line) => lines.write(addTime(line)));
  void program.ended.then(() => lines.end());
  signal?.addEventListener('abort', program.end, { once: true });
  try {
    if (!signal?.aborted) yield* lines;
    if (!signal?.aborted) await sleep(retryMs);
  } finally {
    signal?.removeEventListener('abort', program.end);
    await program.end();
  }
}
