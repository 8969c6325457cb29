import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import type { ExperimentInput } from '../../../src/runner/experiment/experiment.ts';
import { loadAllExperiments, loadExperiment } from '../../../src/runner/experiment/load.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { plan, readShard, selectShard } from '../../../src/runner/suite/plan.ts';
import '../../with-extensions.ts';

const experiment = (name: string, changes: Partial<ExperimentInput> = {}) =>
  checkExperiment(
    {
      name,
      shows: 'What happens.',
      method: [{ do: 'wait', durationMs: 1 }],
      expectations: [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }],
      ...changes,
    },
    `${name}.ts`,
  );
const asked = wantCluster(['zk', 'kraft'], {}, {});
const inShort = (planned: ReturnType<typeof plan>) =>
  planned.map((each) => `${each.index} ${each.experiment.name} ${each.mode} ${each.n}`);

describe('a plan', () => {
  test('has the modes of each repetition one after the other', () => {
    expect(inShort(plan([experiment('a'), experiment('b')], asked, { repeat: 2 }))).toEqual([
      '0 a zk 1',
      '1 a kraft 1',
      '2 a zk 2',
      '3 a kraft 2',
      '4 b zk 1',
      '5 b kraft 1',
      '6 b zk 2',
      '7 b kraft 2',
    ]);
  });

  test('has the settings in every run', () => {
    const set = ['broker:a=1'];
    expect(plan([experiment('a')], asked, { set }).map((each) => each.set)).toEqual([set, set]);
    expect(plan([experiment('a')], asked, { set: [] })[0]).not.toHaveProperty('set');
  });

  test.each([
    ['broker:default.replication.factor=4', 'but the cluster has 3; use --brokers 4'],
    ['broker:log.retention.hours=1', 'has no effect here'],
  ])('uses %s for the topic under test, or refuses it', (setting, refusal) => {
    expect(() => plan([experiment('a')], asked, { set: [setting] })).toThrow(refusal);
  });

  test('runs an experiment only in its own modes', () => {
    const planned = plan([experiment('a', { modes: ['kraft'] }), experiment('b')], asked);
    expect(inShort(planned)).toEqual(['0 a kraft 1', '1 b zk 1', '2 b kraft 1']);
  });

  test('skips experiments of a suite that have none of the modes, but refuses named ones', () => {
    const alone = experiment('a', { modes: ['kraft-combined'] });
    expect(plan([alone], asked, { skipUnfit: true })).toEqual([]);
    expect(() => plan([alone], asked)).toThrow(UsageError);
    expect(() => plan([alone], asked)).toThrow(/a runs only in kraft-combined, not in zk, kraft/);
  });

  test('can run such experiments in their own modes', () => {
    const alone = experiment('a', { modes: ['kraft-combined', 'zk-to-kraft'] });
    const own = { useOwnModes: true };
    expect(inShort(plan([alone, experiment('b')], asked, { ...own, repeat: 2 }))).toEqual([
      '0 a kraft-combined 1',
      '1 a zk-to-kraft 1',
      '2 a kraft-combined 2',
      '3 a zk-to-kraft 2',
      '4 b zk 1',
      '5 b kraft 1',
      '6 b zk 2',
      '7 b kraft 2',
    ]);
    expect(inShort(plan([alone], asked, { ...own, skipUnfit: true }))).toHaveLength(2);
  });

  test('has no mode that the version of Kafka does not have', () => {
    const old = experiment('a', { modes: ['zk'] });
    const newest = wantCluster(['kraft'], { kafka: '4.3.1' }, {});
    const own = { useOwnModes: true };
    expect(() => plan([old], newest, own)).toThrow('a runs only in zk, which Kafka 4.3.1 does not support');
    expect(inShort(plan([old, experiment('b')], newest, { ...own, skipUnfit: true }))).toEqual([
      '0 b kraft 1',
    ]);
  });

  test.each([
    ['kraft', '3.6.2', 0],
    ['kraft', '3.7.0', 1],
    ['zk', '3.6.2', 1],
  ] as const)('has a failed log directory only if Kafka survives it: %s %s', async (mode, kafka, runs) => {
    const experiments = [await loadExperiment('log-directory-fails'), experiment('b')];
    expect(plan(experiments, wantCluster([mode], { kafka }, {}), { skipUnfit: true })).toHaveLength(runs + 1);
  });

  test('gives each run the sizes and settings of its experiment, and on top of them those of the request', () => {
    const mine = experiment('a', {
      sizes: { brokers: 4, controllers: 1 },
      settings: { broker: { a: '1', b: '1', c: '1' } },
    });
    const cluster = wantCluster(['kraft'], { brokers: 5 }, { broker: { b: '2', c: '2' } });
    expect(plan([mine], cluster, { set: ['broker:c=3'] })).toMatchObject([
      { sizes: { brokers: 5, controllers: 1 }, settings: { broker: { a: '1', b: '2', c: '3' } } },
    ]);
  });

  test.each([
    [
      'SSL',
      'lost-answer',
      'requests are encrypted with TLS, so the proxy that injects request faults cannot read them',
    ],
    [
      'SASL_SSL:PLAIN',
      'coordinator-loading',
      'requests are encrypted with TLS, so the proxy that injects request faults cannot read them',
    ],
  ])(
    'with %s, refuses %s before a cluster boots, or leaves it out of a suite',
    async (security, name, reason) => {
      const experiments = [await loadExperiment(name), experiment('b')];
      const secured = wantCluster(['kraft'], { security }, {});
      expect(() => plan(experiments, secured)).toThrow(`${name} cannot run on this cluster: ${reason}`);
      const said: string[] = [];
      const planned = plan(experiments, secured, { skipUnfit: true, say: (line) => said.push(line) });
      expect(inShort(planned)).toEqual(['0 b kraft 1']);
      expect(said).toEqual([`skipping ${name}, because ${reason}`]);
    },
  );

  test.each([
    [
      ['broker:zookeeper.session.timeout.ms=60000'],
      /^[^\n]* is 40000; .* zookeeper:maxSessionTimeout=60000$/,
    ],
    [['broker:zookeeper.session.timeout.ms=60000', 'zookeeper:tickTime=3000'], /^$/],
    [['consumer:session.timeout.ms=3000'], /^brokers refuse .* broker:group.min.session.timeout.ms=3000$/],
    [['consumer:session.timeout.ms=3000', 'broker:group.min.session.timeout.ms=1000'], /^$/],
  ])('with %j, says once whether the cluster grants the session', (set, expected) => {
    const said: string[] = [];
    plan([experiment('a')], wantCluster(['zk'], {}, {}), { set, repeat: 2, say: (line) => said.push(line) });
    expect(said.join('\n')).toMatch(expected);
  });

  test('leaves out none of the experiments of the project for their own security', async () => {
    const all = (await loadAllExperiments()).filter(
      ({ name, suites }) => !suites.includes('kubernetes') && !/^(store|dependency)-/.test(name),
    );
    // Some need ZooKeeper, and others need Kafka 4.
    const planned = ['3.9.2', '4.4.0'].flatMap((kafkaVersion) =>
      plan(all, { ...asked, kafkaVersion }, { useOwnModes: true, skipUnfit: true }),
    );
    expect(new Set(planned.map(({ experiment }) => experiment.name)).size).toBe(all.length);
  });

  test('refuses an experiment on pods before it boots a cluster', async () => {
    const onPods = (await loadAllExperiments()).filter(({ name }) => name === 'pod-deleted');
    expect(() => plan(onPods, asked)).toThrow('it needs Kafka on Kubernetes');
  });

  test('uses only the requested modes if the experiment has one of them', () => {
    const both = experiment('a', { modes: ['kraft', 'kraft-combined'] });
    expect(inShort(plan([both], asked, { useOwnModes: true }))).toEqual(['0 a kraft 1']);
  });

  test('uses the sizes of the experiment unless others are requested', () => {
    const wide = experiment('a', { topic: { replicationFactor: 4 }, sizes: { brokers: 5 } });
    expect(plan([wide], asked)).toHaveLength(2);
    expect(() => plan([wide], { ...asked, sizes: { brokers: 3 } })).toThrow(/a in zk: it needs 4 brokers/);
  });
});

describe('shards', () => {
  const planned = plan([experiment('a'), experiment('b'), experiment('c')], asked);

  test.each([1, 2, 3, 4, 6, 7])('%i shards contain every run once', (of) => {
    const shards = Array.from({ length: of }, (_, i) => selectShard(planned, { index: i + 1, of }));
    expect(shards.flat().sort((a, b) => a.index - b.index)).toEqual(planned);
    const sizes = shards.map(({ length }) => length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
  });

  test('are counted from 1', () => {
    expect(readShard('2/3')).toEqual({ index: 2, of: 3 });
    for (const wrong of ['0/2', '3/2', '1', 'a/b', '1/0', '-1/2', '1.5/2', '']) {
      expect(() => readShard(wrong), wrong).toThrow(/--shard .* is not valid/);
    }
  });
});
