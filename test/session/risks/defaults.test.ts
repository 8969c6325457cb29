/** The brokers' defaults are judged, also if no listed topic has them. */
import { expect, test } from 'vitest';
import { checkRisks } from '../../../src/jobs/upgrade/preflight/risks.ts';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { answerRisks } from '../../../src/reports/risks.ts';
import { assessRisks, type FullAssessment } from '../../../src/session/risks/assess.ts';
import { assessIsr } from '../../../src/session/risks/isr-weakness.ts';
import { enterProject } from '../project/in-project.ts';
import { printTopics } from './files.ts';

function assess(brokerConfig: string, topics?: string): FullAssessment {
  enterProject({ brokerConfig, topics: topics ?? '' });
  const paths = { brokerConfig: 'brokerConfig', topics: topics && 'topics' };
  return assessRisks(
    readSetup(paths, () => {}),
    paths,
  );
}

const safe = 'default.replication.factor=3\nmin.insync.replicas=2\n';
const printTopic = (name: string, ids: number[]): string =>
  printTopics([{ name, replicas: [ids], config: { 'min.insync.replicas': '1' } }]);

test.each([
  [
    `${safe}unclean.leader.election.enable=true`,
    'unclean leader election',
    'set unclean.leader.election.enable=false',
  ],
  [
    'default.replication.factor=3',
    'only its leader has',
    'make sure that each topic has 3 replicas, then set min.insync.replicas=2',
  ],
  [
    'process.roles=broker\ndefault.replication.factor=3',
    'only its leader has',
    'make sure that each topic has 3 replicas, then set min.insync.replicas=2 (from Kafka 4.1 on, as a cluster-wide dynamic default)',
  ],
  ['min.insync.replicas=2', 'only 1 replica', 'set default.replication.factor=3'],
  [
    `${safe}min.insync.replicas=3`,
    'min.insync.replicas=3 with 3 replicas',
    'set default.replication.factor=4',
  ],
])('%j gets no ✓, but does not stop an upgrade', (brokers, problem, remedy) => {
  const assessment = assess(brokers);
  expect(assessment.risks.filter(({ name }) => name === 'unsafe-defaults')).toMatchObject([
    { problem: expect.stringContaining(problem), remedy },
  ]);
  expect(answerRisks(assessment).state).not.toBe('none');
  expect(checkRisks(assessment).findings.at(-1)).toMatchObject({ severity: 'optional' });
});

test('a higher minimum waits for the topics that it would stop', () => {
  const topics = `${printTopic('carts', [1, 2])}\n${printTopic('orders', [1, 2, 3])}`;
  expect(assess('default.replication.factor=3', topics).risks.at(-1)!.remedy).toBe(
    'give carts 3 replicas, then set min.insync.replicas=2',
  );
});

test('an internal topic with min.insync.replicas=1 is a risk, and keeps shorter timeouts from being safe', () => {
  const orders = printTopics([{ name: 'orders', replicas: [[1, 2, 3]] }]);
  const { risks } = assess(safe, `${orders}\n${printTopic('__transaction_state', [1, 2, 3])}`);
  expect(risks).toMatchObject([{ name: 'low-min-isr', topics: ['__transaction_state'] }]);
  const files = readSetup({ brokerConfig: 'brokerConfig', topics: 'topics' }, () => {});
  expect(assessIsr(files, {}, {})).toMatchObject({
    hasSafeMinIsr: false,
    isrWeakness: { kind: 'low-min-isr' },
  });
});

test("a provider's own defaults are unknown, and not Kafka's", () => {
  expect(assess('{"ServerProperties": "num.io.threads=4"}').risks).toEqual([]);
});

test('the ✓ for safe defaults claims nothing about the rest of the cluster', () => {
  expect(answerRisks(assess(safe))).toMatchObject({
    state: 'none',
    headline: 'No risk was found in your files',
  });
});
