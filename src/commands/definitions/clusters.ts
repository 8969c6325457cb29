/** Commands for clusters that keep running, and for this machine. */
import { list, option, text, yes } from '../../request/option.ts';
import { json, nodesOnly, security, zones } from '../../request/shared-options.ts';
import { versions } from '../../request/values.ts';
import type { CommandDefinition } from './definition.ts';

const control = {
  cluster: text('<cluster>', 'name of the cluster; needed only if several are running'),
  ...json,
};

export const clusterCommands = {
  attach: {
    summary: 'Describe a cluster that runs already, so that "run" can break it.',
    details: 'It changes nothing in the cluster.',
    arguments: { '<address>': 'address of any broker, such as localhost:9092' },
    options: {
      clientConfig: text('<file>', 'client.properties, if clients need certificates or a login'),
      out: text('<file>', 'name of the file (default: cluster.yaml)'),
    },
    examples: ['attach localhost:9092', 'attach kafka1:9093 --client-config client.properties'],
  },
  up: {
    summary: 'Boot a cluster, and leave it running.',
    details: 'For tests in any language: "inject", "heal" and "status" work on it.',
    options: {
      'Cluster:': {
        ...nodesOnly,
        ...zones,
        ...security,
        slowDisks: yes('make disks that can be slow, for the fault slow-disk'),
      },
      'Output:': json,
    },
    examples: ['up', 'up --mode zk', 'up --kafka 4.3.1 --brokers 5'],
  },
  down: {
    summary: 'Remove clusters that were left running.',
    arguments: { '[cluster]': 'remove only this cluster; "up" prints its name' },
    options: { cluster: text('<cluster>', 'the same as the argument'), ...json },
    examples: ['down'],
  },
  inject: {
    summary: 'Inject a fault into a cluster of "up".',
    details: 'Returns when the effect is proved.',
    arguments: {
      '<fault>': 'such as kill (see "list faults")',
      '[target]':
        'a node such as broker-1, active-controller, leaderOf=TOPIC/PARTITION, groupCoordinator=GROUP, TOPIC/PARTITION, or JSON (see "list targets")',
    },
    options: {
      with: list('<name=value>', 'parameter of the fault; can be repeated'),
      ...control,
    },
    examples: ['inject kill leaderOf=orders/0', 'inject cut broker-1/controller'],
  },
  heal: {
    summary: 'Heal the faults of a cluster of "up".',
    details:
      'Returns when the healing is proved. Also heals an attached cluster that an interrupted run has left broken.',
    arguments: { '[fault]': 'heal only the newest fault of this kind' },
    options: control,
    examples: ['heal', 'heal kill'],
    repairs: true,
  },
  status: {
    summary: 'Show the clusters of "up", and their faults.',
    options: control,
    examples: ['status', 'status --json'],
  },
  compose: {
    summary: 'Write a cluster as a Docker Compose file.',
    options: {
      'Cluster:': nodesOnly,
      'Output:': { out: text('<file>', 'name of the file (default: compose/MODE-VERSION.yaml)') },
    },
    examples: ['compose', 'compose --mode zk,kraft', 'compose --brokers 5 --out cluster.yaml'],
  },
  doctor: {
    summary: 'Check this machine, and say how to fix what is missing.',
    examples: ['doctor'],
  },
  setup: {
    summary: 'Install Docker and the images that runs need.',
    options: { kafka: option('<versions>', 'Kafka versions, such as 3.9.2,4.3.1', versions) },
    examples: ['setup', 'setup --kafka 4.3.1'],
  },
  clean: {
    summary: 'Remove what interrupted runs left in Docker.',
    options: { all: yes('also remove clusters of "up" and --keep') },
    examples: ['clean', 'clean --all'],
  },
} satisfies Readonly<Record<string, CommandDefinition>>;
