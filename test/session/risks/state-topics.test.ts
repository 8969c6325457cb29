/** Kafka Connect and Kafka Streams create topics with the replication factor of their own files. */
import { expect, test } from 'vitest';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import { assessRisks } from '../../../src/session/risks/assess.ts';
import { enterProject } from '../project/in-project.ts';
import { printTopics } from './files.ts';

function listRisks(clientConfig: string, topics?: string, ofBrokers = '') {
  const brokerConfig = `default.replication.factor=3\nmin.insync.replicas=2\n${ofBrokers}`;
  enterProject({ brokerConfig, clientConfig, topics: topics ?? '' });
  const paths = { brokerConfig: 'brokerConfig', clientConfig: 'clientConfig', topics: topics && 'topics' };
  return assessRisks(
    readSetup(paths, () => {}),
    paths,
  ).risks;
}

function listFragile(clientConfig: string, topics?: string) {
  const risks = listRisks(clientConfig, topics);
  expect(risks).toMatchObject(risks.map(() => ({ name: 'too-few-replicas', isAssumed: true })));
  return risks.flatMap((risk) => risk.topics);
}

const worker = (replicas: number | string): string =>
  ['offset', 'config', 'status']
    .map((kind) => `${kind}.storage.topic=${kind}-topic\n${kind}.storage.replication.factor=${replicas}\n`)
    .join('');
const ofStreams = ['orders-*-changelog', 'orders-*-repartition'];

test.each([
  [worker(1), ['offset-topic', 'config-topic', 'status-topic']],
  [worker(2), ['offset-topic', 'config-topic', 'status-topic']],
  [worker(3), []],
  [worker(-1), []],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a placeholder of Kafka
  [worker('${env:REPLICAS}'), []],
  ['application.id=orders\nreplication.factor=1', ofStreams],
  ['spring.kafka.streams.application-id=orders\nspring.kafka.streams.replication-factor=1', ofStreams],
  ['application.id=orders', []],
  ['acks=all\nreplication.factor=1', []],
])('%j may make %j fragile', (file, topics) => {
  expect(listFragile(file)).toEqual(topics);
});

test('a topic that exists is judged by its real replicas', () => {
  const listed = printTopics(
    ['offset-topic', 'orders-totals-changelog'].map((name) => ({ name, replicas: [[1, 2, 3]] })),
  );
  expect(listFragile(worker(1), listed)).toEqual(['config-topic', 'status-topic']);
  expect(listFragile('application.id=orders\nreplication.factor=1', listed)).toEqual([ofStreams[1]]);
});

test('a topic that gets min.insync.replicas=1 from a file stays writable, but can lose records', () => {
  const streams = 'application.id=orders\nreplication.factor=2\ntopic.min.insync.replicas=1';
  expect(listRisks(streams)).toMatchObject([{ name: 'low-min-isr', topics: ofStreams }]);
  const [risk] = listRisks('acks=all', undefined, 'transaction.state.log.min.isr=1');
  expect(risk).toMatchObject({ name: 'low-min-isr', topics: ['__transaction_state'] });
  expect(risk!.remedy).toContain('transaction.state.log.min.isr=2');
  expect(risk!.command).toBeUndefined();
});
