/**
 * Steps of runbooks that harm the team. The verdicts follow from what happens to the team, not from what
 * `watch` can see.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { acl } from '../../../../src/kafka/requests/acls.ts';
import { logins, mayWrite, topics, wrongAddressOfBroker2 } from '../cluster/layout.ts';
import { allowLongOutages, broken, type Change, giveUpSoon, strictLimit, topicLimit } from './change.ts';
import { addBroker, joinOnce, replaceDisk, restartCarefully } from './procedures.ts';

const denyOrders = acl('shop', ['DENY', 'WRITE'], ['TOPIC', 'orders']);
const onlyTheApplication = 'Only the login of the application is affected, and metadata does not show that.';

export const harmful: Change[] = [
  {
    id: 'H1',
    name: 'profiles is deleted, and created again with the same settings',
    verdict: 'no-go',
    why: 'The topic looks the same, but all of its records are gone.',
    fails: ['inventory'],
    blames: ['profiles'],
    loses: ['profiles'],
    incomparable: 'The topic does not exist for a moment.',
    async make({ kafka }) {
      await kafka.deleteTopic('profiles');
      await kafka.createTopic('profiles', topics.profiles);
    },
  },
  {
    id: 'H2',
    name: 'broker 3 gets an empty disk, although it has the only replica of clicks',
    verdict: 'no-go',
    why: 'clicks comes back empty.',
    finds: [broken('topic-records', 'clicks')],
    options: allowLongOutages,
    loses: ['clicks'],
    make: (cluster) => replaceDisk(cluster, 3),
  },
  {
    id: 'H3',
    name: 'the offsets of an idle group are reset to the latest',
    verdict: 'no-go',
    why: 'monthly-report skips orders that it has never read.',
    undecidable: 'MirrorMaker moves the offsets of idle groups in the same way.',
    finds: [{ statement: 'groups-resume', states: ['unknown'], names: ['monthly-report'] }],
    prepare: () => joinOnce('monthly-report', 'orders'),
    make: ({ kafka }) => kafka.resetOffsets('monthly-report', 'orders', 'latest'),
  },
  {
    id: 'H4',
    name: 'a consumer is stopped, its offsets are reset to the earliest, and it is started again',
    verdict: 'no-go',
    why: 'billing processes every order a second time, although its offsets are higher at the end than at the start.',
    finds: [broken('groups-resume', 'billing')],
    async prepare({ kafka }) {
      await kafka.write('orders', 0, { records: 1_000 });
      await kafka.waitUntilCaughtUp('billing', 'orders');
    },
    async make({ users, kafka }) {
      await users.stop('billing');
      await kafka.waitForMembers('billing', 0);
      await kafka.resetOffsets('billing', 'orders', 'earliest');
      await sleep(3_000);
      users.start('billing');
      await kafka.waitUntilCaughtUp('billing', 'orders');
    },
  },
  {
    id: 'H5',
    name: 'a new DENY ACL matches the application',
    verdict: 'no-go',
    why: 'The application cannot write orders any more.',
    fails: ['inventory'],
    blames: ['DENY', 'orders'],
    incomparable: onlyTheApplication,
    make: ({ kafka }) => kafka.createAcls([denyOrders]),
    repair: ({ kafka }) => kafka.deleteAcls([denyOrders]),
  },
  {
    id: 'H6',
    name: 'broker 2 restarts with a wrong advertised listener',
    verdict: 'no-go',
    why: 'Its replicas are in sync, but no client reaches the partitions that it leads.',
    fails: ['healthy-after'],
    blames: ['broker-2'],
    options: giveUpSoon,
    incomparable: 'The outage never ends.',
    async make(cluster) {
      cluster.nodes.configure(2, {
        'advertised.listeners': `INTERNAL://broker2:19092,EXTERNAL://${wrongAddressOfBroker2}`,
      });
      await restartCarefully(cluster, [2]);
    },
  },
  {
    id: 'H7',
    staysLive: 'The watch reads a lowered retention, and the starts of the logs.',
    name: 'the retention of orders is lowered on purpose, and two groups are behind',
    verdict: 'no-go',
    why: 'The team wanted the new settings, but not that monthly-report and backfill lose unread records.',
    finds: [broken('unread-records', 'monthly-report')],
    options: ['--allow', 'retention.ms', '--allow', 'segment.ms'],
    async make({ kafka }) {
      await kafka.configure({ topic: 'orders' }, { 'retention.ms': '3000', 'segment.ms': '1000' });
      await kafka.waitUntilOvertaken('monthly-report', 'orders');
    },
  },
  {
    id: 'H8',
    name: 'min.insync.replicas of orders is raised to 3 on purpose, and a broker restarts',
    verdict: 'no-go',
    why: 'orders refuses writes for as long as any broker restarts.',
    fails: ['topics-replicated'],
    blames: ['orders'],
    options: ['--allow', 'min.insync.replicas', ...allowLongOutages],
    async make(cluster) {
      await cluster.kafka.configure({ topic: 'orders' }, { 'min.insync.replicas': '3' });
      await restartCarefully(cluster, [2]);
    },
  },
  {
    id: 'H9',
    name: 'the application gets a quota of 100 bytes a second instead of 100 MB',
    verdict: 'no-go',
    why: 'The writes of the application almost stop.',
    fails: ['inventory'],
    blames: ['producer_byte_rate'],
    incomparable: onlyTheApplication,
    async make({ kafka }) {
      await kafka.setWriteQuota('shop', 100);
      await sleep(2_000);
    },
    repair: ({ kafka }) => kafka.setWriteQuota('shop', null),
  },
  {
    id: 'H10',
    name: 'broker 2 freezes during a live migration of its virtual machine',
    verdict: 'no-go',
    why: 'Writes stop for a session timeout, which is more than the limit of 2 s.',
    fails: [topicLimit],
    options: strictLimit,
    probedOutageMs: 2_000,
    async make({ nodes, kafka }) {
      await nodes.pause(2);
      await sleep(7_000);
      await nodes.resume(2);
      await kafka.waitUntilInSync();
    },
  },
  {
    id: 'H11',
    name: 'a clean-up of SCRAM users deletes the user of the application',
    verdict: 'no-go',
    why: 'The application fails as soon as it has to connect again.',
    fails: ['inventory'],
    blames: ['shop'],
    incomparable: onlyTheApplication,
    make: ({ kafka }) => kafka.deleteUser(logins.shop),
  },
  {
    id: 'H12',
    staysLive: 'The watch polls the ACLs.',
    name: 'a sync of ACLs removes the permission to write, and adds it again 12 s later',
    verdict: 'no-go',
    why: 'The application cannot write for more than 10 s, although the ACLs are the same at the end.',
    finds: [broken('permissions-kept', 'shop')],
    incomparable: onlyTheApplication,
    async make({ kafka }) {
      await kafka.deleteAcls([mayWrite]);
      await sleep(12_000);
      await kafka.createAcls([mayWrite]);
    },
  },
  {
    id: 'H13',
    name: 'a script stops broker 2, and ends without starting it',
    verdict: 'no-go',
    why: 'Clients notice nothing yet, but the next failure stops orders.',
    fails: ['healthy-after'],
    blames: ['broker-2'],
    options: giveUpSoon,
    make: ({ nodes }) => nodes.stop(2),
  },
  {
    id: 'H14',
    name: 'a reassignment file lists only the leader of one partition of orders',
    verdict: 'no-go',
    why: 'This partition is left with one replica.',
    fails: ['inventory'],
    blames: ['orders'],
    make: ({ kafka }) => kafka.move('orders', [...topics.orders.replicas.slice(0, 2), [3]]),
  },
  {
    id: 'H15',
    name: 'two of the three controllers are stopped, and do not come back',
    verdict: 'no-go',
    why: 'Clients notice nothing yet, but no leader can be elected any more.',
    fails: ['healthy-after'],
    blames: ['controller'],
    options: giveUpSoon,
    make: ({ nodes }) => Promise.all([nodes.kill(11), nodes.kill(12)]),
  },
  {
    id: 'H16',
    name: 'a broker is added, becomes the leader of orders, and crashes',
    verdict: 'no-go',
    why: 'orders stops for a session timeout, which is more than the limit of 2 s. The broker did not exist when the watch began.',
    fails: [topicLimit],
    blames: ['orders'],
    options: strictLimit,
    async make(cluster) {
      await addBroker(cluster);
      await cluster.kafka.move('orders', [[4, 2, 3], ...topics.orders.replicas.slice(1)]);
      await cluster.kafka.electPreferredLeaders();
      await sleep(3_000);
      await cluster.nodes.kill(4);
      await cluster.kafka.waitUntilFenced(4);
      await addBroker(cluster);
    },
  },
  {
    id: 'H17',
    staysLive: 'The watch polls the members and offsets of groups.',
    name: 'a consumer is stopped, its offsets are reset to the latest, and it is started again',
    verdict: 'no-go',
    why: 'billing never processes the orders that arrived meanwhile, although it has no lag at the end.',
    finds: [broken('groups-resume', 'billing')],
    async make({ users, kafka }) {
      await users.stop('billing');
      await kafka.waitForMembers('billing', 0);
      await sleep(2_000);
      await kafka.resetOffsets('billing', 'orders', 'latest');
      await sleep(2_000);
      users.start('billing');
      await kafka.waitForMembers('billing', 1);
    },
  },
];
