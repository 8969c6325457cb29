import '../../../with-extensions.ts';
import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../../src/base/errors.ts';
import {
  seedTopics,
  type UpgradeOptions,
  upgradeExperiment,
} from '../../../../src/jobs/upgrade/rehearsal/upgrade-experiment.ts';

const request: UpgradeOptions = { from: '3.9.2', to: '4.3.1', mode: 'kraft', maxOutageMs: 5_000 };
const steps = (changes: Partial<UpgradeOptions> = {}) =>
  upgradeExperiment({ ...request, ...changes }).method.map((step) =>
    step.do === 'roll' ? `${step.role} ${step.kafka}` : step.do,
  );

describe('a rolling upgrade', () => {
  test('upgrades controllers, then brokers, then the features', () => {
    expect(steps()).toEqual(['controller 4.3.1', 'broker 4.3.1', 'finalize', 'wait']);
  });

  test('upgrades combined nodes once', () => {
    expect(steps({ mode: 'kraft-combined' })).toEqual(['broker 4.3.1', 'finalize', 'wait']);
  });

  test('rolls back in reverse order, then upgrades completely', () => {
    expect(steps({ rollbackAfter: 'controllers' }).slice(0, 4)).toEqual([
      'controller 4.3.1',
      'controller 3.9.2',
      'controller 4.3.1',
      'broker 4.3.1',
    ]);
    expect(steps({ rollbackAfter: 'brokers' })).toEqual([
      'controller 4.3.1',
      'broker 4.3.1',
      'broker 3.9.2',
      'controller 3.9.2',
      'controller 4.3.1',
      'broker 4.3.1',
      'finalize',
      'wait',
    ]);
  });

  test('executes `meanwhile` only during the final upgrade', () => {
    const wait = { do: 'wait', durationMs: 1_000 } as const;
    const { method } = upgradeExperiment({
      ...request,
      rollbackAfter: 'brokers',
      meanwhile: { brokers: [wait], features: [wait] },
    });
    const beside = method.flatMap((step) =>
      'meanwhile' in step && step.meanwhile !== undefined ? [[method.indexOf(step), step.do]] : [],
    );
    expect(beside).toEqual([
      [5, 'roll'],
      [6, 'finalize'],
    ]);
    expect(() =>
      upgradeExperiment({ ...request, mode: 'kraft-combined', meanwhile: { controllers: [wait] } }),
    ).toThrow(/every node is both a controller and a broker; use "brokers"/);
  });

  test("creates the user's topics before it, and compares them", () => {
    const topics = [{ name: 'orders', partitions: 1, replicationFactor: 1, config: { 'vendor.a': '1' } }];
    const compared = ['compare-inventory', 'finalize', 'compare-inventory', 'wait'];
    expect(steps({ topics })).toEqual(['seed', 'controller 4.3.1', 'broker 4.3.1', ...compared]);
    const usable = topics.map((topic) => ({ ...topic, config: {} }));
    const experiment = seedTopics(upgradeExperiment({ ...request, topics }), usable);
    expect(experiment.method[0]).toEqual({ do: 'seed', topics: usable });
  });

  test('measures a topic with the defaults of the brokers, unless the user has topics', () => {
    expect(upgradeExperiment(request).topic).toEqual({ partitions: 3 });
    const topics = [{ name: 'orders', partitions: 1, replicationFactor: 1, config: {} }];
    expect(upgradeExperiment({ ...request, topics }).topic).toMatchObject({ replicationFactor: 3 });
  });

  test('limits the outage', () => {
    const { expectations } = upgradeExperiment({ ...request, maxOutageMs: 700 });
    expect(expectations.find(({ measure }) => measure === 'produce.longestMs')?.atMost).toBe(700);
  });

  test.each<[string, Partial<UpgradeOptions>, RegExp]>([
    ['the same version', { to: '3.9.2' }, /the two versions are the same/],
    ['an older version', { from: '4.3.1', to: '3.9.2' }, /4\.3\.1 is newer than --to 3\.9\.2/],
    ['a downgrade from 3.10 to 3.9', { from: '3.10.0', to: '3.9.2' }, /3\.10\.0 is newer/],
    ['a version before 3.3', { from: '3.2.3' }, /3\.2\.3 is too old/],
    ['Kafka 4 with ZooKeeper', { mode: 'zk' }, /has no ZooKeeper mode/],
    [
      'a rollback after controllers in kraft-combined',
      { mode: 'kraft-combined', rollbackAfter: 'controllers' },
      /use "brokers"/,
    ],
    ['an invalid version', { from: '3.9' }, /"3\.9" is not a valid Kafka version/],
  ])('refuses %s', (_, changes, sentence) => {
    expect(() => steps(changes)).toThrow(UsageError);
    expect(() => steps(changes)).toThrow(sentence);
  });
});
