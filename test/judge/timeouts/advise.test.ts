import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainSyntax } from '../../../src/jobs/recommend/pages/lines.ts';
import { formatAdvice } from '../../../src/jobs/recommend/pages/text.ts';
import { readTeam } from '../../../src/jobs/recommend/read-team.ts';
import { type Advice, advise, isMissed, listAdvisedSettings } from '../../../src/judge/timeouts/advise.ts';
import type { Change } from '../../../src/judge/timeouts/change.ts';
import { selectChanges, selectServiceChanges } from '../../../src/judge/timeouts/select-changes.ts';
import { mayHaveTransactions } from '../../../src/judge/timeouts/situation.ts';
import { readValues } from '../../../src/judge/timeouts/timeouts.ts';
import { formatValue } from '../../../src/model/cluster/libraries/index.ts';
import { soundTopics } from './known-setup.ts';

const timeouts = [
  'broker:replica.lag.time.max.ms',
  'broker:zookeeper.session.timeout.ms',
  'broker:broker.heartbeat.interval.ms',
  'broker:request.timeout.ms',
  'controller:broker.session.timeout.ms',
  'producer:request.timeout.ms',
  'producer:socket.timeout.ms',
  'producer:delivery.timeout.ms',
  'producer:transaction.timeout.ms',
  'producer:linger.ms',
  'consumer:request.timeout.ms',
  'consumer:session.timeout.ms',
  'consumer:heartbeat.interval.ms',
  'consumer:fetch.max.wait.ms',
  'consumer:max.poll.interval.ms',
];
const choices = [
  'producer:acks=1',
  'producer:enable.idempotence=false',
  'producer:retries=0',
  'producer:retries=3',
  'producer:transaction.timeout.ms=900000',
  'consumer:group.instance.id=a',
  'consumer:session.timeout.ms=300000',
  'consumer:max.poll.interval.ms=3600000',
];
const teams = fc.record({
  client: fc.constantFrom('java', 'librdkafka', 'kafkajs', 'java,librdkafka'),
  serviceClient: fc.constantFrom(undefined, 'java', 'librdkafka'),
  adviceFor: fc.constantFrom('all', 'clients'),
  expect: fc.constantFrom(undefined, 'exactly-once', 'at-least-once'),
  zones: fc.constantFrom(undefined, '3'),
  mode: fc.constantFrom('zk', 'kraft', 'kraft-combined'),
  pauseMs: fc.integer({ min: 100, max: 8_000 }),
  hasSoundTopics: fc.constantFrom(true, true, false),
  maxOutageMs: fc.integer({ min: 8_000, max: 90_000 }),
  set: fc.array(
    fc.oneof(
      fc.constantFrom(...choices),
      fc
        .tuple(fc.constantFrom(...timeouts), fc.integer({ min: 100, max: 70_000 }))
        .map((pair) => pair.join('=')),
    ),
  ),
});
type Team = typeof teams extends fc.Arbitrary<infer T> ? T : never;

const resolve = ({ mode, pauseMs, hasSoundTopics, ...flags }: Team): ReturnType<typeof readTeam>['team'] =>
  readTeam(
    {
      ...flags,
      set: [...flags.set, ...(hasSoundTopics ? soundTopics : [])],
      dir: [],
      mode: [mode],
      longestPause: pauseMs,
    } as Parameters<typeof readTeam>[0],
    {
      say: () => {},
    },
  ).team;
/** With one seed, all tests draw the same teams. */
const advised = new Map<string, Advice[]>();
const adviseTeam = (team: Team): Advice[] =>
  advised.getOrInsertComputed(JSON.stringify(team), () => advise(resolve(team), team.maxOutageMs));
const listChanges = (team: Team): Change[] => adviseTeam(team).flatMap(({ changes }) => changes);
const follow = (team: Team, changes = listChanges(team)): Team => ({
  ...team,
  set: [
    ...team.set,
    ...changes.map(
      ({ role, library, key, name, value }) => `${role}:${name}=${formatValue(library, key, value)}`,
    ),
  ],
});
const print = (team: Team): string =>
  formatAdvice(adviseTeam(team), { maxOutageMs: team.maxOutageMs, syntax: plainSyntax, lacksReplicas: false })
    .join(' ')
    .replaceAll(/\s+/g, ' ');
const forAllTeams = (check: (team: Team) => void) => fc.assert(fc.property(teams, check));

test('advice that is applied gives the promised outages, and asking again changes nothing', () =>
  forAllTeams((team) => {
    const again = adviseTeam(follow(team));
    expect(again.flatMap(({ changes }) => changes)).toEqual([]);
    for (const [i, { outages }] of adviseTeam(team).entries())
      for (const { failure, advisedMs } of outages)
        expect(again[i]!.outages.find((each) => each.failure === failure)!.currentMs).toBe(advisedMs);
  }));

test('the changes for one failure are enough for it, and push no other failure over its limit', () =>
  forAllTeams((team) => {
    const advice = adviseTeam(team)[0]!;
    const chosen = advice.outages[team.pauseMs % advice.outages.length]!;
    const after = adviseTeam(follow(team, selectChanges(advice, [chosen])))[0]!;
    for (const outage of advice.outages) {
      const { failure, advisedMs, limitMs, currentMs } = outage;
      expect(
        after.outages.find((each) => each.failure === failure)!.currentMs,
        failure.title,
      ).toBeLessThanOrEqual(
        Math.max(advisedMs, limitMs, outage === chosen || currentMs <= limitMs ? 0 : Infinity),
      );
    }
  }));

test('a transaction or a write that outlasts the failure of a broker still does so with any part of the advice', () =>
  forAllTeams((team) => {
    const before = adviseTeam(team)[0]!;
    const chosen = before.outages[team.pauseMs % before.outages.length]!;
    // librdkafka refuses a delivery timeout above the transaction timeout, so the advice has to shorten it.
    fc.pre(
      !before.changes.some(
        ({ key, isForTransactions, current }) =>
          key === 'delivery.timeout.ms' &&
          isForTransactions &&
          current > readValues(before.situation).transaction,
      ),
    );
    const listOutlasted = ({ situation, outages }: Advice): string[] =>
      listAdvisedSettings(situation)
        .filter(({ key }) => key === 'transaction.timeout.ms' || key === 'delivery.timeout.ms')
        .flatMap(({ key, current }) =>
          outages
            .filter(({ failure, currentMs }) => !failure.isOfConsumer && currentMs <= current)
            .map(({ failure }) => `${key}: ${failure.title}`),
        );
    for (const changes of [
      before.changes,
      selectChanges(before, [chosen]),
      selectServiceChanges(before, [chosen]),
    ])
      expect(listOutlasted(adviseTeam(follow(team, changes))[0]!)).toEqual(
        expect.arrayContaining(listOutlasted(before)),
      );
  }));

test('deliberate values are kept, and a shorter transaction timeout is announced before the first setting', () =>
  forAllTeams((team) => {
    const [introduction] = print(team).split(' Was ');
    for (const { role, key, value, current } of listChanges(team)) {
      const isLower = value < current;
      if (isLower && key === 'transaction.timeout.ms') expect(introduction).toContain('loses data');
      if (isLower) expect([900_000, 3_600_000]).not.toContain(current);
      if (team.adviceFor === 'clients') expect(role).toMatch(/producer|consumer/);
    }
  }));

test('no estimate gets longer without a word', () =>
  forAllTeams((team) => {
    const [before, text] = [adviseTeam(team), print(team)];
    for (const [i, { outages }] of adviseTeam(follow(team)).entries())
      for (const { failure, currentMs } of outages)
        if (before[i]!.outages.some((each) => each.failure === failure && each.currentMs < currentMs))
          expect(text).toContain(`gets longer if ${failure.title}:`);
  }));

test('the objective that a refusal offers is accepted', () =>
  forAllTeams((team) => {
    const refused = adviseTeam({ ...team, maxOutageMs: 1_000 }).flatMap(({ outages }) => outages);
    const maxOutageMs = Math.max(...refused.map(({ advisedMs }) => advisedMs));
    expect(refused.every(isMissed)).toBe(true);
    expect(adviseTeam({ ...team, maxOutageMs }).flatMap(({ outages }) => outages.filter(isMissed))).toEqual(
      [],
    );
  }));

test('Kafka and the libraries accept the advice, and the sessions outlast a pause', async () => {
  await fc.assert(
    fc.property(teams, (team) => {
      fc.pre(team.client !== 'kafkajs' && team.adviceFor === 'all');
      const { broker, controller, zookeeper, producer, consumer } = resolve(follow(team)).settings;
      const read = (settings: typeof broker, name: string, usual: number) =>
        Number(settings?.[name] ?? usual);
      const session = read(consumer, 'session.timeout.ms', 45_000);
      expect(session).toBeGreaterThan(team.pauseMs + read(consumer, 'heartbeat.interval.ms', 3_000));
      expect(session).toBeGreaterThanOrEqual(read(broker, 'group.min.session.timeout.ms', 6_000));
      expect(read(broker, 'replica.lag.time.max.ms', 30_000)).toBeGreaterThan(team.pauseMs + 500);
      if (team.mode === 'zk') {
        const ofBroker = read(broker, 'zookeeper.session.timeout.ms', 18_000);
        const granted = Math.min(ofBroker, read(zookeeper, 'maxSessionTimeout', 40_000));
        expect((granted * 2) / 3).toBeGreaterThan(team.pauseMs);
        // ZooKeeper may go on shortening the team's own value.
        if (!team.set.includes(`broker:zookeeper.session.timeout.ms=${ofBroker}`))
          expect(granted).toBe(ofBroker);
      } else {
        expect(
          read({ ...broker, ...(team.mode === 'kraft' && controller) }, 'broker.session.timeout.ms', 9_000),
        ).toBeGreaterThan(team.pauseMs + read(broker, 'broker.heartbeat.interval.ms', 2_000));
      }
      if (team.client === 'java') {
        expect(read(producer, 'delivery.timeout.ms', 120_000)).toBeGreaterThanOrEqual(
          read(producer, 'linger.ms', 5) + read(producer, 'request.timeout.ms', 30_000),
        );
        return;
      }
      if (!mayHaveTransactions(adviseTeam(team)[0]!.situation)) return;
      const transaction = read(producer, 'transaction.timeout.ms', 60_000);
      expect(read(producer, 'socket.timeout.ms', 0) + 100).toBeLessThanOrEqual(transaction);
      expect(read(producer, 'message.timeout.ms', 0)).toBeLessThanOrEqual(transaction);
      expect(read(consumer, 'max.poll.interval.ms', 300_000)).toBeGreaterThanOrEqual(session);
    }),
  );
});
