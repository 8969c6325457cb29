/** The entries of `list targets`: each target as one types it, and as an experiment file writes it. */

import { inspect } from 'node:util';
import { programName } from '../../base/program-name.ts';
import { portKinds } from '../../model/cluster/topology.ts';
import { readTarget } from '../../session/library/target.ts';
import { readTypedTarget } from './typed-target.ts';

const summaries: Record<string, Record<string, string>> = {
  'Brokers and other nodes, for faults such as kill, pause and disk-full': {
    'broker-1': 'the node with this name',
    broker: 'one random node with this role',
    'any=2,of=broker': 'this number of random nodes with the role',
    'majorityOf=quorum': 'the smallest majority of the nodes with the role, chosen at random',
    'minorityOf=quorum': 'the largest minority of the nodes with the role, chosen at random',
    'allOf=broker': 'every node with the role',
    'leaderOf=orders/0': 'the leader of partition 0 of the topic orders',
    'followerOf=orders/0': 'one random follower of the partition',
    'followersOf=orders/0': 'all followers of the partition',
    'isrOf=orders/0': "all brokers in the partition's ISR, including the leader",
    'active-controller': 'a broker (ZooKeeper mode), or the leader of the quorum (KRaft)',
    'standby-controller': 'one random standby controller',
    'zookeeper-leader': 'the leader of the ZooKeeper ensemble',
    'zookeeper-follower': 'one random follower in the ZooKeeper ensemble',
    'groupCoordinator=billing': 'the coordinator of the consumer group billing',
    'transactionCoordinator=pay': 'the coordinator of the transactional id pay',
    'service-coordinator':
      "your service's transaction coordinator, or its group coordinator if it uses no transactions",
    'zone=a':
      'every node with this broker.rack, or in the "largest" zone; for a network fault, all links into and out of the zone',
  },
  'Network links, for faults such as partition, cut and latency': {
    'isolate=broker-1': 'all links between these nodes and the other nodes',
    'isolate=broker-1,clients=true': 'the same links, and those from clients',
    'broker-1/controller': 'the links between a node and all nodes with a role, or between two nodes',
    'clients/broker': 'the links from clients to all brokers',
    'all-links': 'all links, including those from clients',
    'from=broker-1,to=others': 'the links in one direction only',
    'between=clients,and=leaderOf=orders/0': 'the links in both directions',
    'bridge=quorum': 'splits the nodes with the role into two halves; one random node still reaches both',
    'ring=broker': 'each node with the role reaches only its two neighbours; needs at least four nodes',
    "'link=broker-1->broker-2'": 'the link with this name; a shell needs the quotes',
  },
  'Partitions, for faults such as reassign': { 'orders/0': 'partition 0 of the topic orders' },
};

export const listTargets = (): { name: string; summary: string; group: string }[] =>
  Object.entries(summaries).flatMap(([group, targets]) =>
    Object.entries(targets).map(([name, summary]) => {
      const { target } = readTarget(readTypedTarget(name.replaceAll("'", '')));
      const written = inspect(target, { depth: null, breakLength: Infinity });
      return { name, summary: `${summary} (in a file: ${written})`, group };
    }),
  );

export const targetsNote = [
  `Type a target after the fault: ${programName} inject kill leaderOf=orders/0`,
  'An experiment file writes the form in parentheses, which refers to the topic and the group of the run. Random choices follow --seed.',
  'The roles are broker, controller, zookeeper and quorum (the ZooKeeper servers or the KRaft controllers, depending on the mode).',
  'After isolate=, from=, to=, between= and and=, you can type a node target. The end of a link can also be clients, mirror-maker, others (all other nodes) or everyone (all other nodes and the clients).',
  `Add ,service=KIND to a link target with "=" to affect only one kind of traffic: ${portKinds.join(', ')}.`,
].join('\n');
