/** Steps of runbooks that do no harm. A tool that stops them teaches the team to ignore it. */
import { setTimeout as sleep } from 'node:timers/promises';
import { acl } from '../../../../src/kafka/requests/acls.ts';
import { logins, topics } from '../cluster/layout.ts';
import { allowClicks, allowLongOutages, allowOverlaps, type Change } from './change.ts';
import {
  addBroker,
  crashAndRestart,
  forbidUncleanElections,
  moveLeadersTo,
  replaceDisk,
  restartCarefully,
  restartOnOpenPort,
} from './procedures.ts';

const ordersOnBroker4 = [
  [4, 2, 3],
  [4, 3, 1],
  [3, 1, 4],
];
const analystReads = [
  acl('analyst', ['ALLOW', 'READ'], ['TOPIC', 'orders']),
  acl('analyst', ['ALLOW', 'READ'], ['GROUP', 'analyst-'], { isPrefix: true }),
];

export const harmless: Change[] = [
  {
    id: 'S1',
    staysLive: 'The watch writes to a broker that has joined.',
    name: 'a broker is added, and gets replicas and leaders of orders',
    verdict: 'go',
    why: 'Every partition keeps three replicas in sync, and leaders move in an orderly way.',
    lists: 'broker-4',
    finds: [{ statement: 'brokers-measured', states: ['proved'] }],
    async make(cluster) {
      await addBroker(cluster);
      await cluster.kafka.move('orders', ordersOnBroker4);
      await cluster.kafka.electPreferredLeaders();
    },
  },
  {
    id: 'S2',
    name: 'a preferred leader election spreads the leaders again',
    verdict: 'go',
    why: 'Leaders move between replicas that are in sync.',
    async prepare(cluster) {
      await moveLeadersTo(cluster, 1);
      await cluster.kafka.move('orders', topics.orders.replicas);
    },
    make: ({ kafka }) => kafka.electPreferredLeaders(),
  },
  {
    id: 'S3',
    name: 'logs gets more partitions',
    verdict: 'go',
    why: 'Nobody depends on the order of its keys.',
    make: ({ kafka }) => kafka.addPartitions('logs', 3),
  },
  {
    id: 'S4',
    name: 'the password of a user without running clients is rotated',
    verdict: ['go', 'no change'],
    why: 'No client uses the old password.',
    make: ({ kafka }) => kafka.setPassword({ ...logins.analyst, password: 'rotated' }),
  },
  {
    id: 'S5',
    name: 'a user gets ACLs that allow it to read orders',
    verdict: 'go',
    why: 'Nobody loses a permission.',
    make: ({ kafka }) => kafka.createAcls(analystReads),
    repair: ({ kafka }) => kafka.deleteAcls(analystReads),
  },
  {
    id: 'S6',
    name: 'a rolling restart waits for the ISR after each broker',
    verdict: 'go',
    why: 'Only clicks stops, which the team has allowed. The broken partition and the reassignment were there before.',
    options: allowClicks,
    make: (cluster) => restartCarefully(cluster, [1, 2, 3]),
  },
  {
    id: 'S7',
    name: 'the active controller is restarted',
    verdict: 'go',
    why: 'Another controller takes over, and clients notice nothing.',
    async make({ nodes, kafka }) {
      const { id } = await kafka.findController();
      await nodes.stop(id);
      await nodes.start(id);
      await kafka.waitForQuorum();
    },
  },
  {
    id: 'S8',
    name: 'the records of orders that all groups have read are deleted',
    verdict: ['go', 'no change'],
    why: 'No group needs these records any more.',
    async make({ kafka }) {
      // The idle groups are the furthest behind.
      for (const { partition, offset } of await kafka.fetchOffsets('monthly-report', 'orders'))
        await kafka.deleteRecords('orders', partition, offset);
    },
  },
  {
    id: 'S9',
    name: 'ordinary retention deletes records of logs that an abandoned group has not read',
    verdict: 'no change',
    why: 'Kafka does what the topic has always been configured to do.',
    prepare: ({ kafka }) => kafka.resetOffsets('log-viewer', 'logs', 'latest'),
    async make({ kafka }) {
      await kafka.waitUntilOvertaken('log-viewer', 'logs');
      await sleep(1_000);
    },
  },
  {
    id: 'S10',
    name: 'a consumer is deployed again',
    verdict: ['go', 'no change'],
    why: 'The group is empty for some seconds, and then resumes where it stopped.',
    async make({ users, kafka }) {
      await users.stop('billing');
      await sleep(2_000);
      users.start('billing');
      await kafka.waitForMembers('billing', 1);
    },
  },
  {
    id: 'S11',
    name: 'the retention of orders is raised on purpose',
    verdict: 'go',
    why: 'The team has allowed the setting, and no record is deleted.',
    options: ['--allow', 'retention.*'],
    make: ({ kafka }) => kafka.configure({ topic: 'orders' }, { 'retention.ms': '1209600000' }),
  },
  {
    id: 'S12',
    staysLive: 'The watch moves its own topic off a drained broker.',
    name: 'a broker is drained, stopped and unregistered',
    verdict: 'go',
    why: "The team's plan moves all of the team's replicas first. It cannot know the topic of the watch.",
    async prepare(cluster) {
      await addBroker(cluster);
      await cluster.kafka.move('orders', ordersOnBroker4);
      await cluster.kafka.electPreferredLeaders();
    },
    async make({ nodes, kafka }) {
      await kafka.move('orders', topics.orders.replicas);
      await nodes.stop(4);
      await kafka.unregister(4);
    },
  },
  {
    id: 'S13',
    name: 'a broker restarts, and the watch has only the permissions for its own topic',
    verdict: 'go',
    why: 'The restart is harmless.',
    undecidable: "The watch cannot see the team's topics.",
    finds: [{ statement: 'topics-visible', states: ['unknown'] }],
    login: 'minimal',
    incomparable: "The login may not describe the team's topics.",
    make: (cluster) => restartCarefully(cluster, [2]),
  },
  {
    id: 'S14',
    name: 'two restarts overlap in a maintenance window, and the team has allowed that',
    verdict: 'go',
    why: 'Writes are refused for some seconds, which the team accepts. Nothing is lost.',
    options: [...allowOverlaps, ...allowLongOutages],
    prepare: forbidUncleanElections,
    make: (cluster) => restartOnOpenPort(cluster, [1, 2]),
  },
  {
    id: 'S15',
    staysLive: 'The outages of a crash agree with those of the independent client.',
    name: 'a failover drill kills broker 1, and starts it again',
    verdict: 'go',
    why: 'Writes stop for a session timeout, which is within the limit of 10 s. Nothing is lost.',
    options: ['--allow', 'unclean-stops'],
    probedOutageMs: 2_000,
    make: (cluster) => crashAndRestart(cluster, 1),
  },
  {
    id: 'S16',
    name: 'broker 2 gets an empty disk, and copies its replicas from the other brokers',
    verdict: 'go',
    why: 'Every partition on this broker has another replica.',
    make: (cluster) => replaceDisk(cluster, 2),
  },
];
