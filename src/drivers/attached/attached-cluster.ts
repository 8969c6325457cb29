/**
 * The abilities of a cluster that runs already: in containers or pods of somebody else, or on machines that
 * commands reach.
 */
import type { Abilities, AbilityName } from '../../model/cluster/abilities/index.ts';
import type { Logs, Processes } from '../../model/cluster/abilities/processes.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { getInitialCoordination } from '../../model/cluster/migration.ts';
import type { Journal } from '../../model/cluster/repairs.ts';
import { missingForSecurity } from '../../model/cluster/security.ts';
import { connectEngine } from '../docker/engine/engine.ts';
import { createApiSensor } from '../docker/engine/sensor.ts';
import { javaClients } from '../docker/java-clients.ts';
import { controlRequests, controlToxics } from '../docker/link-control.ts';
import { featuresOfAttachedContainers, findUnmetNeeds } from '../docker/try-kernel.ts';
import { previewAccess } from './access.ts';
import { type AttachedNode, type ClusterFile, findNode, hasOwnNetwork, topologyOf } from './cluster-file.ts';
import { followCommand } from './commands.ts';
import { type Engine, followWithTime, reachContainerNetworks } from './containers.ts';
import { noJournal } from './damage-file.ts';
import { connectKubernetes } from './kubernetes/kubectl.ts';
import { findLimits } from './kubernetes/limits.ts';
import { type ReachedPods, reachPods } from './kubernetes/reach-pods.ts';
import { findLocalJava, jarsVariable } from './local-java.ts';
import { damagePackets, type PacketAbilities } from './node-networks.ts';
import { createPings } from './pings.ts';
import { controlNodes } from './process-control.ts';
import { type AttachedProxies, attachProxies } from './proxies.ts';
import { explainDataLoss } from './temporary-data.ts';

/** The same cluster without any connection to Kafka, to see what it can do. */
export async function previewCluster(file: ClusterFile): Promise<Cluster> {
  const hasContainers = file.nodes.some(({ container }) => container !== undefined);
  const engine = hasContainers ? ({} as Engine) : undefined;
  const docker = hasContainers
    ? await connectEngine({ install: false, say: () => {} }).catch(() => undefined)
    : undefined;
  const access = await previewAccess(file);
  const temporary = docker && (await explainDataLoss(docker, file));
  await using pods = await previewPods(file);
  return createAttachedCluster('preview', file, access, engine, { journal: noJournal, temporary, pods });
}

async function previewPods(file: ClusterFile): Promise<ReachedPods | undefined> {
  if (file.kubernetes === undefined) return undefined;
  const kubectl = await connectKubernetes(file.kubernetes);
  const limits = await findLimits(kubectl, file);
  return await reachPods(kubectl, file, limits, noJournal);
}

/**
 * @param engine undefined if no node is in a container
 * @param temporary why a node would lose its data when its process ends
 */
export function createAttachedCluster(
  id: string,
  file: ClusterFile,
  access: Access,
  engine: Engine | undefined,
  {
    journal,
    temporary,
    pods,
  }: { journal: Journal; temporary?: string | undefined; pods?: ReachedPods | undefined },
): Cluster & { openProxies(): Promise<void>; closeProxies(): Promise<void> } {
  const topology = topologyOf(file);
  const find = (node: { name: string }): AttachedNode => findNode(file, node);
  const missing = (has: (node: AttachedNode) => boolean) => file.nodes.find((node) => !has(node))?.name;
  const [unkillable, unpausable, uncontained] = [
    missing(canSignal),
    missing(canPause),
    missing(hasOwnNetwork),
  ];
  const networks = pods?.networks ?? (engine && reachContainerNetworks(id, engine, find));
  const pings = createPings(find, networks, file.tls ?? [], access.tls);

  const control = controlNodes(journal, file, { engine, pods }, find, pings);
  const proxies = networks && attachProxies(networks, topology);
  pods?.onNewPod(proxies!.renew);
  const followLog: Logs['follow'] = (node, signal, sinceSeconds) => {
    const { container, pod } = find(node);
    if (pod !== undefined) return pods!.followLog(node, signal, sinceSeconds);
    if (container === undefined) return followCommand(find(node), signal);
    return followWithTime(engine!.docker.getContainer(container), signal, sinceSeconds);
  };
  const processes: Processes = {
    ...control.processes,
    async start(node) {
      await control.processes.start(node);
      await proxies?.renew();
    },
  };
  const java = engine ? javaClients(engine.docker, { id, images: engine.kafkaImages }) : findLocalJava();
  const hasTls = file.tls?.includes('client') === true;
  const abilities: Partial<Abilities> = {
    pings,
    watchdog: true,
    ...(access.login !== undefined && { acls: { user: access.login.username, tried: new Map() } }),
    // Many faults end a process, and some only when they are healed.
    ...((unkillable ?? temporary) === undefined && { processes, downtime: true }),
    ...(unpausable === undefined && { pausing: control.pausing }),
    ...(uncontained === undefined && {
      cpus: control.cpus,
      ...damageLinks(damagePackets(networks!, topology), proxies!, hasTls),
    }),
    ...(file.nodes.some((node) => hasOwnNetwork(node) || node.logs) && {
      // Nobody needs what was logged before the run.
      logs: { follow: followLog, read: async () => '' },
    }),
    ...(engine && {
      engine: {
        runs: (name) => find({ name }).container !== undefined,
        startSensor: async () => createApiSensor(engine.docker),
      },
    }),
    ...pods?.abilities,
  };
  const withoutContainer = `${uncontained} does not run in a container${pods ? ' or a pod that kafka-chaos has found' : ''}`;
  const reasons: Partial<Record<AbilityName, string>> = {
    processes:
      unkillable === undefined
        ? temporary!
        : `${unkillable} has no container and no "kill" and "start" commands in cluster.yaml`,
    pausing: `${unpausable} has no container and no "pause" and "resume" commands in cluster.yaml`,
    cpus: withoutContainer,
    links: withoutContainer,
    packets: withoutContainer,
    network: withoutContainer,
    dns: withoutContainer,
    javaClients: `Java clients need nodes that run in containers, or Kafka's jars in the folder that ${jarsVariable} names`,
    toxics: withoutContainer,
    requests: uncontained === undefined ? missingForSecurity.requests : withoutContainer,
    acls: explainUnknownUser(access),
    capacity: 'kafka-chaos can limit the network only of brokers that it has started',
  };
  for (const [name, reason] of Object.entries(pods?.missing ?? {}) as [AbilityName, string | undefined][]) {
    if (reason === undefined) continue;
    delete abilities[name];
    reasons[name] = reason;
  }
  return {
    id,
    topology,
    kafkaVersion: file.kafka,
    images: {},
    bootMs: 0,
    access,
    clientAccess: access,
    journal,
    isMember: () => true,
    release: async () => {},
    openProxies: async () => await proxies?.open(),
    closeProxies: async () => await proxies?.close(),
    coordinatedBy: (node) => getInitialCoordination(topology, node),
    explainMissing: (ability) =>
      reasons[ability] ?? 'the nodes of the cluster were not started by kafka-chaos',
    ...abilities,
    ...(engine && { findUnmetNeeds: (needs) => findUnmetNeeds(engine, featuresOfAttachedContainers, needs) }),
    ...(pods && {
      watchRemarks: pods.watchRemarks,
      listSideEffects: pods.listSideEffects,
      listClocks: pods.listClocks,
    }),
    ...(java && { javaClients: java }),
  };
}

/** The kernel loses and rejects packets, and Toxiproxy does the rest. */
function damageLinks(
  ofKernel: PacketAbilities,
  proxies: AttachedProxies,
  hasTls: boolean,
): Partial<Abilities> {
  const damaged = async () => new Map([...proxies.damaged(), ...(await ofKernel.links.damaged())]);
  return {
    ...ofKernel,
    links: { ...ofKernel.links, damaged },
    toxics: controlToxics(proxies, ''),
    ...(!hasTls && { requests: controlRequests(proxies) }),
  };
}

const canSignal = (node: AttachedNode) => hasOwnNetwork(node) || (node.kill && node.start) !== undefined;
const canPause = (node: AttachedNode) => hasOwnNetwork(node) || (node.pause && node.resume) !== undefined;

/** Brokers derive the user from a token or a certificate by rules of their own. */
function explainUnknownUser({ tokenLogin, tls }: Access): string {
  if (tokenLogin === undefined && tls?.certificate === undefined) return 'the clients do not authenticate';
  return `kafka-chaos does not know which Kafka user its ${tokenLogin ? 'token' : 'client certificate'} stands for`;
}
