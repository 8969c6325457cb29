/** The advice respects the minimums of a provider, and for whom an outage is accepted. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { adviseRun } from '../../../src/judge/diagnosis/advise-run.ts';
import type { Objectives } from '../../../src/judge/formats/objectives.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { advise, isMet } from '../../../src/judge/timeouts/advise.ts';
import { brokerHang } from '../../../src/judge/timeouts/failures.ts';
import type { Team } from '../../../src/judge/timeouts/team.ts';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { mergeSettings } from '../../../src/model/cluster/settings.ts';
import { execute } from '../../entry/commands/execute.ts';
import { readFolder } from '../../findings/stored-runs.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { diagnoseRuns } from '../diagnosis/diagnose-runs.ts';
import { soundTopicOptions } from './known-setup.ts';

const team: Team = {
  mode: 'kraft',
  pauseMs: 2_000,
  clients: ['java'],
  settings: {},
  transactions: 'none',
  hasSafeMinIsr: true,
};
const hang = readFolder('essentials').find(({ experiment }) => experiment === 'broker-hangs')!.run!;
const withObjectives = (changed: Partial<Objectives>): Run => ({
  ...hang,
  objectives: { ...hang.objectives!, ...changed },
});

describe('providers', () => {
  const eventHubs = {
    'request.timeout.ms': 60_000,
    'session.timeout.ms': 30_000,
    'heartbeat.interval.ms': 3_000,
  };
  const written = fc.dictionary(
    fc.constantFrom('request.timeout.ms', 'socket.timeout.ms', 'session.timeout.ms', 'delivery.timeout.ms'),
    fc.integer({ min: 1_000, max: 90_000 }).map(String),
  );
  const teams = fc.record({
    clients: fc.subarray(['java', 'librdkafka', 'kafkajs'], { minLength: 1, maxLength: 1 }),
    settings: fc.record({ producer: written, consumer: written }),
    transactions: fc.constantFrom(undefined, 'none', 'own'),
    isManaged: fc.boolean(),
    hasClientFile: fc.boolean(),
  });

  test.each<[string, Record<string, number>]>([
    ['Azure Event Hubs', eventHubs],
    ['Amazon MSK', { 'request.timeout.ms': 10_000 }],
  ])('no advised value is below a minimum of %s', async (provider, minimums) => {
    let tooLowElsewhere = 0;
    await fc.assert(
      fc.property(teams, fc.integer({ min: 5_000, max: 90_000 }), (traits, limitMs) => {
        const listChanges = (more: Partial<Team>) =>
          advise({ ...team, ...traits, ...more }, limitMs)[0]!.changes;
        const listTooLow = (more: Partial<Team>) =>
          listChanges(more).filter(({ library, key, value }) => library && value < (minimums[key] ?? 0));
        expect(listTooLow({ provider })).toEqual([]);
        tooLowElsewhere += listTooLow({}).length;
        const settings = listChanges({ provider })
          .map(({ role, name, value }) => ({ [role]: { [name]: `${value}` } }))
          .reduce<Team['settings']>(mergeSettings, traits.settings);
        expect(listChanges({ provider, settings })).toEqual([]);
      }),
    );
    expect(tooLowElsewhere).toBeGreaterThan(0);
  });

  test.each([
    ['bootstrap.servers=shop.servicebus.windows.net:9093', 'Azure Event Hubs'],
    ['spring.kafka.bootstrap-servers=shop.servicebus.chinacloudapi.cn:9093', 'Azure Event Hubs'],
    [`bootstrap.servers=\${BROKERS}\nsasl.username=$ConnectionString`, 'Azure Event Hubs'],
    ['bootstrap.servers=b-1.shop.c2.kafka.eu-west-1.amazonaws.com:9094', 'Amazon MSK'],
    ['bootstrap.servers=kafka:9092\n# sasl.username=$ConnectionString', undefined],
  ])('%j belongs to %s', (clients, provider) => {
    enterProject({ clients });
    expect(readSetup({ clientConfig: 'clients' }, () => {}).provider).toBe(provider);
  });

  test('recommend says that the minimums prevent the objective, and raises a value below them', async () => {
    enterProject({ clients: 'bootstrap.servers=shop.servicebus.windows.net:9093\nrequest.timeout.ms=15000' });
    const { status, stdout } = await execute([
      'recommend',
      '--max-outage',
      '25s',
      '--client-config',
      'clients',
    ]);
    expect(status).toBe(1);
    expect(stdout).toMatch(/request\.timeout\.ms .* 60000.* Azure Event Hubs/);
    expect(stdout).toMatch(/^ {2}request\.timeout\.ms=60000$/m);
  });

  test('broker settings for a provider are not suggested, and are marked as not checked', async () => {
    enterProject({ clients: 'bootstrap.servers=b-1.shop.c2.kafka.eu-west-1.amazonaws.com:9094' });
    const ask = async (...more: string[]): Promise<string> =>
      (await execute(['recommend', '--max-outage', '30s', '--client-config', 'clients', ...more])).stdout;
    expect(await ask()).not.toMatch(/--advice-for\s+all|Not checked: whether Amazon MSK allows/);
    expect(await ask('--advice-for', 'all', '--longest-pause', '2s', ...soundTopicOptions)).toMatch(
      /^Change .*\nNot checked: whether Amazon MSK allows/m,
    );
  });

  test('the changes of a night, which its patch gets, respect them too', () => {
    const listShortened = (provider?: string): string[] =>
      diagnoseRuns(
        withObjectives({
          traits: { pauseMs: 2_000, hasService: true, serviceClient: 'librdkafka', provider },
        }),
      ).changes.flatMap(({ name, value, before }) => (Number(value) < Number(before) ? name : []));
    expect(listShortened()).toContain('socket.timeout.ms');
    expect(listShortened('Azure Event Hubs')).not.toContain('socket.timeout.ms');
  });
});

test('a heartbeat of a third of the session timeout is shortened with it', () => {
  const consumer = { 'session.timeout.ms': '30000', 'heartbeat.interval.ms': '10000' };
  const advice = advise({ ...team, settings: { consumer } }, 30_000)[0]!;
  expect(isMet(advice)).toBe(true);
  expect(advice.values.groupSession).toBeGreaterThanOrEqual(3 * advice.values.groupHeartbeat);
});

describe('acceptances', () => {
  test.each([
    ['service', ['request.timeout.ms', 'replica.lag.time.max.ms', 'session.timeout.ms'], []],
    ['clients, service', ['replica.lag.time.max.ms'], ['request.timeout.ms', 'session.timeout.ms']],
    ['kafka, clients', [], ['replica.lag.time.max.ms', 'session.timeout.ms']],
    ['kafka, clients, service', [], ['request.timeout.ms', 'replica.lag.time.max.ms', 'session.timeout.ms']],
  ])('an acceptance for %s leaves the limits of the others', async (parties, changed, kept) => {
    enterProject({
      'kafka-chaos.yaml': `max-outage: 20s\naccept: { all: { max-outage: 3m, of: [${parties}], why: batch } }`,
    });
    const { status, stdout } = await execute([
      'recommend',
      '--expect',
      'at-least-once',
      ...soundTopicOptions,
    ]);
    const names: string[] = stdout.match(/(?<=^ {2})[a-z.]+(?==\d+$)/gm) ?? [];
    expect(status).toBe(0);
    expect([...changed, ...kept].filter((name) => names.includes(name))).toEqual(changed);
  });

  test.each([
    [['broker-hangs'], 20_000],
    [['broker-hangs', 'broker-is-cut-off'], 70_000],
  ])('with an acceptance for %j, a silent broker may cost %d ms', (experiments, limitMs) => {
    const accepted = experiments.map((experiment) => ({ experiment, maxOutageMs: 70_000 }));
    const { outages } = advise({ ...team, accepted }, 20_000)[0]!;
    expect(outages.find(({ failure }) => failure === brokerHang)!.limitMs).toBe(limitMs);
  });

  test('a run of an earlier version gets the same limits', () => {
    const run = withObjectives({
      traits: { pauseMs: 2_000, acceptedMs: { all: 90_000 } },
      accepted: [{ maxOutageMs: 90_000, of: ['service'], limits: {}, topics: [], why: 'batch' }],
    });
    for (const { failure, limitMs } of adviseRun(run)!.advice[0]!.outages)
      expect(limitMs, failure.title).toBe(failure.isOfService ? 90_000 : 15_000);
  });
});
