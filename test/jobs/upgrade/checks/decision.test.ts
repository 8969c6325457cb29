import { describe, expect, it } from 'vitest';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import { getValue } from '../../../../src/judge/numbers/measures.ts';
import { evaluateRehearsal, outlineDecision, writeHeadline } from './evaluate-rehearsal.ts';
import {
  actionsOf,
  availability,
  brokers,
  controllers,
  finalized,
  fullUpgrade,
  literalTimeline,
  literalUpgrade,
  request,
  window,
  withTrouble,
} from './literal-upgrade.ts';

type Given = Parameters<typeof evaluateRehearsal>;

const headlineOf = (...given: Given) => writeHeadline(evaluateRehearsal(...given));

const verdict = (name: string, count: number): Run['verdicts'][number] => ({
  name,
  outcome: 'failed',
  count,
  witnesses: [],
});

describe('go', () => {
  it('if all steps were completed', () => {
    expect(outlineDecision(request, literalUpgrade())).toBe('go');
  });

  it('with a tolerated outage of writes, which it reports (wording)', () => {
    const produce = availability([window(41_000, 10_000, 9_600)], []);
    expect(headlineOf(request, literalUpgrade({ produce }))).toBe(
      'Go, Kafka 3.9.2 to 4.3.1 in KRaft: no acknowledged record was lost; writes were unavailable for 9.6 to 10.0 s',
    );
  });

  it('with an outage of reads below the limit of the user, but not above it', () => {
    const run = literalUpgrade({ consume: availability([window(41_000, 25_000)], []) });
    expect(outlineDecision({ ...request, maxReadOutageMs: 30_000 }, run)).toBe('go');
    expect(outlineDecision({ ...request, maxReadOutageMs: 20_000 }, run)).toBe(
      'no-go | limit:consume.longestMs | 1 reason | broker-1',
    );
  });

  it('however long a consumer group waited, unless the user has set a limit', () => {
    const run = literalUpgrade({ groups: { kafkajs: availability([window(41_000, 66_000, 65_600)], []) } });
    expect(outlineDecision(request, run)).toBe('go');
    expect(outlineDecision({ ...request, maxGroupWaitMs: 30_000 }, run)).toBe(
      'no-go | limit:groups.kafkajs.longestMs | 1 reason | broker-1',
    );
  });

  it('with combined nodes, which restart once', () => {
    const names = ['node-1', 'node-2', 'node-3'];
    const { cluster } = literalUpgrade();
    const nodes = names.map((name, i) => ({ name, id: i + 1, roles: ['broker', 'controller'] }));
    const actions = finalized(actionsOf([names, '4.3.1']));
    const run = literalUpgrade({ mode: 'kraft-combined', cluster: { ...cluster, nodes }, actions });
    const { verdict, report } = evaluateRehearsal({ ...request, mode: 'kraft-combined' }, run);
    expect(verdict).toBe('go');
    expect(report!.rollbacks.map(({ after }) => after)).toEqual(['brokers', 'finalize']);
  });

  it('a patch release can always be rolled back, because it has no new features', () => {
    const actions = finalized(actionsOf([[...controllers, ...brokers], '3.9.3'])).map((action) =>
      action.what === 'finalize' ? { ...action, raised: undefined } : action,
    );
    const { report } = evaluateRehearsal({ ...request, to: '3.9.3' }, literalUpgrade({ actions }));
    expect(report!.rollbacks.map(({ after }) => after)).toEqual(['controllers', 'brokers']);
    expect(report!.steps.every(({ canRollBack }) => canRollBack)).toBe(true);
  });
});

describe('a long outage of reads', () => {
  const consume = availability([window(41_000, 66_000, 65_600)], []);

  it('is also a reason for another no-go', () => {
    const actions = fullUpgrade.slice(0, -1);
    expect(outlineDecision(request, literalUpgrade({ consume, actions }))).toBe(
      'no-go | features, limit:consume.longestMs | 2 reasons | broker-1',
    );
  });

  it('fails its check, by default above the limit of writes', () => {
    const findCheck = (run: Run, limits = {}) =>
      evaluateRehearsal({ ...request, ...limits }, run).report!.checklist.find(
        ({ id }) => id === 'limit:consume.longestMs' || id === 'limits',
      );
    expect(findCheck(literalUpgrade())).toMatchObject({ passed: true });
    expect(findCheck(literalUpgrade({ consume }))).toMatchObject({
      passed: false,
    });
    expect(findCheck(literalUpgrade({ consume }), { maxReadOutageMs: 70_000 })).toMatchObject({
      passed: true,
    });
    expect(findCheck(literalUpgrade({ consume: null }))!.finding).not.toContain('reads');
  });
});

describe('a topic that nobody can write to while one broker restarts is a no-go within any limit', () => {
  const literal = literalUpgrade();

  it('if the brokers give new topics such a minimum', () => {
    const run = literalUpgrade({
      workload: { ...literal.workload, replicationFactor: 3, minIsr: 3 },
      produce: availability([window(41_000, 6_000)], []),
    });
    expect(outlineDecision({ ...request, maxOutageMs: 60_000 }, run)).toBe(
      'no-go | topics-writable | 1 reason',
    );
  });

  it('if the user has such topics, which it names (wording)', () => {
    const topic = (
      topic: string,
      replicationFactor: number,
      minIsr: number,
      offlineMs: number,
      refusedMs: number,
    ) => ({
      ...{ topic, replicationFactor, minIsr, offlineMs, refusedMs },
    });
    const none = { partitions: 0, forMs: 0 };
    const otherTopics = {
      ...{ partitions: 9, offline: none, underMinIsr: none, underReplicated: none, groups: [] },
      affected: [
        topic('payments', 3, 3, 0, 9_000),
        topic('legacy', 1, 1, 7_000, 0),
        // Another broker was late for a moment.
        topic('orders', 3, 2, 0, 500),
      ],
    };
    const run = literalUpgrade({ otherTopics });
    expect(headlineOf(request, run)).toBe(
      'No-go, Kafka 3.9.2 to 4.3.1 in KRaft: writes to payments require 3 of 3 replicas, so every broker restart blocks them (measured: up to 9.0 s); topic legacy has only 1 replica, so it is offline whenever its broker restarts (measured: up to 7.0 s)',
    );
    expect(getValue(run, 'topics.fragile')).toBe(2);
  });
});

describe('no-go', () => {
  it('if acknowledged records were lost (wording)', () => {
    const safety = { ...literalUpgrade().safety, lost: 3 };
    const verdicts = [verdict('no-lost-writes', 3), verdict('no-reordering', 1)];
    expect(headlineOf(request, literalUpgrade({ safety, verdicts, outcome: 'failed' }))).toBe(
      'No-go, Kafka 3.9.2 to 4.3.1 in KRaft: the test topic lost 3 acknowledged records; 1 record was out of order',
    );
  });

  it('if the consumer group did not receive records, which are not lost', () => {
    const { report, advice } = evaluateRehearsal(
      request,
      literalUpgrade({ verdicts: [verdict('no-undelivered', 9)] }),
    );
    expect(report!.checklist.filter(({ passed }) => passed === false).map(({ id }) => id)).toEqual([
      'test-deliveries',
    ]);
    expect(advice).toEqual([expect.stringContaining('add your own library with --client')]);
  });

  it('if writes may have been unavailable for too long (wording)', () => {
    const produce = availability([], [window(55_000, 10_001, 9_600)]);
    expect(headlineOf(request, literalUpgrade({ produce }))).toBe(
      'No-go, Kafka 3.9.2 to 4.3.1 in KRaft: writes were unavailable for 9.6 to 10.0 s while broker-2 restarted with Kafka 4.3.1 (limit 10.0 s)',
    );
  });

  it('if writes are unavailable at the end, even for a short time', () => {
    const open = { ...window(88_000, 2_000), toMs: null, ongoing: true };
    const produce = availability([window(45_000, 3_000)], [open]);
    expect(outlineDecision(request, literalUpgrade({ produce }))).toBe('no-go | serving | 1 reason');
  });

  it('if a node was skipped, which it names', () => {
    const actions = finalized(actionsOf([controllers, '4.3.1'], [['broker-1', 'broker-3'], '4.3.1']));
    expect(outlineDecision(request, literalUpgrade({ actions }))).toBe(
      'no-go | versions | 1 reason | broker-2',
    );
  });

  it('if the features were not upgraded', () => {
    expect(outlineDecision(request, literalUpgrade({ actions: fullUpgrade.slice(0, -1) }))).toBe(
      'no-go | features | 1 reason',
    );
  });

  it('if the features were upgraded before all nodes', () => {
    const actions = fullUpgrade.with(-1, { ...fullUpgrade.at(-1)!, atMs: 60_000 });
    expect(
      outlineDecision(request, literalUpgrade({ actions: actions.toSorted((a, b) => a.atMs - b.atMs) })),
    ).toBe('no-go | steps | 1 reason | broker-2, broker-3');
  });

  it('if brokers were upgraded before the controllers', () => {
    const actions = finalized(
      actionsOf([
        ['controller-1', 'controller-2', 'broker-1', 'controller-3', 'broker-2', 'broker-3'],
        '4.3.1',
      ]),
    );
    expect(outlineDecision(request, literalUpgrade({ actions }))).toBe(
      'no-go | steps | 1 reason | broker-1, controller-3',
    );
  });

  it('if a step failed, which it names (wording)', () => {
    const actions = actionsOf([controllers, '4.3.1'], [['broker-1'], '4.3.1']);
    const harness = withTrouble(
      'replicas still out of sync 120 s after broker-3 restarted: kafka-chaos-0',
      60_000,
      { task: 'roll', node: 'broker-3' },
    );
    expect(headlineOf(request, literalUpgrade({ actions, harness, outcome: 'inconclusive' }))).toBe(
      'No-go, Kafka 3.9.2 to 4.3.1 in KRaft: the restart of broker-3 with Kafka 4.3.1 failed: replicas still out of sync 120 s after broker-3 restarted: kafka-chaos-0; broker-2 ended on Kafka 3.9.2 instead of 4.3.1; the features were not upgraded',
    );
  });

  it('if a step failed, with all candidates if the trouble has no node', () => {
    const actions = actionsOf([controllers, '4.3.1'], [['broker-1'], '4.3.1']);
    expect(
      outlineDecision(
        request,
        literalUpgrade({ actions, harness: withTrouble('broker-3 is no leader', 60_000, { task: 'roll' }) }),
      ),
    ).toBe('no-go | steps, versions, features | 2 reasons | broker-2, broker-3');
  });

  it('if the feature upgrade failed, which it reports once', () => {
    const harness = withTrouble('INVALID_UPDATE_VERSION', 60_000, { task: 'finalize' });
    expect(outlineDecision(request, literalUpgrade({ actions: fullUpgrade.slice(0, -1), harness }))).toBe(
      'no-go | steps, features | 1 reason',
    );
  });

  it('if a node crashed, or the cluster is not healthy at the end', () => {
    const harness = withTrouble('after 120 s broker-1 do not serve', 60_000, { task: 'recovery' });
    const exits = [{ atMs: 45_000, node: 'broker-1', exitCode: 1 }];
    const processes = { ...literalUpgrade().processes, exits };
    expect(outlineDecision(request, literalUpgrade({ healed: null, harness, processes }))).toBe(
      'no-go | no-crash, healthy-after | 2 reasons | broker-1',
    );
  });

  it('if a step did not wait for replicas to get in sync', () => {
    const { leadership } = literalTimeline();
    const timeline = literalTimeline({
      leadership: [
        ...leadership,
        { atMs: 42_000, partition: 0, leader: 2, leaderEpoch: 1, isr: [2, 3] },
        { atMs: 50_501, partition: 0, leader: 2, leaderEpoch: 1, isr: [2, 3, 1] },
      ],
    });
    expect(outlineDecision(request, literalUpgrade(), timeline)).toBe(
      'no-go | replicas-in-sync | 1 reason | broker-1',
    );
  });

  it('if another expectation of the experiment failed', () => {
    const expectations = [
      { name: 'lag drained', bound: '<= 5 s', measured: null, outcome: 'failed' as const },
    ];
    expect(outlineDecision(request, literalUpgrade({ expectations, outcome: 'failed' }))).toBe(
      'no-go | lag drained | 1 reason',
    );
  });
});

describe('inconclusive', () => {
  const harness = { ...literalUpgrade().harness, noiseBeforeFault: [window(6_000, 1_200)] };

  it('if kafka-chaos failed before the first step, and then nothing about the upgrade has a tick', () => {
    const harness = withTrouble('TOPIC_ALREADY_EXISTS', 10_000, { task: 'seed' });
    const { verdict, reasons, advice, report } = evaluateRehearsal(
      request,
      literalUpgrade({ actions: [], harness }),
    );
    expect([verdict, ...reasons, ...advice]).toEqual([
      'inconclusive',
      expect.stringContaining('TOPIC_ALREADY_EXISTS'),
    ]);
    expect(report!.checklist.filter(({ passed }) => passed !== null).map(({ id }) => id)).toEqual([
      'healthy-before',
      'healthy-after',
    ]);
  });

  it('if the engine died, however broken the cluster looked', () => {
    const run = literalUpgrade({
      actions: fullUpgrade.slice(0, 4),
      harness: withTrouble('the engine is gone', 60_000, { task: 'environment' }),
      healed: null,
      produce: availability([{ ...window(45_000, 15_000), toMs: null, ongoing: true }], []),
    });
    expect(outlineDecision(request, run)).toBe('inconclusive | 1 reason');
  });

  it('if there was no run', () => {
    expect(outlineDecision(request, undefined, undefined, 'the image could not be built')).toBe(
      'inconclusive',
    );
  });

  it('if the test machine was too busy before the first step', () => {
    const produce = availability([window(6_000, 1_200)], []);
    expect(outlineDecision(request, literalUpgrade({ harness, produce, outcome: 'inconclusive' }))).toBe(
      'inconclusive | 1 reason',
    );
  });

  it('even if writes were unavailable for too long later, because the machine may be the cause', () => {
    const produce = availability([window(6_000, 1_200), window(45_000, 12_000)], []);
    const { verdict, reasons } = evaluateRehearsal(
      request,
      literalUpgrade({ harness, produce, outcome: 'failed' }),
    );
    expect([verdict, reasons.length]).toEqual(['inconclusive', 2]);
  });

  it('but not if records were lost, which no busy machine explains', () => {
    const verdicts = [verdict('no-lost-writes', 1)];
    expect(evaluateRehearsal(request, literalUpgrade({ harness, verdicts })).verdict).toBe('no-go');
  });

  it('if an expectation is inconclusive', () => {
    const expectations = [
      { name: 'lag drained', bound: '<= 5 s', measured: null, outcome: 'inconclusive' as const },
    ];
    expect(outlineDecision(request, literalUpgrade({ expectations, outcome: 'inconclusive' }))).toBe(
      'inconclusive | 1 reason',
    );
  });

  it('if it is unknown whether records were lost', () => {
    const safety = { ...literalUpgrade().safety, lost: null };
    expect(outlineDecision(request, literalUpgrade({ safety, outcome: 'inconclusive' }))).toBe(
      'inconclusive | 1 reason',
    );
  });
});

describe('a rollback', () => {
  const fromBrokers = { ...request, rollbackAfter: 'brokers' as const };
  const reversed = [...brokers, ...controllers];
  const thereAndBack: Parameters<typeof actionsOf> = [
    [controllers, '4.3.1'],
    [brokers, '4.3.1'],
    [reversed, '3.9.2'],
  ];
  const actions = finalized(actionsOf(...thereAndBack, [controllers, '4.3.1'], [brokers, '4.3.1']));

  it('has a cost if it was rehearsed', () => {
    // The rollback takes from 70 s to 130 s.
    const produce = availability([window(45_000, 900), window(75_000, 700), window(115_000, 400)], []);
    const { verdict, report } = evaluateRehearsal(fromBrokers, literalUpgrade({ actions, produce }));
    expect(verdict).toBe('go');
    expect(report!.rollbacks).toEqual([
      { of: 'upgrade', after: 'controllers', cost: null },
      {
        of: 'upgrade',
        after: 'brokers',
        cost: {
          nodes: 6,
          restarts: 6,
          tookMs: 60_000,
          admin: null,
          writes: {
            longest: window(75_000, 700),
            totalMs: { atLeast: 1_100, atMost: 1_100 },
            spans: [
              { fromMs: 75_000, toMs: 75_700 },
              { fromMs: 115_000, toMs: 115_400 },
            ],
          },
        },
      },
      { of: 'upgrade', after: 'finalize', cost: null },
    ]);
  });

  it('is possible until the feature upgrade', () => {
    const { report } = evaluateRehearsal(request, literalUpgrade());
    expect(report!.steps.map(({ canRollBack }) => canRollBack)).toEqual([
      ...[true, true, true, true, true, true],
      false,
    ]);
  });

  it('can be the end of the rehearsal, without a feature upgrade', () => {
    expect(outlineDecision(fromBrokers, literalUpgrade({ actions: actionsOf(...thereAndBack) }))).toBe('go');
  });

  it('is incomplete if a node was skipped', () => {
    const without = actions.filter(({ node, kafka }) => node !== 'broker-2' || kafka !== '3.9.2');
    const rehearsal = evaluateRehearsal(fromBrokers, literalUpgrade({ actions: without }));
    expect(rehearsal.verdict).toBe('no-go');
    expect(rehearsal.reasons).toEqual([expect.stringContaining('broker-2')]);
    expect(rehearsal.report!.rollbacks[1]).toEqual({ of: 'upgrade', after: 'brokers', cost: null });
  });

  it('of the controllers does not touch the brokers', () => {
    const justControllers = finalized(
      actionsOf([controllers, '4.3.1'], [controllers, '3.9.2'], [[...controllers, ...brokers], '4.3.1']),
    );
    const given = { ...request, rollbackAfter: 'controllers' as const };
    const { verdict, report } = evaluateRehearsal(given, literalUpgrade({ actions: justControllers }));
    expect([verdict, report!.rollbacks[0]!.cost?.nodes]).toEqual(['go', 3]);
  });
});
