/**
 * The nodes that a fault can target. Targets describe nodes by their role in the cluster, such as the leader
 * of a partition, which is known only when the fault is injected.
 */

import { z } from 'zod';
import { programName } from '../../base/program-name.ts';
import { findNodes, listZones, type Node, type Role, type Topology } from './topology.ts';

/** `quorum` means the ZooKeeper ensemble or the KRaft controllers, depending on the mode. */
export const targetRoles = ['broker', 'controller', 'zookeeper', 'quorum'] as const;
export type TargetRole = (typeof targetRoles)[number];

const partition = z.int().nonnegative();
const role = z.enum(targetRoles);

/** All kinds of targets: as an experiment writes them, with a summary for `kafka-chaos list targets`. */
export const nodeTargetForms = [
  {
    form: '{ leaderOf: PARTITION }',
    summary: 'the leader of this partition of the test topic',
    schema: z.strictObject({ leaderOf: partition }),
  },
  {
    form: '{ followerOf: PARTITION }',
    summary: 'one follower of the partition, chosen at random (see --seed)',
    schema: z.strictObject({ followerOf: partition }),
  },
  {
    form: '{ followersOf: PARTITION }',
    summary: 'all followers of the partition',
    schema: z.strictObject({ followersOf: partition }),
  },
  {
    form: '{ isrOf: PARTITION }',
    summary: "all brokers in the partition's ISR, including the leader",
    schema: z.strictObject({ isrOf: partition }),
  },
  {
    form: "'active-controller'",
    summary: 'the active controller: a broker (ZooKeeper mode), or the leader of the quorum (KRaft)',
    schema: z.literal('active-controller'),
  },
  {
    form: "'standby-controller'",
    summary: 'a standby controller, chosen at random (see --seed)',
    schema: z.literal('standby-controller'),
  },
  {
    form: "'zookeeper-leader'",
    summary: 'the leader of the ZooKeeper ensemble',
    schema: z.literal('zookeeper-leader'),
  },
  {
    form: "'zookeeper-follower'",
    summary: 'a follower in the ZooKeeper ensemble, chosen at random (see --seed)',
    schema: z.literal('zookeeper-follower'),
  },
  {
    form: "'group-coordinator'",
    summary: "the coordinator of the service's consumer group, or else of the group that kafka-chaos uses",
    schema: z.literal('group-coordinator'),
  },
  {
    form: "'transaction-coordinator'",
    summary: 'the coordinator of the transactional id that kafka-chaos uses',
    schema: z.literal('transaction-coordinator'),
  },
  {
    form: "'service-coordinator'",
    summary: "the service's transaction coordinator, or its group coordinator if it uses no transactions",
    schema: z.literal('service-coordinator'),
  },
  {
    form: '{ any: COUNT, of: ROLE }',
    summary: 'the given number of nodes with this role, chosen at random (see --seed)',
    schema: z.strictObject({ any: z.int().positive(), of: role }),
  },
  {
    form: '{ minorityOf: ROLE }',
    summary: 'the largest possible minority of the nodes with this role, chosen at random (see --seed)',
    schema: z.strictObject({ minorityOf: role }),
  },
  {
    form: '{ majorityOf: ROLE }',
    summary: 'the smallest possible majority of the nodes with this role, chosen at random (see --seed)',
    schema: z.strictObject({ majorityOf: role }),
  },
  {
    form: '{ allOf: ROLE }',
    summary: `every node with this role; ROLE is one of ${targetRoles.join(', ')}`,
    schema: z.strictObject({ allOf: role }),
  },
  {
    form: "{ zone: 'NAME' }",
    summary:
      'every node in the zone (its `broker.rack`, or `largest`); network faults also affect the clients in the zone',
    schema: z.strictObject({ zone: z.string() }),
  },
  {
    form: "{ node: 'NAME' }",
    summary: 'the node with this name, such as broker-1',
    schema: z.strictObject({ node: z.string() }),
  },
] as const;

export type NodeTarget = z.output<(typeof nodeTargetForms)[number]['schema']>;

/** Finds every node that a target can select in a topology. */
export function findCandidates(target: NodeTarget, topology: Topology): Node[] {
  switch (target) {
    case 'active-controller':
      return findPossibleControllers(topology);
    case 'standby-controller':
      return topology.mode === 'zk' ? findPossibleControllers(topology) : findMembers('controller', topology);
    case 'zookeeper-leader':
    case 'zookeeper-follower':
      return findMembers('zookeeper', topology);
    case 'group-coordinator':
    case 'transaction-coordinator':
    case 'service-coordinator':
      return findMembers('broker', topology);
  }
  if ('node' in target) return topology.nodes.filter(({ name }) => name === target.node);
  if ('zone' in target) return topology.nodes.filter(({ rack }) => rack === findZone(target.zone, topology));
  return findMembers(getRole(target) ?? 'broker', topology);
}

const findZone = (name: string, topology: Topology): string =>
  name === 'largest' ? (listLargestZones(topology)[0] ?? name) : name;

/** The largest zones have the highest share of the quorum or of the brokers, so their loss is the worst. */
export function listLargestZones(topology: Topology): string[] {
  const roles = [findMembers('quorum', topology), findMembers('broker', topology)];
  const getShare = (zone: string): number =>
    Math.max(
      ...roles.map((nodes) => nodes.filter(({ rack }) => rack === zone).length / Math.max(1, nodes.length)),
    );
  const zones = listZones(topology);
  return zones.filter((zone) => getShare(zone) === Math.max(...zones.map(getShare)));
}

/**
 * Finds the nodes that can be the active controller. During a migration that is a broker until the KRaft
 * quorum exists.
 */
export function findPossibleControllers(topology: Topology): Node[] {
  const [brokers, controllers] = [findNodes(topology, 'broker'), findNodes(topology, 'controller')];
  if (topology.mode === 'zk') return brokers;
  return topology.mode === 'zk-to-kraft' ? [...brokers, ...controllers] : controllers;
}

export function findMembers(role: TargetRole, topology: Topology): Node[] {
  const quorum: Role = topology.mode === 'zk' ? 'zookeeper' : 'controller';
  return findNodes(topology, role === 'quorum' ? quorum : role);
}

/** The role in targets that select a number of its nodes. */
function getRole(target: Exclude<NodeTarget, string>): TargetRole | undefined {
  if ('of' in target) return target.of;
  if ('minorityOf' in target) return target.minorityOf;
  if ('majorityOf' in target) return target.majorityOf;
  if ('allOf' in target) return target.allOf;
  return undefined;
}

/** Returns how many of the candidates a target selects. */
export function countTargets(target: NodeTarget, topology: Topology): number {
  if (typeof target === 'string') return 1;
  const { length } = findCandidates(target, topology);
  if ('any' in target) return target.any;
  if ('minorityOf' in target) return Math.floor((length - 1) / 2);
  if ('majorityOf' in target) return Math.floor(length / 2) + 1;
  if ('allOf' in target || 'zone' in target) return length;
  return 1;
}

function getPartition(target: NodeTarget): number | undefined {
  if (typeof target === 'string') return undefined;
  if ('leaderOf' in target) return target.leaderOf;
  if ('followerOf' in target) return target.followerOf;
  if ('followersOf' in target) return target.followersOf;
  return 'isrOf' in target ? target.isrOf : undefined;
}

/** Returns the reason why a target cannot exist in a topology, or undefined if it can. */
export function validateNodeTarget(
  target: NodeTarget,
  topology: Topology,
  partitions: number,
): string | undefined {
  const partition = getPartition(target);
  if (partition !== undefined && partition >= partitions) {
    return `the target is partition ${partition}, but the topic has only ${partitions} partitions`;
  }
  const { length } = findCandidates(target, topology);
  if (length === 0 && typeof target === 'object' && 'node' in target) {
    const names = topology.nodes.map(({ name }) => name).join(', ');
    return `there is no node "${target.node}" in ${topology.mode} mode; the nodes are ${names}`;
  }
  if (length === 0 && typeof target === 'object' && 'zone' in target) {
    const zones = listZones(topology).join(', ');
    return zones === ''
      ? `the target is ${describeNodeTarget(target)}, but the cluster has no zones; use --zones 3, or broker.rack on an attached cluster`
      : `there is no zone "${target.zone}"; the zones are ${zones}`;
  }
  const refusal = `${describeNodeTarget(target)} cannot be a target`;
  if (length === 0) return `${refusal}: there is no such node in ${topology.mode} mode`;
  const count = countTargets(target, topology);
  if (count === 0 || count > length) return `${refusal}: the cluster has only ${length} of these nodes`;
  if ((target === 'standby-controller' || target === 'zookeeper-follower') && length < 2) {
    return `${refusal}: the cluster has only one node with that role, so there is no standby or follower`;
  }
  return undefined;
}

/** Describes a target, such as "the leader of partition 0". */
export function describeNodeTarget(target: NodeTarget): string {
  if (typeof target === 'string') return `the ${target.replace('-', ' ').replace('zookeeper', 'ZooKeeper')}`;
  if ('leaderOf' in target) return `the leader of partition ${target.leaderOf}`;
  if ('followerOf' in target) return `a follower of partition ${target.followerOf}`;
  if ('followersOf' in target) return `all followers of partition ${target.followersOf}`;
  if ('isrOf' in target) return `every in-sync replica of partition ${target.isrOf}`;
  if ('any' in target) return `${target.any} of the ${target.of} nodes`;
  if ('minorityOf' in target) return `a minority of the ${target.minorityOf} nodes`;
  if ('majorityOf' in target) return `a majority of the ${target.majorityOf} nodes`;
  if ('allOf' in target) return `all ${target.allOf} nodes`;
  if ('zone' in target) return target.zone === 'largest' ? 'the largest zone' : `zone ${target.zone}`;
  return target.node;
}

/** Describes for a dry run which nodes a target can select, and whether the seed or the cluster decides. */
export function describeNodeSelection(target: NodeTarget, topology: Topology): string {
  const names = findCandidates(target, topology)
    .map(({ name }) => name)
    .join(', ');
  const isLargest = typeof target === 'object' && 'zone' in target && target.zone === 'largest';
  if (isLargest && listLargestZones(topology).length > 1)
    return 'the one with the active controller, if possible';
  if (hasFixedNodes(target)) return names;
  return typeof target === 'object' && getPartition(target) === undefined
    ? `${countTargets(target, topology)} of ${names}, chosen at random (see --seed)`
    : `chosen during the run from ${names}`;
}

/** Whether a target always selects the same nodes of a topology. */
export function hasFixedNodes(target: NodeTarget): boolean {
  return typeof target === 'object' && ('node' in target || 'allOf' in target || 'zone' in target);
}

export const nodeTarget = z.union(
  nodeTargetForms.map(({ schema }) => schema) as unknown as readonly [z.ZodType<NodeTarget>],
  { error: `must be a node target; "${programName} list targets" shows all targets` },
);
