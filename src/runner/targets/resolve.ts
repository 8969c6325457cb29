import { EnvironmentError } from '../../base/errors.ts';
import type { FaultTargets } from '../../faults/fault.ts';
import { findFault } from '../../faults/index.ts';
import {
  describeLinkTarget,
  findLinks,
  getNodeTargets,
  type LinkTarget,
} from '../../model/cluster/link-targets.ts';
import {
  countTargets,
  describeNodeTarget,
  findCandidates,
  listLargestZones,
  type NodeTarget,
} from '../../model/cluster/targets.ts';
import { findBroker, findNodes, type Link, type Node, type Topology } from '../../model/cluster/topology.ts';
import type { Evidence } from '../../model/history/entry.ts';
import type { CheckedUse } from '../fault-use.ts';
import type { Random } from '../random.ts';
import type { ClusterView } from './cluster-view.ts';

export interface Resolved {
  target: FaultTargets[keyof FaultTargets];
  nodes: readonly Node[];
  links: readonly Link[];
  /** How the target was found. This becomes a part of the fault's evidence. */
  facts: Evidence;
}

export const getNames = ({ nodes, links }: Pick<Resolved, 'nodes' | 'links'>) => ({
  nodes: nodes.map(({ name }) => name),
  links: links.map(({ name }) => name),
});

/** The names of nodes and links that other faults have damaged. Random choices avoid them. */
export interface Damaged {
  nodes: ReadonlySet<string>;
  links: ReadonlySet<string>;
}

/** No node or link matches the target at this moment. */
export class NoTargetError extends EnvironmentError {}

export interface TargetContext {
  topology: Topology;
  view: ClusterView;
  /** The consumer group of the run's service, if it is known. */
  serviceGroup?: string | undefined;
  random: Random;
  damaged: Damaged;
  /** Whether a fault of links avoids damaged links, and links to damaged nodes. */
  careful: boolean;
}

/** @throws EnvironmentError if no node or link matches the target, or the cluster does not answer */
export async function resolve(use: CheckedUse, context: TargetContext): Promise<Resolved> {
  switch (findFault(use.fault).target) {
    case 'nodes': {
      const nodes = await resolveNodes(use.target as NodeTarget, context);
      return { target: nodes, nodes, links: [], facts: {} };
    }
    case 'links': {
      const { links, facts } = await resolveLinks(use.target as LinkTarget, context);
      return { target: links, nodes: [], links, facts };
    }
    case 'partition': {
      const { partition } = use.target as { partition: number };
      return { target: partition, nodes: [], links: [], facts: { partition } };
    }
    case 'cluster':
      return { target: null, nodes: [], links: [], facts: {} };
  }
}

async function resolveNodes(target: NodeTarget, context: TargetContext): Promise<Node[]> {
  const { topology, view, random, damaged } = context;
  const present = (nodes: readonly Node[]) => nodes.filter((node) => view.isMember(node));
  const brokers = (ids: readonly number[]) => ids.map((id) => findBroker(topology, id));
  const undamaged = (nodes: readonly Node[]) => present(nodes).filter(({ name }) => !damaged.nodes.has(name));
  const found = (nodes: readonly (Node | undefined)[], count = 1): Node[] => {
    const known = nodes.filter((node) => node !== undefined);
    if (known.length >= Math.max(1, count)) return known;
    throw new NoTargetError(
      `${describeNodeTarget(target)} cannot be targeted: no node matches this target at the moment`,
    );
  };
  const anyOf = (nodes: readonly Node[], count = 1) =>
    found(random.shuffle(undamaged(nodes)), count).slice(0, count);
  const without = (nodes: readonly Node[], excluded: Node | undefined) =>
    nodes.filter((node) => node !== excluded);

  switch (target) {
    case 'active-controller':
      return found([await view.activeController()]);
    case 'standby-controller':
      return anyOf(without(findCandidates(target, topology), await view.activeController()));
    case 'zookeeper-leader':
      return found([await view.zookeeperLeader()]);
    case 'zookeeper-follower':
      return anyOf(without(findNodes(topology, 'zookeeper'), await view.zookeeperLeader()));
    case 'group-coordinator': {
      const group = context.serviceGroup;
      return found([await (group === undefined ? view.coordinator('group') : view.coordinatorOf(group))]);
    }
    case 'transaction-coordinator':
      return found([await view.coordinator('transaction')]);
    case 'service-coordinator':
      return found([await view.serviceCoordinator(context.serviceGroup)]);
  }
  if ('leaderOf' in target) {
    const { leader } = await view.partition(target.leaderOf);
    return found(leader === null ? [] : brokers([leader]));
  }
  if ('followerOf' in target || 'followersOf' in target) {
    const isOne = 'followerOf' in target;
    const { leader, replicas } = await view.partition(isOne ? target.followerOf : target.followersOf);
    const followers = brokers(replicas.filter((id) => id !== leader));
    return isOne ? anyOf(followers) : found(followers);
  }
  if ('isrOf' in target) return found(brokers((await view.partition(target.isrOf)).isr));
  if ('zone' in target) return found(present(await resolveZone(target.zone, topology, view)));
  if ('node' in target || 'allOf' in target) return found(present(findCandidates(target, topology)));
  return anyOf(findCandidates(target, topology), countTargets(target, topology));
}

/** Of several largest zones, the one with the active controller is the worst to lose. */
export async function resolveZone(name: string, topology: Topology, view: ClusterView): Promise<Node[]> {
  const rack = name === 'largest' ? (await view.activeController())?.rack : undefined;
  const zone = listLargestZones(topology).find((each) => each === rack) ?? name;
  return findCandidates({ zone }, topology);
}

async function resolveLinks(
  target: LinkTarget,
  context: TargetContext,
): Promise<{ links: Link[]; facts: Evidence }> {
  const { topology, random, damaged, careful } = context;
  const ends = new Map<NodeTarget, Node[]>();
  for (const each of getNodeTargets(target)) ends.set(each, await resolveNodes(each, context));
  const isUndamaged = ({ name, source, destination }: Link) =>
    !careful || (!damaged.links.has(name) && !damaged.nodes.has(source) && !damaged.nodes.has(destination));
  const links = findLinks(
    target,
    topology,
    (each) => ends.get(each)!,
    (nodes) => random.shuffle(nodes),
  ).filter(isUndamaged);
  if (links.length === 0) {
    throw new NoTargetError(
      `${describeLinkTarget(target)}: no network link matches this target, or all matching links already have a fault`,
    );
  }
  const facts = [...ends].map(([each, nodes]) => [
    describeNodeTarget(each),
    nodes.map(({ name }) => name).join(', '),
  ]);
  return { links, facts: Object.fromEntries(facts) };
}
