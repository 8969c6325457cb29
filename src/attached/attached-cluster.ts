/** The abilities of a cluster that runs already: in containers of somebody else, or on machines that commands reach. */
import type Docker from 'dockerode';
import { readClientConfig } from '../access/client-config.ts';
import type { Abilities, AbilityName, Processes } from '../cluster/abilities.ts';
import type { Access } from '../cluster/access.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { getInitialCoordination } from '../cluster/migration.ts';
import type { Journal } from '../cluster/repairs.ts';
import { missingForSecurity } from '../cluster/security.ts';
import type { Node } from '../cluster/topology.ts';
import { connectEngine } from '../docker/engine/engine.ts';
import { javaClients } from '../docker/java-clients.ts';
import { controlRequests, controlToxics } from '../docker/link-control.ts';
import { type AttachedNode, type ClusterFile, findNode, serversOf, topologyOf } from './cluster-file.ts';
import { followCommand } from './commands.ts';
import { type Containers, containersOf, type Engine, followWithTime } from './containers.ts';
import { noJournal } from './damage-file.ts';
import { createPings } from './pings.ts';
import { controlNodes } from './process-control.ts';
import { type AttachedProxies, attachProxies } from './proxies.ts';

/** The same cluster without any connection to Kafka, to see what it can do. */
export async function previewCluster(file: ClusterFile): Promise<Cluster> {
  const hasContainers = file.nodes.some(({ container }) => container !== undefined);
  const engine = hasContainers ? ({} as Engine) : undefined;
  const docker = hasContainers
    ? await connectEngine({ install: false, say: () => {} }).catch(() => undefined)
    : undefined;
  const login = { mechanism: 'PLAIN', username: '', password: '' } as const;
  const bootstrapServers = serversOf(file);
  // The kind of login decides about some faults. A run reports a file that cannot be read.
  const security =
    file.clientConfig === undefined
      ? {}
      : await readClientConfig(file.clientConfig, () => {}, bootstrapServers).catch(() => ({ login }));
  const access = { bootstrapServers, ...security };
  const temporary = docker && (await findTemporary(docker, file));
  return createAttachedCluster('preview', file, access, engine, { journal: noJournal, temporary });
}

/** @returns the name of a node whose container Docker deletes when its process ends */
export async function findTemporary(docker: Docker, { nodes }: ClusterFile): Promise<string | undefined> {
  for (const { name, container } of nodes) {
    if (container === undefined) continue;
    const inspection = docker.getContainer(container).inspect();
    if ((await inspection.catch(() => undefined))?.HostConfig.AutoRemove) return name;
  }
  return undefined;
}

/**
 * @param engine undefined if every node has commands
 * @param temporary a node that is gone when its process ends
 */
export function createAttachedCluster(
  id: string,
  file: ClusterFile,
  access: Access,
  engine: Engine | undefined,
  { journal, temporary }: { journal: Journal; temporary?: string | undefined },
): Cluster & { openProxies(): Promise<void> } {
  const topology = topologyOf(file);
  const find = (node: { name: string }): AttachedNode => findNode(file, node);
  const missing = (has: (node: AttachedNode) => boolean) => file.nodes.find((node) => !has(node))?.name;
  const [unkillable, unpausable, uncontained] = [
    missing(canSignal),
    missing(canPause),
    missing(hasContainer),
  ];
  const containers = engine && containersOf(id, engine, find);
  const pings = createPings(find, containers, file.tls ?? [], access.tls);

  const control = controlNodes(journal, file, engine, find, pings);
  const proxies = engine && containers && attachProxies(id, engine, containers, topology);
  const processes: Processes = {
    ...control.processes,
    async start(node) {
      await control.processes.start(node);
      await proxies?.renew();
    },
  };
  const hasTls = file.tls?.includes('client') === true;
  const abilities: Partial<Abilities> = {
    pings,
    ...(access.login !== undefined && { acls: { user: access.login.username, tried: new Map() } }),
    // Many faults end a process, and some only when they are healed.
    ...((unkillable ?? temporary) === undefined && { processes }),
    ...(unpausable === undefined && { pausing: control.pausing }),
    ...(uncontained === undefined && {
      cpus: control.cpus,
      ...damageLinks(containers!.damage(topology), proxies!, hasTls),
    }),
    ...(file.nodes.some((node) => node.container ?? node.logs) && {
      logs: {
        follow: (node: Node, signal?: AbortSignal, sinceSeconds?: number) =>
          containers !== undefined && find(node).container !== undefined
            ? followWithTime(containers.of(node), signal, sinceSeconds)
            : followCommand(find(node), signal),
        // Nobody needs what was logged before the run.
        read: async () => '',
      },
    }),
  };
  const withoutContainer = `${uncontained} does not run in a container`;
  const reasons: Partial<Record<AbilityName, string>> = {
    processes:
      unkillable === undefined
        ? `Docker deletes the container of ${temporary} and its data when the process exits; start the container without --rm`
        : `${unkillable} has no container and no "kill" and "start" commands in cluster.yaml`,
    pausing: `${unpausable} has no container and no "pause" and "resume" commands in cluster.yaml`,
    cpus: withoutContainer,
    links: withoutContainer,
    packets: withoutContainer,
    network: withoutContainer,
    javaClients: 'Java clients can be used only if the nodes run in containers',
    toxics: withoutContainer,
    requests: uncontained === undefined ? missingForSecurity.requests : withoutContainer,
    acls:
      access.tokenLogin === undefined
        ? 'the clients do not authenticate'
        : 'kafka-chaos does not know which Kafka user its token stands for',
    prometheus: 'Prometheus can scrape only nodes that kafka-chaos has started',
  };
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
    coordinatedBy: (node) => getInitialCoordination(topology, node),
    explainMissing: (ability) =>
      reasons[ability] ?? 'the nodes of the cluster were not started by kafka-chaos',
    ...abilities,
    ...(engine && {
      javaClients: javaClients(engine.docker, { id, images: engine.kafkaImages }),
    }),
  };
}

/** The kernel loses and rejects packets, and Toxiproxy does the rest. */
function damageLinks(
  ofKernel: ReturnType<Containers['damage']>,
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

const hasContainer = ({ container }: AttachedNode) => container !== undefined;
const canSignal = ({ container, kill, start }: AttachedNode) =>
  container !== undefined || (kill && start) !== undefined;
const canPause = ({ container, pause, resume }: AttachedNode) =>
  container !== undefined || (pause && resume) !== undefined;
