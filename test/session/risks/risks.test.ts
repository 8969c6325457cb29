/** From a team's files to the risks that the commands print. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { getUse } from '../../../src/entry/extensions.ts';
import { compareFolders } from '../../../src/judge/analysis/compare/compare.ts';
import { getNightOutcome, needsRepetition } from '../../../src/judge/analysis/gate/gate.ts';
import { decideRun } from '../../../src/judge/verdicts/decide-run.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { addObjectives } from '../../../src/judge/verdicts/objectives/expectations.ts';
import { junitXml } from '../../../src/reports/suite/ci.ts';
import { summaryMd } from '../../../src/reports/suite/summary-md.ts';
import { plan } from '../../../src/runner/suite/plan.ts';
import { loadExperiments } from '../../../src/session/options/arguments.ts';
import { assignRisks } from '../../../src/session/risks/assign-risks.ts';
import { resolveSetup } from '../../../src/session/team-setup.ts';
import { chooseTestCluster } from '../../../src/session/test-cluster.ts';
import { execute } from '../../entry/commands/execute.ts';
import { literalResult, literalResults, literalRun } from '../../judge/literal-results.ts';
import { enterProject } from '../project/in-project.ts';
import { placeAtRandom, printBrokers, printPools, printTopics } from './files.ts';

/** @param files by the key of the project file that names them */
function enter(files: Record<string, string>, keys = {}): void {
  const paths = Object.fromEntries(Object.keys(files).map((key) => [key, key]));
  enterProject({
    ...files,
    'kafka-chaos.yaml': stringify({ kafka: '3.9.2', 'max-outage': '30s', ...paths, ...keys }),
  });
}

async function print(line: string) {
  const { status, stdout, stderr } = await execute(line.split(' '));
  return {
    status,
    text: `${stdout} ${stderr}`.replaceAll(/\s+/g, ' '),
    risks: stdout.match(/(?<=^ {2})[✗!~] [a-z-]+(?=[:\s])/gm) ?? [],
  };
}

async function assess(files: Record<string, string>, keys = {}) {
  enter(files, keys);
  const printed = await print('run broker-crashes --dry-run');
  expect(printed.status, printed.text).toBe(0);
  return printed;
}

const orders = (replicas: number[][], more = {}): string =>
  printTopics([{ name: 'orders', replicas, ...more }]);
const sixBrokers = printBrokers('aabbcc');
const misplaced = {
  'broker-config': sixBrokers,
  topics: orders([
    [1, 2, 3],
    [1, 3, 5],
  ]),
};

describe('replicas', () => {
  test('every command names the partitions that do not survive a rack', async () => {
    const problem = 'rack a is lost, writes fail for 1 of 2 partitions of orders';
    expect((await assess(misplaced)).text).toContain(problem);
    expect(await print('recommend')).toMatchObject({ status: 1, text: expect.stringContaining(problem) });
    expect(await print('upgrade --to 4.4.0 --dry-run')).toMatchObject({
      status: 0,
      text: expect.stringContaining(problem),
    });
  });

  test.each<[string, string, string, string[]]>([
    ['spread over the racks', 'aabbcc', orders([[1, 3, 5]]), []],
    ['two in each of two racks', 'aabb', orders([[1, 2, 3, 4]]), []],
    ['in a single rack', 'aaa', orders([[1, 2, 3]]), []],
    ['three in two racks', 'aabb', orders([[1, 2, 3]]), ['✗ rack-placement']],
    ['one partition with one replica', 'abc', orders([[1, 2, 3], [2]]), ['✗ too-few-replicas']],
    ['an inherited minimum', 'abc', orders([[1, 2]]), ['✗ too-few-replicas']],
    ['a shrunken ISR', 'abc', orders([[1, 2, 3]], { inSync: [[1, 2]] }), ['✗ replicas-out-of-sync']],
    ['no leader', 'abc', orders([[1, 2, 3]], { inSync: [[]] }), ['✗ replicas-out-of-sync']],
  ])('%s', async (_, racks, topics, risks) => {
    expect((await assess({ 'broker-config': printBrokers(racks), topics })).risks).toEqual(risks);
  });

  test('a reassignment moves the lagging replica, and avoids a broker that seems to be down', async () => {
    enterProject({
      brokers: sixBrokers,
      topics: orders(
        [
          [1, 2, 3],
          [1, 3, 5],
          [1, 3, 6],
        ],
        {
          inSync: [
            [2, 3],
            [1, 3],
            [1, 3, 6],
          ],
        },
      ),
    });
    await print('init --broker-config brokers --topics topics');
    expect(readFileSync('kafka-chaos/reassignment.json', 'utf8')).toContain('[6,2,3]');
  });

  test('a topic cannot have more replicas than there are brokers', async () => {
    const pools = printPools([3, 'controller', 'persistent-claim'], [2, 'broker', 'persistent-claim']);
    expect(
      (await assess({ 'broker-config': pools, topics: '- { name: a, partitions: 1, replicationFactor: 3 }' }))
        .risks,
    ).toContain('✗ too-few-replicas');
  });

  test('a smaller test cluster hides nothing, and upgrade accepts it', async () => {
    const topics = (offsets: number) =>
      `- { name: orders, partitions: 3, replicationFactor: 4 }\n- { name: __consumer_offsets, partitions: 3, replicationFactor: ${offsets} }`;
    const brokers = { 'broker-config': 'default.replication.factor=4\nmin.insync.replicas=3' };
    expect((await assess({ ...brokers, topics: topics(3) })).text).toMatch(
      /✗ too-few-replicas.*cannot commit offsets.*Not checked: outages of orders with more than 3 replicas/,
    );
    expect((await print('upgrade --to 4.4.0 --dry-run')).status).toBe(1);
    enter({ ...brokers, topics: topics(4) });
    expect((await print('upgrade --to 4.4.0 --dry-run')).status).toBe(0);
  });

  test.each([1, 2, 3, 4, 5])(
    'the reassignment ends the risk with the fewest moves (seed %i)',
    async (seed) => {
      const racks = 'aaabbcd';
      const topics = placeAtRandom(seed, { topics: 30, partitions: 10, brokers: racks.length });
      enterProject({ brokers: printBrokers(racks), topics: printTopics(topics) });
      await print('init --broker-config brokers --topics topics');
      for (const { topic, partition, replicas } of parse(
        readFileSync('kafka-chaos/reassignment.json', 'utf8'),
      ).partitions) {
        const { replicas: all, config } = topics.find(({ name }) => name === topic)!;
        const before = all[partition]!;
        const spare = before.length - Number(config['min.insync.replicas'] ?? 2);
        all[partition] = replicas;
        if (spare <= 0) {
          expect(replicas[0]).toBe(before[0]);
          expect(new Set(replicas.map((id: number) => racks[id - 1])).size).toBe(Math.max(3, before.length));
          continue;
        }
        const excess = [...Map.groupBy(before, (id) => racks[id - 1]).values()].flatMap((ids) =>
          ids.slice(spare),
        );
        expect(new Set(replicas).difference(new Set(before)).size).toBe(excess.length);
        expect([replicas[0], new Set(replicas).size]).toEqual([before[0], before.length]);
      }
      expect(
        (await assess({ 'broker-config': printBrokers(racks), topics: printTopics(topics) })).text,
      ).not.toContain('rack-placement');
    },
  );
});

describe('lost records', () => {
  const weak = { 'broker-config': 'unclean.leader.election.enable=true', topics: orders([[1, 2, 3]]) };

  test('risks that need several failures are red too, and have their commands', async () => {
    const { risks, text } = await assess(weak);
    expect(risks).toEqual(['✗ unclean-election', '✗ low-min-isr', '! unsafe-defaults']);
    expect(text).toMatch(/run in-sync-replicas-crash.*run lone-leader-is-lost/);
    expect((await print('recommend --max-outage 60s')).status).toBe(1);
  });

  test('with acks=1 or an ISR of one, a single failure is enough', async () => {
    const { risks } = await assess({
      ...weak,
      topics: orders([[1, 2, 3]], { inSync: [[1]] }),
      'client-config': 'acks=1',
    });
    expect(risks).toEqual(['✗ weak-acks', '✗ unclean-election', '✗ low-min-isr', '! unsafe-defaults']);
  });

  test.each([
    ['abc', orders([[1, 2]]), 'First give each partition 3 replicas; then set'],
    ['abab', orders([[1, 2]]), 'First give each partition 2 replicas in each rack; then set'],
    [
      'aba',
      orders([[1, 2]]),
      'First give each partition 3 replicas and spread the replicas over three racks',
    ],
    ['aab', orders([[1, 2, 3]]), 'First spread the replicas over three racks; then set'],
    ['abc', orders([[1, 2, 3]], { inSync: [[1]] }), 'First bring the replicas back in sync; then set'],
  ])('a higher minimum is advised only after what makes it safe (%#)', async (racks, topics, advice) => {
    expect(
      (await assess({ 'broker-config': printBrokers(racks, { 'min.insync.replicas': '1' }), topics })).text,
    ).toContain(advice);
  });

  test('settings that the files do not have are not checked', async () => {
    const { risks, text } = await assess({
      topics: '- { name: orders, partitions: 1, replicationFactor: 3 }',
    });
    expect(risks).toEqual([]);
    expect(text).toContain('Not checked: min.insync.replicas');
  });
});

describe('nodes', () => {
  const disk = 'persistent-claim';
  test.each<[Parameters<typeof printPools>, number, string[]]>([
    [
      [
        [1, 'controller, broker', disk],
        [2, 'broker', disk],
      ],
      1,
      ['✗ weak-quorum'],
    ],
    [
      [
        [1, 'controller', 'ephemeral'],
        [3, 'broker', disk],
      ],
      1,
      ['✗ ephemeral-storage', '✗ weak-quorum'],
    ],
    [
      [
        [3, 'controller', disk],
        [3, 'broker', 'ephemeral'],
      ],
      3,
      ['✗ ephemeral-storage'],
    ],
  ])('init takes the quorum and the storage of %j', async (pools, controllers, risks) => {
    enterProject({ 'kafka.yaml': printPools(...pools) });
    expect((await print('init --broker-config kafka.yaml')).risks).toEqual(risks);
    expect(parse(readFileSync('kafka-chaos.yaml', 'utf8'))).toMatchObject({ controllers, brokers: 3 });
  });

  test.each([
    ['aabc', ['✗ weak-quorum']],
    ['abca', []],
  ])('three combined nodes in the racks %s', async (racks, risks) => {
    const settings = {
      'process.roles': 'broker,controller',
      'controller.quorum.voters': '1@a:1,2@b:1,3@c:1',
    };
    expect((await assess({ 'broker-config': printBrokers(racks, settings) })).risks).toEqual(risks);
  });
});

describe('a mirror', () => {
  const identity = 'replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy';
  test.each<[string[], string[]]>([
    [[], []],
    [['topics=ord-*'], ['✗ topics-not-mirrored']],
    [['topics=x', 'a->b.topics=x, ord.*'], []],
    [['topics.exclude=orders'], []],
    [['a->b.sync.group.offsets.enabled=false'], ['✗ offsets-not-mirrored']],
    [['replication.factor=1'], ['✗ mirror-replicas']],
    [['replication.factor=1', 'a->b.replication.factor=3', 'b.replication.factor=1'], []],
    [
      ['offset.storage.replication.factor=1', 'a->b.offset.storage.replication.factor=3'],
      ['✗ mirror-replicas'],
    ],
    [['a->b.offset.storage.replication.factor=1'], []],
    [['b.producer.acks=1'], ['✗ mirror-acks']],
    [['b.producer.acks=1', 'a->b.producer.override.acks=all'], []],
    [['emit.offset-syncs.enabled=false'], ['✗ offsets-not-mirrored']],
    [['groups.exclude=bill.*'], ['✗ offsets-not-mirrored']],
    [['groups=shipping'], ['✗ offsets-not-mirrored']],
    [['b->a.enabled=true'], []],
    [['b->a.enabled=true', identity], ['✗ mirror-loop']],
    [['b->c.enabled=true', 'c->a.enabled=true', identity], ['✗ mirror-loop']],
    [['b->a.enabled=true', 'b->a.topics=replies', identity], []],
    [['a->b.topics=replies', 'b->a.enabled=true', 'b->a.topics=orders', identity], []],
    [['a->b.producer.override.max.request.size=1048576'], ['✗ mirror-record-size']],
  ])('%j', async (lines, risks) => {
    const sound = [
      'clusters=a,b,c',
      'a->b.enabled=true',
      'sync.group.offsets.enabled=true',
      'b.producer.max.request.size=5000000',
    ];
    const printed = await assess({
      topics: orders([[1, 2, 3]], { config: { 'min.insync.replicas': '2', 'max.message.bytes': '5000000' } }),
      'client-config': 'group.id=billing\nacks=all',
      'mirror-config': [...sound, ...lines].join('\n'),
    });
    expect(printed.risks).toEqual(risks);
    expect(printed.text).toContain('Not checked: a failover');
  });
});

describe('the verdict', () => {
  const topics = printTopics([
    { name: 'audit', replicas: [[1]] },
    { name: 'logs', replicas: [[2]] },
    { name: 'orders', replicas: [[1, 2, 3]] },
  ]);

  test('an acceptance covers only its risk and its topics', async () => {
    const accept = { 'too-few-replicas': { topics: ['log*', 'orders'], why: 'known' } };
    const { risks, text } = await assess({ ...misplaced, topics }, { accept });
    expect(risks).toEqual(['✗ too-few-replicas', '✗ rack-placement', '~ too-few-replicas']);
    expect(text).toMatch(/writes to audit fail.*writes to logs fail.*Accepted: known/);
  });

  test('a risk fails one experiment, which is not repeated, and every night', async () => {
    enter({ ...misplaced, topics });
    const options = { brokerConfig: 'broker-config', topics: 'topics', suite: 'essentials', dryRun: true };
    const terminal = { say: () => {}, signal: new AbortController().signal };
    const { equip, assessment, ...setup } = await resolveSetup(getUse('run'), options, terminal);
    const experiments = await loadExperiments([
      'controller-crashes',
      'broker-crashes',
      'broker-hangs',
      'zone-is-lost',
    ]);
    const planned = plan(
      experiments.map(equip),
      await chooseTestCluster(options, setup, ['kraft'], terminal),
    );
    const none = { partitions: 0, forMs: 0 };
    const affected = [{ topic: 'audit', replicationFactor: 1, minIsr: 1, offlineMs: 9_000, refusedMs: 0 }];
    const otherTopics = {
      partitions: 3,
      offline: none,
      underMinIsr: none,
      underReplicated: none,
      groups: [],
      affected,
    };
    const results = assignRisks(planned, assessment).map(({ index, experiment: { name }, objectives }) => {
      const measured = literalRun({
        experiment: name,
        objectives: objectives!,
        otherTopics,
        setup: { settings: {}, topics: [] },
      });
      const run = decideRun({
        ...measured,
        expectations: judgeExpectations(addObjectives([], measured), measured),
      });
      return literalResult({ index, experiment: name, run, outcome: run.outcome });
    });
    expect(results.map(({ outcome }) => outcome)).toEqual(['passed', 'failed', 'passed', 'failed']);

    const night = literalResults(results, { assessment: assessment!, isGated: true });
    expect(results.filter((each) => needsRepetition(literalResults([]), night, each))).toEqual([]);
    expect(getNightOutcome(night, compareFolders(night, night))).toBe('failed');
    expect(junitXml(night, compareFolders(night, night))).toMatch(/<testsuites [^>]*failures="2"/);
    expect(summaryMd(night).match(/audit/g)).toHaveLength(1);
  });

  test.each([
    ['shop', ['~ too-few-replicas']],
    ['logistics', []],
    ['payments', ['~ too-few-replicas']],
  ])('the team %s has only the risk that it accepts', async (team, risks) => {
    const path = join(import.meta.dirname, '../../../docs/examples/teams', team, 'kafka-chaos.yaml');
    expect(
      await print(`run broker-crashes --dry-run --client java --service-command true --config ${path}`),
    ).toMatchObject({
      status: 0,
      risks,
    });
  });
});
