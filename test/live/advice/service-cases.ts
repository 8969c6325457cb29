/** Services with a problem for which kafka-chaos names a setting. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChaosCluster } from '../../../src/entry/library/cluster.ts';
import type { Guarantee } from '../../../src/features/service/events.ts';
import type { ServiceTest } from '../../../src/features/service/library.ts';
import type { Role, Values } from './read-advice.ts';

type Fault = (service: ServiceTest, cluster: ChaosCluster) => Promise<unknown>;

export interface Attempt extends Partial<Record<Role, Values>> {
  /** The built-in Loop.java or the fixture Service.java, with its first argument. */
  program: [name: 'Loop' | 'Service', style: string];
  guarantee: Guarantee;
  /** Each is healed before the next one. */
  faults: Fault[];
}

interface Case {
  name: string;
  flawed: Attempt;
  says: RegExp;
  /** Who gets the settings that the advice has for them. */
  roles: Role[];
  /** What the advice leaves to the reader, such as a change of the code. */
  rewrite?: Partial<Attempt>;
  isStall?: boolean;
}

const hang = { do: 'lose-request', connection: 'hangs', client: 'service' } as const;

const crash: Fault = (service) => service.inject('kill-service');

const crashBeforeCommit: Fault = async (service, cluster) => {
  await cluster.inject('request', 'cluster', { ...hang, api: ['OffsetCommit', 'EndTxn'] });
  await service.inject('kill-service');
};

const crashBeforeOutput: Fault = async (service, cluster) => {
  await cluster.inject('request', 'cluster', { ...hang, api: 'Produce' });
  // Longer than the interval of automatic commits.
  await sleep(6_000);
  await service.inject('kill-service');
};

const slowWrites: Fault = async (_, cluster) => {
  const delay = { do: 'delay-answer', delayMs: 1_000, client: 'service' } as const;
  await cluster.inject('request', 'cluster', { ...delay, api: 'Produce' });
  await sleep(15_000);
};

export const cases: Case[] = [
  {
    name: 'H2: a stall behind an open transaction',
    flawed: {
      program: ['Loop', 'transactions'],
      guarantee: 'exactly-once',
      // The defaults of 45 and 60 s would only make the test longer.
      consumer: { 'session.timeout.ms': '30000' },
      producer: { 'transaction.timeout.ms': '35000' },
      faults: [crashBeforeCommit],
    },
    says: /the transaction timeout is long.*the session timeout is long/s,
    roles: ['broker', 'producer', 'consumer'],
    isStall: true,
  },
  {
    name: 'H4: automatic commits become exactly-once in one round',
    flawed: {
      program: ['Service', 'never'],
      guarantee: 'exactly-once',
      consumer: { 'enable.auto.commit': 'true' },
      faults: [crashBeforeOutput],
    },
    says: /committed before the output.*\nWhat to do: Exactly-once needs transactions.*such as auto commit/,
    roles: ['consumer'],
    rewrite: {
      program: ['Service', 'transaction'],
      consumer: { 'enable.auto.commit': 'false' },
      // A service that has only corrected its commits fails at the second crash.
      faults: [crashBeforeOutput, crashBeforeCommit],
    },
  },
  {
    name: 'duplicates after a crash',
    flawed: { program: ['Service', 'batch'], guarantee: 'exactly-once', faults: [crashBeforeCommit] },
    says: /between its output and its commit.*\nWhat to do: Exactly-once needs transactions/,
    roles: ['consumer'],
    rewrite: { program: ['Service', 'transaction'] },
  },
  {
    name: 'aborted inputs in the output',
    flawed: { program: ['Service', 'batch'], guarantee: 'exactly-once', faults: [] },
    says: /of an aborted transaction appeared/,
    roles: ['consumer'],
  },
  {
    name: 'a slow handler with a longer poll interval',
    flawed: {
      program: ['Service', 'each'],
      guarantee: 'at-least-once',
      consumer: { 'max.poll.interval.ms': '7000' },
      faults: [slowWrites],
    },
    says: /slower than max\.poll\.interval\.ms.*\nWhat to do: .*fewer records at a time, or allow more time/,
    roles: [],
    rewrite: { consumer: { 'max.poll.interval.ms': '60000' } },
  },
  {
    name: 'a consumer that stays in its group on shutdown',
    flawed: {
      program: ['Service', 'transaction'],
      guarantee: 'at-least-once',
      consumer: { 'session.timeout.ms': '25000' },
      faults: [(service) => service.inject('stop-service')],
    },
    says: /its own group\.instance\.id, and restart it/,
    roles: [],
    rewrite: { consumer: { 'session.timeout.ms': '25000', 'group.instance.id': 'first' } },
    isStall: true,
  },
  {
    name: 'H3: a long session with the new group protocol',
    flawed: {
      program: ['Loop', 'plain'],
      guarantee: 'at-least-once',
      consumer: { 'group.protocol': 'consumer' },
      faults: [crash],
    },
    says: /the session timeout is long/,
    roles: ['broker', 'producer', 'consumer'],
    isStall: true,
  },
];
