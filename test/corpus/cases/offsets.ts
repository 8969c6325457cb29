/** Services that are wrong or unusual in how they commit, where they resume, or how they use their group. */
import { type Case, type Cases, findInput } from '../case.ts';

type Part = Omit<Case, 'truth'>;

const deployed = { experiment: 'service-is-deployed', keys: { patience: '20s' } };
const python: Part = { library: 'librdkafka', program: 'librdkafka-traits', ...deployed };
const kafkajs: Part = { library: 'kafkajs', program: 'kafkajs-traits', ...deployed };
const withTopics = { ...deployed.keys, topics: findInput('topics.yaml') };

export const offsets: Cases = {
  'never-commits': {
    truth: 'It never commits, so each start repeats the whole topic.',
    ...python,
    args: ['never-commits'],
    broken: ['restart-resumes'],
    unchecked: ['commits-follow-work'],
    causes: ['never-commits'],
  },
  'assigns-from-start': {
    truth: 'It commits, but assigns its partitions at offset 0, so each start repeats the whole topic.',
    ...python,
    args: ['assigns-from-start'],
    broken: ['restart-resumes'],
    unchecked: ['group-settles'],
    causes: ['rewind'],
  },
  'seeks-beside-broadcast': {
    truth: 'It seeks to offset 0 at each start. A second consumer, in a new group each time, is harmless.',
    ...python,
    args: ['seeks-to-start', 'broadcasts'],
    unchecked: ['commits-follow-work'],
    broken: ['restart-resumes'],
    causes: ['rewind'],
  },
  'kafkajs-seeks': {
    truth: 'It seeks to offset 0 at each start, and kafkajs commits that offset.',
    ...kafkajs,
    args: ['seeks-to-start'],
    broken: ['restart-resumes'],
    causes: ['rewind'],
  },
  'one-client-id-seeks': {
    truth: 'Of two consumers with the same client id, the one for the input seeks to offset 0 at each start.',
    ...kafkajs,
    args: ['reads-refunds', 'seeks-to-start'],
    keys: withTopics,
    broken: ['restart-resumes'],
    causes: ['rewind'],
  },
  'changes-group': {
    truth: 'It has another group id at each start, so each start repeats the whole topic.',
    ...python,
    args: ['changes-group'],
    broken: ['restart-resumes'],
    causes: ['changing-group'],
  },
  'commits-too-low': {
    truth: 'It commits the offset of its last record, so a restart repeats one record of each partition.',
    ...python,
    args: ['commits-too-low'],
    keys: { ...deployed.keys, expect: 'exactly-once' },
    broken: ['no-duplicates'],
    causes: ['commit-too-low'],
  },
  'commits-too-low-at-least-once': {
    truth: 'Its commits are one too low, which is harmless because duplicates are allowed.',
    ...python,
    args: ['commits-too-low'],
    hasWarning: true,
    otherCauses: ['commit-too-low'],
  },
  'pauses-retries': {
    truth: 'After a restart, it keeps one partition of its retry topic paused. Nothing is lost.',
    ...python,
    args: ['retries-later', 'pauses-retries'],
    keys: { ...withTopics, 'any-order': true },
    broken: ['no-stuck-partition'],
    causes: ['stopped-fetching'],
  },
  'leaves-at-rebalance': {
    truth: 'Each of three instances leaves the group when it loses a partition, so the rebalances never end.',
    ...python,
    args: ['leaves-at-rebalance'],
    consumer: { 'heartbeat.interval.ms': '200' },
    // During the initial delay or between heartbeats, all three could return together, and end the cycle by
    // chance.
    keys: { ...deployed.keys, instances: 3, set: ['broker:group.initial.rebalance.delay.ms=0'] },
    race: 'The cycle ends if all instances return within the same rebalance.',
    broken: ['group-settles'],
    causes: ['leaves-at-rebalance'],
    otherCauses: ['no-commit-on-rebalance'],
  },

  broadcasts: {
    truth: 'It is correct. Its second consumer has a new group at each start, and never commits.',
    ...python,
    args: ['broadcasts'],
    unchecked: ['commits-follow-work'],
  },
  'one-client-id': {
    truth: 'It is correct. Two consumers with the same client id read two topics in two groups.',
    ...kafkajs,
    args: ['reads-refunds'],
    keys: withTopics,
  },
  'commits-once-a-minute': {
    truth: 'It is correct. It commits once a minute, so a crash repeats up to a minute of work.',
    library: 'librdkafka',
    consumer: { 'auto.commit.interval.ms': '60000', 'session.timeout.ms': '10000' },
    experiment: 'service-crashes',
    unchecked: ['commits-follow-work'],
  },
  'stores-offsets': {
    truth: 'It is correct. It never commits, and resumes at the offsets in its own database.',
    ...python,
    args: ['stores-offsets'],
    experiment: 'service-crashes',
    unchecked: ['commits-follow-work'],
  },
  'restores-cache': {
    truth: 'It is correct. At each start, it reads a second topic from the beginning to fill a cache.',
    ...python,
    args: ['restores-cache'],
    keys: withTopics,
  },
  'retries-later': {
    truth: 'It is correct. Every tenth order passes through a retry topic, which the same consumer reads.',
    ...python,
    args: ['retries-later'],
    keys: { ...withTopics, 'any-order': true },
  },
  transactions: {
    truth: 'It is correct. It commits its offsets in the transaction of its output.',
    library: 'aiokafka',
    program: 'aiokafka-transactions',
    experiment: 'service-dies-before-commit',
    keys: { patience: '20s', expect: 'exactly-once' },
  },
};
