/** The advice suits the group protocol, the version and the limits of the cluster. */
import { describe, expect, test } from 'vitest';
import { advise, mergeLibraries } from '../../../src/judge/timeouts/advise.ts';
import type { Team } from '../../../src/judge/timeouts/team.ts';
import type { ServiceClient } from '../../../src/model/cluster/libraries/service-client.ts';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';

const team: Team = {
  mode: 'kraft',
  pauseMs: 2_000,
  clients: [],
  settings: {},
  hasService: true,
  hasSafeMinIsr: true,
};

function listValues(changed: Partial<Team>, maxOutageMs = 20_000): Record<string, number> {
  const changes = advise({ ...team, ...changed }, maxOutageMs).flatMap((each) => each.changes);
  return Object.fromEntries(
    mergeLibraries(changes).map(({ role, name, value }) => [`${role}:${name}`, value]),
  );
}

const see = (client: Partial<ServiceClient>): Partial<Team> => ({
  serviceClients: [{ clientId: 'billing', software: 'apache-kafka-java', ...client }],
});

describe.each(['consumer', 'streams'] as const)('group.protocol=%s', (groupProtocol) => {
  const settings = { consumer: { 'group.protocol': groupProtocol } };
  const requests = see({ groupProtocol, fetchWaitMs: 500, acks: -1 });

  test.each<[string, Partial<Team>]>([
    ['the settings', { settings, serviceClient: 'java' }],
    ['the requests', requests],
    ['the requests, beside a test client', { ...requests, clients: ['java'], hasClientFile: true }],
    ['the requests of a run with other timeouts', see({ groupProtocol })],
  ])('in %s gets the timeouts of the brokers with their minimums', (_, source) => {
    const values = listValues(source, 15_000);
    for (const key of ['session.timeout.ms', 'heartbeat.interval.ms']) {
      expect(values[`broker:group.${groupProtocol}.${key}`]).toBeLessThan(15_000);
      expect(values[`broker:group.${groupProtocol}.min.${key}`]).toBe(
        values[`broker:group.${groupProtocol}.${key}`],
      );
      expect(values).not.toHaveProperty([`consumer:${key}`]);
    }
    expect(values).toHaveProperty(['producer:request.timeout.ms']);
  });

  test('does not apply to a library that has only the classic protocol', () => {
    const names = Object.keys(listValues({ settings, serviceClient: 'kafkajs' }));
    expect(names).toContain('consumer:sessionTimeout');
    expect(names.join()).not.toContain(`group.${groupProtocol}`);
  });

  test.each([
    [['--kafka', '3.6.2'], 'Kafka 3.6.2'],
    [['--mode', 'zk'], 'ZooKeeper mode'],
  ])('gets no advice with %j', async (options, cluster) => {
    const set = ['--set', `consumer:group.protocol=${groupProtocol}`];
    const { stdout, stderr } = await execute(['recommend', '--max-outage', '20s', ...options, ...set]);
    expect(stdout).toBe('');
    expect(stderr).toContain(`${cluster} does not support group.protocol=${groupProtocol}`);
  });
});

test.each([
  ['consumer', true],
  ['streams', false],
])('the command that tests the advice for a %s group crashes a consumer: %s', async (protocol, isTested) => {
  const set = ['--set', `consumer:group.protocol=${protocol}`];
  const { stdout } = await execute(['recommend', '--max-outage', '20s', '--expect', 'at-least-once', ...set]);
  expect(readProofCommand(stdout).includes('client-crashes')).toBe(isTested);
});

test('kafkajs with its own client id gets a shorter fetch, and the brokers keep their session', () => {
  const client = { clientId: 'billing', sessionMs: 30_000, fetchWaitMs: 5_000, acks: -1, isIdempotent: true };
  const values = listValues({ mode: 'kraft-combined', serviceClients: [client] }, 30_000);
  expect(values['consumer:the maximum wait of a fetch']).toBeLessThan(5_000);
  expect(values).not.toHaveProperty(['broker:broker.session.timeout.ms']);
});

test.each([
  [undefined, true],
  ['3.9.2', true],
  ['4.4.0', false],
])('with Kafka %s, brokers get the session of the controllers: %s', (kafkaVersion, isAdvised) => {
  const values = listValues({ kafkaVersion, serviceClient: 'java' }, 15_000);
  expect(values).toHaveProperty(['controller:broker.session.timeout.ms']);
  expect('broker:broker.session.timeout.ms' in values).toBe(isAdvised);
});

test('a transaction stays within a limit that the team cannot change', () => {
  const settings = {
    broker: { 'transaction.max.timeout.ms': '20000' },
    producer: { 'transaction.timeout.ms': '10000' },
  };
  const managed = { settings, serviceClient: 'java', transactions: 'own', isManaged: true } as const;
  expect(listValues(managed, 120_000)['producer:transaction.timeout.ms']).toBe(20_000);
});

test('the maximum of the brokers allows the sessions of all libraries', () => {
  const settings = { broker: { 'group.max.session.timeout.ms': '45000' } };
  const all = advise(
    { ...team, settings, pauseMs: 60_000, clients: ['java'], serviceClient: 'sarama' },
    30_000,
  );
  const sessions = all.map(({ values }) => values.groupSession);
  expect(new Set(sessions).size).toBe(2);
  for (const { changes } of all)
    expect(changes).toContainEqual(
      expect.objectContaining({ key: 'group.max.session.timeout.ms', value: Math.max(...sessions) }),
    );
});
