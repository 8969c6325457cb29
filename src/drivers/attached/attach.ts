/**
 * Makes the file of a cluster that runs already: what Kafka says about it, and the containers or pods of its
 * nodes.
 */
import { resolve } from 'node:path';
import type Docker from 'dockerode';
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { type Access, splitAddress } from '../../model/cluster/access.ts';
import { connectEngine } from '../docker/engine/engine.ts';
import { accessAt } from './access.ts';
import { ask } from './ask.ts';
import type { ClusterFile } from './cluster-file.ts';
import { describeNode, discoverCluster, downError, findUnregisteredBrokers } from './discover.ts';
import { findContainers, findContainersAt, isAnyAddress } from './find-containers.ts';
import { readPodCluster } from './kubernetes/attach-pods.ts';
import { findNamespaceAccess, type WantedCluster } from './kubernetes/namespace-access.ts';
import { NotReadyError, pingBroker } from './reach.ts';
import { listRunning, type RunningContainer } from './running-containers.ts';
import { type ClusterView, startsWithinMs, waitUntilComplete } from './wait-until-complete.ts';

/**
 * Waits for nodes that are starting.
 * @param signal aborts the waiting
 * @throws UsageError or EnvironmentError with one sentence if the cluster cannot be attached
 */
export async function describeRunningCluster(
  wanted: WantedCluster,
  say: Say,
  signal?: AbortSignal,
): Promise<ClusterFile> {
  const { namespace, clientConfig } = wanted;
  const readCluster =
    namespace === undefined
      ? await prepareContainers(wanted, say)
      : await preparePods(namespace, wanted, say);
  const file = await waitUntilComplete(readCluster, say, signal);
  return { ...file, ...(clientConfig !== undefined && { clientConfig: resolve(clientConfig) }) };
}

type ClusterReader = () => Promise<ClusterView<ClusterFile>>;

async function prepareContainers(wanted: WantedCluster, say: Say): Promise<ClusterReader> {
  const { address, clientConfig, context, kafkaUser, helperImage, allowDrain } = wanted;
  if ((context ?? kafkaUser ?? helperImage) !== undefined || allowDrain)
    throw new UsageError(
      '--context, --kafka-user, --helper-image and --allow-drain are for Kubernetes; add --namespace',
    );
  if (address === undefined)
    throw new UsageError(
      'specify the address of a broker, such as localhost:9092, or --namespace for Strimzi',
    );
  const access = await accessAt([address], { clientConfig }, say);
  // Without an engine, every node needs commands.
  const docker = await connectEngine({ install: false, say }).catch(() => undefined);
  return () => readContainerCluster(docker, address, access);
}

async function preparePods(namespace: string, wanted: WantedCluster, say: Say): Promise<ClusterReader> {
  const { kubectl, kubernetes, access } = await findNamespaceAccess(namespace, wanted, say);
  return () => readPodCluster(kubectl, kubernetes, access);
}

/** What the cluster looks like now, and which of its nodes are still starting. */
async function readContainerCluster(
  docker: Docker | undefined,
  address: string,
  access: Access,
): Promise<ClusterView<ClusterFile>> {
  const running = docker === undefined ? [] : await listRunning(docker);
  const { found, containers, silent, possibleBrokers } = await describe(
    docker,
    running,
    address,
    access,
  ).catch((found: Error): Description => ({ found, containers: [], silent: [], possibleBrokers: [] }));
  const atAddress = docker === undefined ? [] : await findContainersAt(docker, running, address);
  if (atAddress.length === 0) {
    // Only Kafka can tell what is missing.
    const missing = found instanceof NotReadyError && found.missing !== undefined ? [found.missing] : [];
    return { found, missing, possibleBrokers, isYoung: possibleBrokers.length > 0 };
  }
  const siblings = running.filter((each) => atAddress.some((other) => isSibling(each, other)));
  const isYoung = ({ startedAtMs }: RunningContainer) => Date.now() - startedAtMs < startsWithinMs;
  const unknown = siblings.filter((each) => isYoung(each) && !containers.includes(each));
  const areStarting = await Promise.all(unknown.map((each) => isStarting(each, address, access)));
  const starting = [...unknown.filter((_, index) => areStarting[index]), ...silent.filter(isYoung)];
  const areYoung = [...siblings, ...containers, ...silent].some(isYoung);
  const names = [...new Set(starting.map(({ name }) => name))].sort();
  if (areYoung && names.length === 0 && found instanceof Error && isTransient(found))
    names.push((found as NotReadyError).missing ?? `a broker at ${address}`);
  return { found, missing: names, possibleBrokers, isYoung: areYoung };
}

interface Description {
  found: ClusterFile | Error;
  /** Of its nodes. */
  containers: RunningContainer[];
  /** Those of controllers and ZooKeeper servers where nobody listens yet. */
  silent: RunningContainer[];
  possibleBrokers: number[];
}

async function describe(
  docker: Docker | undefined,
  running: readonly RunningContainer[],
  address: string,
  access: Access,
): Promise<Description> {
  const { nodes, topics: _, ...cluster } = await discoverCluster(address, access);
  const { containers, silent } = await findContainers(docker, running, nodes);
  const described = nodes.map((node) => describeNode(node, { container: containers.get(node)?.name }));
  const { certain, possible } = findUnregisteredBrokers(nodes, containers);
  return {
    found: certain.length > 0 ? downError('broker', certain) : { ...cluster, nodes: described },
    containers: [...containers.values()],
    silent,
    possibleBrokers: possible,
  };
}

/** Every other error is the answer of a broker, or needs somebody to change something. */
const isTransient = (error: Error) =>
  error instanceof NotReadyError || !(error instanceof UsageError || error instanceof EnvironmentError);

/** Brokers of one cluster nearly always have the same image, perhaps in several versions. */
const isSibling = (one: RunningContainer, other: RunningContainer) =>
  one === other ||
  (nameOfImage(one) === nameOfImage(other) && [...one.names.keys()].some((id) => other.names.has(id)));

const nameOfImage = ({ image }: RunningContainer) => image.replace(/@.*$|:[^/]*$/, '');

/** Whether the container publishes ports, and a broker may still come at one of them. */
async function isStarting(
  { published }: RunningContainer,
  address: string,
  access: Access,
): Promise<boolean> {
  const { host } = splitAddress(address);
  const limits = { timeoutMs: 500, idleMs: 20 };
  const areTaken = await Promise.all(
    published.map(async ({ hostIp, hostPort }) => {
      const own = `${isAnyAddress(hostIp) ? host : hostIp}:${hostPort}`;
      const { answer } = await pingBroker(own, access, limits.timeoutMs);
      if (answer === 'bytes' || answer === 'silent') return answer === 'bytes';
      // Another service closes the connection because of the request, and Docker because nobody listens.
      return (await ask(own, Buffer.alloc(0), limits)).answer === 'silent';
    }),
  );
  return areTaken.length > 0 && !areTaken.includes(true);
}
