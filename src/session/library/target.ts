/**
 * Targets as users of the library write them. An experiment has one topic and one group of its own; here a
 * target names the user's: `{ leaderOf: { topic: 'orders', partition: 0 } }`.
 */

import { UsageError } from '../../base/errors.ts';
import type { Catalogue, FaultKind, ParametersOf } from '../../faults/index.ts';
import type { LinkTarget } from '../../model/cluster/link-targets.ts';
import type { NodeTarget } from '../../model/cluster/targets.ts';

/** A partition in a target, such as `leaderOf`. */
export interface TopicPartition {
  topic: string;
  partition: number;
}

type PartitionRole = 'leaderOf' | 'followerOf' | 'followersOf' | 'isrOf';

/** The target of an experiment, with the user's names instead of numbers and of the groups of kafka-chaos. */
type Named<Target> = Target extends 'group-coordinator'
  ? { groupCoordinator: string }
  : Target extends 'transaction-coordinator'
    ? { transactionCoordinator: string }
    : Target extends { isolate: infer Nodes; service?: infer PortKind }
      ? { isolate: Named<Nodes>; clients?: boolean; service?: PortKind }
      : Target extends object
        ? { [Key in keyof Target]: Key extends PartitionRole ? TopicPartition : Named<Target[Key]> }
        : Target;

/** A target that selects nodes, such as `'active-controller'`. `kafka-chaos list targets` shows all forms. */
export type NamedNodes = Named<NodeTarget>;
/** A target that selects network links, such as `{ isolate: 'active-controller' }`. */
export type NamedLinks = Named<LinkTarget>;

interface TargetOf {
  nodes: NamedNodes;
  links: NamedLinks;
  partition: TopicPartition;
  /** The whole cluster. */
  cluster: 'cluster';
}

/** The arguments of `inject` after the fault's name: its target, and its parameters if it has any. */
export type FaultArguments<Kind extends FaultKind> = [
  // For a fault with a default target, `cluster` selects the default target.
  target:
    | TargetOf[Extract<Catalogue, { kind: Kind }>['target']]
    | (Extract<Catalogue, { kind: Kind }> extends { defaultTarget: object } ? 'cluster' : never),
  ...(Record<never, never> extends ParametersOf<Kind>
    ? [parameters?: ParametersOf<Kind>]
    : [parameters: ParametersOf<Kind>]),
];

/** A target as experiments write it, and the names that it is about. */
interface ReadTarget {
  target: unknown;
  /** Empty if the target names no partition. */
  topic: string;
  /** The consumer group and the transactional id whose coordinators are meant. */
  names: { group: string; transaction: string };
}

const example = "{ topic: 'orders', partition: 0 }";

/** @throws UsageError if a partition has no topic, or a coordinator no group */
export function readTarget(written: unknown): ReadTarget {
  const topics = new Set<string>();
  const names = { group: '', transaction: '' };
  const readPartition = ({ topic, partition }: TopicPartition) => {
    topics.add(topic);
    return partition;
  };
  const read = (value: unknown): unknown => {
    if (value === 'group-coordinator')
      throw new UsageError(
        "specify the consumer group: { groupCoordinator: 'your-group' }, or groupCoordinator=your-group on the command line",
      );
    if (value === 'transaction-coordinator') {
      throw new UsageError(
        "specify the transactional id: { transactionCoordinator: 'your-transactional-id' }, or transactionCoordinator=your-transactional-id on the command line",
      );
    }
    if (typeof value !== 'object' || value === null) return value;
    if ('groupCoordinator' in value) {
      names.group = String(value.groupCoordinator);
      return 'group-coordinator';
    }
    if ('transactionCoordinator' in value) {
      names.transaction = String(value.transactionCoordinator);
      return 'transaction-coordinator';
    }
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => {
        if (!/^(leader|follower|followers|isr)Of$/.test(key)) return [key, read(inner)];
        if (isTopicPartition(inner)) return [key, readPartition(inner)];
        throw new UsageError(
          `${key} needs a topic and a partition: { ${key}: ${example} }, or ${key}=orders/0 on the command line`,
        );
      }),
    );
  };
  const target = isTopicPartition(written) ? { partition: readPartition(written) } : read(written);
  const [topic = '', ...others] = topics;
  if (others.length > 0) {
    throw new UsageError(
      `all partitions in a target must belong to one topic, but this target uses ${[topic, ...others].join(' and ')}`,
    );
  }
  return { target, topic, names };
}

function isTopicPartition(value: unknown): value is TopicPartition {
  const { topic, partition } = (value ?? {}) as Partial<TopicPartition>;
  return typeof topic === 'string' && typeof partition === 'number';
}
