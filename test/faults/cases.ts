/** A test case for each fault: its parameters, its target, and its effect on a simulated cluster. */

import type { ActiveFault } from '../../src/faults/fault.ts';
import { type FaultKind, findFault } from '../../src/faults/index.ts';
import type { Node } from '../../src/model/cluster/topology.ts';
import { type NodeState, type SimulatedCluster, usedBytes } from './simulated-cluster.ts';
import { createContext } from './simulated-driver.ts';

type Condition = ReturnType<typeof condition>;
type NodeCondition = Condition['nodes'][string];

export interface Case {
  kind: FaultKind;
  with: Record<string, unknown>;
  target: 'nodes' | 'links' | 'partition' | 'cluster';
  /** Prepares a state in which the fault can have an effect. */
  arrange?: (simulation: SimulatedCluster) => void;
  /** Whether the damage exists. `before` is the same cluster without the fault. */
  hasEffect: (simulation: SimulatedCluster, before: SimulatedCluster) => boolean;
  /** The state that the healing does not restore. */
  notRestored?: keyof NodeCondition;
  /** For a fault that is undone by a controlled shutdown. */
  undoneWithinMs?: number;
  /** The only mode with such a target. */
  only?: 'zk' | 'kraft';
}

/** The targets of all cases. */
export const targetNodes: readonly string[] = ['broker-1', 'broker-2'];
export const targetLinks: readonly string[] = ['broker-1->broker-2', 'broker-2->broker-1'];

const onNodes =
  (isDamaged: (now: NodeState, before: NodeState) => boolean): Case['hasEffect'] =>
  (simulation, before) =>
    targetNodes.every((name) => isDamaged(simulation.node(name), before.node(name)));
const restarted = (now: NodeState, before: NodeState) => now.running && now.pid !== before.pid;

const hasNoMetadata = ({ running, files }: NodeState) =>
  !running && !Object.keys(files).some((path) => path.startsWith('__cluster_metadata-0/'));

const node = (kind: FaultKind, isDamaged: Parameters<typeof onNodes>[0], rest: Partial<Case> = {}): Case => ({
  kind,
  with: {},
  target: 'nodes',
  hasEffect: onNodes(isDamaged),
  ...rest,
});

/** A fault that puts toxics into its links, which are written as "type stream". */
const toxic = (kind: FaultKind, parameters: Case['with'], ...toxics: string[]): Case => ({
  kind,
  with: parameters,
  target: 'links',
  hasEffect: (simulation) =>
    targetLinks.every((name) => {
      const found = simulation.link(name).toxics.map(({ type, stream }) => `${type} ${stream}`);
      return found.join() === toxics.join();
    }),
});
const off = (kind: FaultKind, parameters: Case['with'] = {}): Case => ({
  kind,
  with: parameters,
  target: 'links',
  hasEffect: (simulation) => targetLinks.every((name) => !simulation.link(name).on),
});

const damagesFile = (parameters: Case['with']): Case => ({
  ...node('corrupt', restarted, { notRestored: 'files', with: parameters }),
  hasEffect: (simulation, before) =>
    onNodes(restarted)(simulation, before) && targetNodes.every((name) => simulation.hasDamagedFile(name)),
});

const breaksDns = (kind: 'dns' | 'client-dns', lookups: string, others: Case['with'] = {}): Case => ({
  kind,
  with: { lookups, ...others },
  target: kind === 'dns' ? 'nodes' : 'cluster',
  hasEffect: ({ state: { dns } }) =>
    Object.keys(dns).sort().join() === (kind === 'dns' ? targetNodes.join() : 'clients') &&
    Object.values(dns).every((damage) => damage.lookups === lookups),
});

export const cases: readonly Case[] = [
  node('kill', ({ running, exitCode }) => !running && exitCode === 137),
  node('stop', ({ running, exitCode }) => !running && exitCode === 143),
  node('restart', restarted),
  node('restart', restarted, { with: { by: 'SIGKILL' } }),
  node('pause', ({ paused }) => paused),
  node('disconnect', ({ connected, running }) => !connected && running),
  node('cpu-starve', ({ cpuQuota }) => cpuQuota === 20_000, { with: { cpus: 0.2 } }),
  node('out-of-memory', ({ oomKilled, memoryBytes }) => oomKilled && memoryBytes < 1.1 * usedBytes),
  node('disk-full', ({ diskFilled }) => diskFilled),
  node('slow-disk', ({ diskDelays }) => diskDelays[0] === 'stall'),
  node('slow-disk', ({ diskDelays }) => diskDelays[0] === 200, { with: { delayMs: 200 } }),
  node('fail-log-directory', ({ logDirectory, running }) => logDirectory === 'failed' && running, {
    undoneWithinMs: 1_000,
  }),
  damagesFile({ file: 'partition' }),
  damagesFile({ file: 'partition', how: 'truncate', after: 'clean-stop' }),
  damagesFile({ file: 'checkpoint', how: 'flip', bytes: 2 }),
  { ...damagesFile({ file: 'metadata-log' }), only: 'kraft' },
  node('wipe', (now, before) => restarted(now, before) && Object.keys(now.files).length === 0, {
    notRestored: 'files',
  }),
  node('lose-metadata', hasNoMetadata, { only: 'kraft' }),
  node('lose-metadata', hasNoMetadata, { only: 'kraft', with: { healedBy: 'backup', backupAgeMs: 1_000 } }),
  {
    kind: 'reformat',
    with: {},
    target: 'cluster',
    notRestored: 'files',
    only: 'kraft',
    hasEffect: ({ state }, before) =>
      Object.entries(state.nodes).every(
        ([name, now]) => restarted(now, before.node(name)) && Object.keys(now.files).length === 0,
      ),
  },
  toxic('latency', { latencyMs: 200 }, 'latency downstream'),
  toxic(
    'latency',
    { latencyMs: 100, jitterMs: 10, direction: 'both' },
    'latency upstream',
    'latency downstream',
  ),
  toxic('bandwidth', { kilobytesPerSecond: 20 }, 'bandwidth downstream'),
  toxic('blackhole', {}, 'timeout upstream', 'timeout downstream'),
  toxic('blackhole', { direction: 'requests' }, 'timeout upstream'),
  toxic('reset', {}, 'reset_peer downstream'),
  toxic('reset', { afterMs: 200 }, 'reset_peer downstream'),
  toxic('slow-close', { delayMs: 2_000 }, 'slow_close downstream'),
  toxic('slice', {}, 'slicer downstream'),
  toxic('slice', { direction: 'requests' }, 'slicer upstream'),
  toxic('limit-data', { bytes: 1_000 }, 'limit_data downstream'),
  toxic('forget-idle', {}, 'idle upstream'),
  off('cut'),
  toxic('partition', {}, 'timeout upstream', 'timeout downstream'),
  off('partition', { as: 'refusal' }),
  toxic('partition', { as: 'lost-packets' }, 'loss both'),
  toxic('packet-loss', {}, 'loss both'),
  toxic('packet-loss', { percent: 100, direction: 'answers' }, 'loss answers'),
  // So long that the test checks the first turn.
  off('flap', { onMs: 60_000 }),
  toxic('flap', { of: { fault: 'latency', with: { latencyMs: 50 } }, onMs: 60_000 }, 'latency downstream'),
  breaksDns('dns', 'time-out'),
  breaksDns('dns', 'fail'),
  breaksDns('dns', 'slow', { delayMs: 4_000 }),
  breaksDns('client-dns', 'fail'),
  {
    kind: 'cut-consumer',
    with: {},
    target: 'cluster',
    hasEffect: ({ state: { consumer } }) => consumer.connections === 0 && consumer.refused > 0,
  },
  {
    kind: 'kill-consumer',
    with: {},
    target: 'cluster',
    hasEffect: ({ state }) => state.isClientKilled,
  },
  {
    kind: 'reassign',
    with: {},
    target: 'partition',
    hasEffect: ({ state }) => state.partitions[0]!.replicas.join() === '2,3,1',
  },
  {
    kind: 'reassign',
    with: { replicas: [3, 2] },
    target: 'partition',
    hasEffect: ({ state }) => state.partitions[0]!.replicas.join() === '3,2',
  },
  {
    kind: 'elect-preferred',
    with: {},
    target: 'partition',
    arrange: (simulation) => simulation.setLeader(0, 2),
    hasEffect: ({ state }) => state.partitions[0]!.leader === 1,
  },
  {
    kind: 'reconfigure',
    target: 'cluster',
    with: { topic: { 'min.insync.replicas': '3' }, brokers: { 'unclean.leader.election.enable': 'true' } },
    hasEffect: ({ state }) =>
      state.topicConfig['min.insync.replicas'] === '3' &&
      state.brokersConfig['unclean.leader.election.enable'] === 'true',
  },
  {
    kind: 'quota',
    with: {},
    target: 'cluster',
    hasEffect: ({ state }) => state.quotas['kafka-chaos-probe'] === 200,
  },
  {
    kind: 'quota',
    with: { clientId: 'shop', bytesPerSecond: 500 },
    target: 'cluster',
    hasEffect: ({ state }) => state.quotas.shop === 500,
  },
  node('expire-certificate', ({ certificate }) => certificate === 'expired'),
  node('wrong-certificate', ({ certificate }) => certificate === 'untrusted'),
  {
    kind: 'revoke-access',
    with: {},
    target: 'cluster',
    hasEffect: ({ state }) => state.forbidden.length === 2,
  },
  {
    kind: 'revoke-login',
    with: {},
    target: 'cluster',
    hasEffect: ({ state }) => state.password !== 'first',
  },
  node('unregister', ({ unregistered, running }) => unregistered && running, { only: 'kraft' }),
];

/** Injects a fault. `names` selects other nodes or links than those of the cases. */
export function inject(
  simulation: SimulatedCluster,
  {
    kind,
    with: parameters,
    names,
  }: { kind: FaultKind; with?: Record<string, unknown>; names?: readonly string[] },
  signal = new AbortController().signal,
): Promise<ActiveFault> {
  const fault = findFault(kind);
  const { nodes, links } = simulation.topology;
  const targets = {
    nodes: nodes.filter(({ name }) => (names ?? targetNodes).includes(name)),
    links: links.filter(({ name }) => (names ?? targetLinks).includes(name)),
    partition: 0,
    cluster: null,
  };
  return fault.inject(
    createContext(simulation, signal),
    targets[fault.target],
    fault.parameters.parse(parameters ?? {}),
  );
}

/** The state that must be the same before a fault and after its healing. */
function condition(simulation: SimulatedCluster) {
  const registered = simulation.registered();
  const { nodes, links, partitions, consumer, topicConfig, brokersConfig, ...others } = structuredClone(
    simulation.state,
  );
  const conditionOf = ({ name, id, roles }: Node) => {
    const { running, paused, connected, cpuQuota, memoryBytes, diskFilled, diskDelays, files, certificate } =
      nodes[name]!;
    return {
      running,
      paused,
      connected,
      memoryBytes,
      diskFilled,
      files,
      serves: simulation.serves(name),
      cpuQuota: Math.max(0, cpuQuota),
      certificate,
      diskDelays,
      logDirectory: nodes[name]!.logDirectory,
      registered: roles.includes('broker') && registered.includes(id),
    };
  };
  return {
    nodes: Object.fromEntries(simulation.topology.nodes.map((node) => [node.name, conditionOf(node)])),
    links: Object.fromEntries(
      Object.entries(links).map(([name, { on, toxics }]) => [
        name,
        { on, toxics: toxics.map(({ type }) => type) },
      ]),
    ),
    dns: others.dns,
    quotas: others.quotas,
    connections: consumer.connections,
    replicas: partitions.map(({ replicas }) => replicas),
    config: { topic: topicConfig, brokers: brokersConfig },
    access: { forbidden: others.forbidden, password: others.password },
  };
}

/** The same, without the state that the healing does not restore. */
export function getCondition(leaves: Case['notRestored'], simulation: SimulatedCluster): Condition {
  const all = condition(simulation);
  if (leaves !== undefined)
    for (const node of Object.values(all.nodes)) delete (node as Partial<NodeCondition>)[leaves];
  return all;
}
