/** Plans for particular clusters, and the files that they come in. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkReplicas } from '../../../src/jobs/upgrade/preflight/replicas.ts';
import { isOpenRisk } from '../../../src/judge/formats/risks.ts';
import type { CopyOrigin } from '../../../src/kafka/setup/origin.ts';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { assessRisks } from '../../../src/session/risks/assess.ts';
import { writeRiskFiles } from '../../../src/session/risks/risk-files.ts';
import { enterProject } from '../project/in-project.ts';
import { type PlacedTopic, printBrokers, printPools, printTopics, readCommands } from './files.ts';

const paths = { brokerConfig: 'brokers', topics: 'topics' };

/** @param replicas such as `12 23` for two partitions with two replicas */
const topic = (name: string, replicas: string, more: Partial<PlacedTopic> = {}): PlacedTopic => ({
  name,
  replicas: replicas.split(' ').map((ids) => Array.from(ids, Number)),
  ...more,
});

function assess(racks: string, topics: PlacedTopic[], accept = {}) {
  enterProject({ brokers: printBrokers(racks), topics: printTopics(topics) });
  const files = readSetup(paths, () => {});
  const assessment = assessRisks(files, paths, { path: 'kafka-chaos.yaml', set: [], accept });
  const open = assessment.risks.filter(isOpenRisk);
  return {
    files,
    assessment,
    open,
    names: open.map(({ name }) => name),
    written: writeRiskFiles('out', assessment),
    moves: open.flatMap(({ reassigned = [] }) => reassigned.map(({ replicas }) => replicas.join(''))),
    absent: checkReplicas(files, { from: '3.9.2', to: '4.4.0', mode: 'kraft' }),
  };
}

const single = topic('audit', '1');
const withoutThird = topic('orders', '123', { inSync: [[1, 2]] });

describe('a plan', () => {
  test('avoids a broker that is down', () => {
    expect(assess('ab-c', [single, withoutThird]).moves).toEqual(['142']);
  });

  const strimzi = printPools([6, 'broker', 'persistent-claim']);
  test.each([
    ['broker.rack=a', '1 2 3 4 5 6', false],
    ['broker.rack=a', '1 2 3', true],
    [strimzi.replace('    version:', '    rack: { topologyKey: zone }\n$&'), '1 2 3 4 5 6', false],
    [strimzi, '1 2 3 4 5 6', true],
  ])('does not choose among brokers whose racks are unknown (%#)', (brokers, replicas, hasPlan) => {
    enterProject({ brokers, topics: printTopics([topic('audit', replicas)]) });
    const files = readSetup(paths, () => {});
    expect(assessRisks(files, paths).plan.proved.has('audit')).toBe(hasPlan);
  });

  test('avoids a broker that is fenced', () => {
    const { files } = assess('abcc', [single]);
    const origin = { cluster: {}, state: { fencedBrokers: [3] } } as CopyOrigin;
    expect(assessRisks({ ...files, origin }, paths).risks[0]!.reassigned).toMatchObject([
      { replicas: ['1', '2', '4'] },
    ]);
  });

  test('avoids a broker that is being emptied', () => {
    const leaving = topic('orders', '1243', {
      inSync: [[1, 2, 3]],
      columns: ['Adding Replicas: 4\tRemoving Replicas: 3'],
    });
    expect(assess('abcc', [single, leaving]).moves).toEqual(['124']);
  });

  test('avoids a broker that has only observers', () => {
    const observed = topic('orders', '1243', { inSync: [[1, 2, 4]], columns: ['Observers: 3'] });
    expect(assess('abdc', [single, observed]).moves).toEqual(['124']);
  });

  test.each(['1', '12', '123'])('for two racks has four replicas (from %s)', (replicas) => {
    const { open, moves } = assess('abab', [topic('audit', replicas)]);
    expect(open).toMatchObject([{ topicChange: { replicationFactor: 4, minIsr: 2 } }]);
    expect(moves).toEqual(['1234']);
  });

  test('has three replicas if the team accepts the loss of a rack', () => {
    expect(assess('aba', [single], { 'rack-placement': { why: 'one site', topics: [] } }).moves).toEqual([
      '123',
    ]);
  });

  test('spreads the replicas of all risks together', () => {
    const { moves } = assess('abcc', [topic('a', '123 123'), topic('b', '1 1'), topic('c', '12 12')]);
    expect(moves.join('').match(/4/g)).toHaveLength(3);
  });

  test('that only moves replicas leaves each minimum as it is', () => {
    const lenient = topic('logs', '14', { config: { 'min.insync.replicas': '1' } });
    const { open, moves } = assess('abca', [topic('orders', '124'), lenient]);
    expect(moves).toHaveLength(2);
    const { remedy } = open.find(({ name }) => name === 'rack-placement')!;
    expect([remedy, ...readCommands('out')].join()).not.toContain('min.insync.replicas');
  });

  test('never demands more replicas for a write than are in sync', () => {
    assess('abc', [single]);
    expect(
      readCommands('out').map(
        (command) => command.match(/--list|--execute --throttle|--verify|replicas=\d/)?.[0],
      ),
    ).toEqual(['--list', 'replicas=1', '--execute --throttle', '--verify', 'replicas=2']);
  });

  test('comes in batches if it is large, and they go away with the risk', () => {
    const { assessment: sound } = assess('abc', [topic('audit', '123')]);
    const { assessment } = assess('abc', [topic('audit', '1 '.repeat(450).trim())]);
    expect(assessment.reassignment).toEqual({ newReplicas: 900, batches: 3 });
    const read = (file: string) => JSON.parse(readFileSync(`out/${file}`, 'utf8')).partitions;
    const batches = readCommands('out')
      .flatMap((command) => /\S+(?= --execute)/.exec(command) ?? [])
      .map(read);
    expect(batches.map(({ length }) => length)).toEqual([200, 200, 50]);
    expect(batches.flat()).toEqual(read('reassignment.json'));
    writeFileSync('out/reassignment-batches/rollback.json', '{}');
    writeRiskFiles('out', sound);
    expect(readdirSync('out', { recursive: true })).toEqual([
      'reassignment-batches',
      'reassignment-batches/rollback.json',
    ]);
  });
});

test.each<[string, string, PlacedTopic[]]>([
  ['broker 3 seems to be down', 'ab-a', [single, withoutThird]],
  ['broker 3 seems to be down', 'aa-a', [single, withoutThird]],
  ['broker 3 seems to be down', 'ab-c', [topic('audit', '13', { inSync: [[1]] })]],
  ['only 2 available brokers', 'aa', [single]],
  ['you have 1 outside of rack a', 'aba', [single]],
  ['the risk unclean-election', 'abc', [{ ...single, config: { 'unclean.leader.election.enable': 'true' } }]],
  [
    'the risk replicas-out-of-sync',
    'abc',
    [topic('audit', '3 123', { inSync: [[3], [1, 2]], config: { 'min.insync.replicas': '1' } })],
  ],
])('there is no plan: %s (racks %s)', (reason, racks, topics) => {
  const { open, written } = assess(racks, topics);
  expect(open[0]!.remedy).toContain(reason);
  expect(open.filter((risk) => risk.reassigned ?? risk.topicChange)).toEqual([]);
  expect(written).toEqual(['out/partitions-at-risk.tsv']);
});

test.each([
  ['towards two replicas in one rack', '1243', '123', '4', '3', ['rack-placement']],
  ['within a rack', '4231', '123', '4', '1', []],
  ['towards too few replicas', '1423', '123', '4', '2,3', ['too-few-replicas']],
  ['that has not ended a risk yet', '123', '1', '2,3', '', ['replicas-out-of-sync']],
  ['away from a crowded rack', '1234', '124', '3', '4', ['replicas-out-of-sync']],
])('a reassignment in progress %s', (_, replicas, isr, adding, removing, names) => {
  const columns = [`Adding Replicas: ${adding}\tRemoving Replicas: ${removing}`];
  const found = assess('abca', [topic('orders', replicas, { inSync: [Array.from(isr, Number)], columns })]);
  expect(found).toMatchObject({ names, moves: [], absent: [] });
  for (const { remedy } of found.open) expect(remedy).toContain('wait until');
});

test.each([
  ['that can be promoted', 'abab', 2, 'Offline: \tObservers: 3,4', [], 0],
  ['that only the constraints show', 'abcc', 2, '', [], 0],
  ['that are never promoted', 'abab', 1, 'Offline: \tObservers: 3,4', ['too-few-replicas'], 0],
  ['that are alone in their rack', 'aabb', 2, 'Offline: \tObservers: 3,4', ['rack-placement'], 0],
  ['that are offline', 'ab--', 2, 'Offline: 3,4\tObservers: 3,4', ['replicas-out-of-sync'], 2],
])('observers %s', (_, racks, version, column, names, down) => {
  const constraints = JSON.stringify({ version, replicas: [{ count: 2 }], observers: [{ count: 2 }] });
  const config = { 'confluent.placement.constraints': constraints };
  const found = assess(racks, [topic('orders', '1234', { inSync: [[1, 2]], columns: [column], config })]);
  expect(found).toMatchObject({ names, moves: [], absent: { length: down } });
});
