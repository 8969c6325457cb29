import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readSituation } from '../../../../src/entry/commands/timeout-situation.ts';
import { advise } from '../../../../src/judge/analysis/timeouts/advise.ts';

const written = [
  'broker:replica.lag.time.max.ms',
  'broker:zookeeper.session.timeout.ms',
  'broker:broker.heartbeat.interval.ms',
  'producer:request.timeout.ms',
  'producer:socket.timeout.ms',
  'producer:delivery.timeout.ms',
  'producer:transaction.timeout.ms',
  'producer:linger.ms',
  'consumer:session.timeout.ms',
  'consumer:heartbeat.interval.ms',
  'consumer:fetch.max.wait.ms',
  'consumer:max.poll.interval.ms',
];
const teams = fc.record({
  client: fc.constantFrom('java', 'librdkafka', 'kafkajs'),
  mode: fc.constantFrom('zk', 'kraft', 'kraft-combined'),
  pauseMs: fc.integer({ min: 100, max: 8_000 }),
  maxOutageMs: fc.integer({ min: 8_000, max: 90_000 }),
  set: fc.array(
    fc
      .tuple(fc.constantFrom(...written), fc.integer({ min: 100, max: 70_000 }))
      .map((pair) => pair.join('=')),
  ),
});
type Team = typeof teams extends fc.Arbitrary<infer T> ? T : never;

const situationOf = ({ client, mode, set, pauseMs }: Team) =>
  readSituation({ dir: [], client, mode: [mode], set }, pauseMs, () => {}).situation;
const adviseTeam = (team: Team) => advise(situationOf(team), team.maxOutageMs);
const follow = (team: Team): Team => ({
  ...team,
  set: [...team.set, ...adviseTeam(team).changes.map(({ role, name, value }) => `${role}:${name}=${value}`)],
});

test('a team that has followed the advice meets the objective, and needs no further change', () => {
  fc.assert(
    fc.property(teams, (team) => {
      fc.pre(adviseTeam(team).isMet);
      const { changes, outages } = adviseTeam(follow(team));
      // librdkafka has two values of this setting: for producers with and without transactions.
      expect(changes.filter(({ name }) => name !== 'message.timeout.ms')).toEqual([]);
      for (const { currentMs } of outages) expect(currentMs).toBeLessThanOrEqual(team.maxOutageMs);
    }),
  );
});

test('the objective that a refusal offers is accepted', () => {
  fc.assert(
    fc.property(teams, (team) => {
      const refusal = adviseTeam({ ...team, maxOutageMs: 1_000 });
      const maxOutageMs = Math.max(...refusal.outages.map(({ advisedMs }) => advisedMs));
      expect([refusal.isMet, adviseTeam({ ...team, maxOutageMs }).isMet]).toEqual([false, true]);
    }),
  );
});

test('Kafka and the libraries accept the advice, and the sessions outlast a pause', () => {
  fc.assert(
    fc.property(teams, (team) => {
      fc.pre(team.client !== 'kafkajs' && adviseTeam(team).isMet);
      const { broker, controller, zookeeper, producer, consumer } = situationOf(follow(team)).settings;
      const read = (settings: typeof broker, name: string, usual: number) =>
        Number(settings?.[name] ?? usual);
      const session = read(consumer, 'session.timeout.ms', 45_000);
      expect(session).toBeGreaterThan(team.pauseMs + read(consumer, 'heartbeat.interval.ms', 3_000));
      expect(session).toBeGreaterThanOrEqual(read(broker, 'group.min.session.timeout.ms', 6_000));
      expect(read(broker, 'replica.lag.time.max.ms', 30_000)).toBeGreaterThan(team.pauseMs + 500);
      if (team.mode === 'zk') {
        const ofBroker = read(broker, 'zookeeper.session.timeout.ms', 18_000);
        expect((ofBroker * 2) / 3).toBeGreaterThan(team.pauseMs);
        expect(ofBroker).toBeLessThanOrEqual(read(zookeeper, 'maxSessionTimeout', 40_000));
      } else {
        expect(read({ ...broker, ...controller }, 'broker.session.timeout.ms', 9_000)).toBeGreaterThan(
          team.pauseMs + read(broker, 'broker.heartbeat.interval.ms', 2_000),
        );
      }
      if (team.client === 'java') {
        expect(read(producer, 'delivery.timeout.ms', 120_000)).toBeGreaterThanOrEqual(
          read(producer, 'linger.ms', 5) + read(producer, 'request.timeout.ms', 30_000),
        );
        return;
      }
      const transaction = read(producer, 'transaction.timeout.ms', 60_000);
      expect(read(producer, 'socket.timeout.ms', 0) + 100).toBeLessThanOrEqual(transaction);
      expect(read(producer, 'message.timeout.ms', 0)).toBeLessThanOrEqual(transaction);
      expect(read(consumer, 'max.poll.interval.ms', 300_000)).toBeGreaterThanOrEqual(session);
    }),
  );
});
