import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { findLibrary } from '../../../src/kafka/clients/index.ts';
import { toOwnNames } from '../../../src/kafka/clients/library-settings.ts';
import { findLibrdkafka } from '../../../src/kafka/clients/librdkafka-package.ts';
import { mergeClientSettings, workloadSchema } from '../../../src/runner/experiment/workload.ts';
import { readTeamClients } from '../../../src/session/options/client-config.ts';
import { execute } from '../../entry/commands/execute.ts';

vi.mock(import('../../../src/kafka/clients/librdkafka-package.ts'), async (importOriginal) => ({
  ...(await importOriginal()),
  findLibrdkafka: vi.fn(),
  listLibrdkafkaSettings: () => new Set(['enable.auto.commit']),
}));
beforeEach(() => {
  // Any module that loads will do.
  vi.mocked(findLibrdkafka).mockReturnValue('node:os');
});

function save(text: string, name = 'client.properties'): string {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-clients-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function plan(path: string, option = '--client-config') {
  const result = await execute([...'run none --mode kraft --kafka 4.4.0 --dry-run'.split(' '), option, path]);
  return { ...result, prose: result.stdout.replaceAll(/\s+/g, ' ') };
}

test('the dry run lists a setting either as applied or as ignored', async () => {
  const { prose } = await plan(
    save('group.protocol=consumer\nsession.timeout.ms=7000\nauto.offset.reset=none'),
  );
  expect(prose).toMatch(
    /clients with group.protocol=consumer java ignores session.timeout.ms, because .* java ignores auto.offset.reset, because/,
  );
});

test.each([
  ['java', 'auto.offset.reset=latest', 'earliest offset'],
  ['java', 'partition.assignment.strategy=com.example.Assignor', 'own assignor'],
  ['java', 'lingr.ms=5', 'no such setting'],
  ['java', 'socket.timeout.ms=5', 'no such setting'],
  ['java', 'group.instance.id=a', 'your service'],
  ['java', 'admin.retries=1', 'main producer'],
  ['java-kip848', 'group.protocol=classic', '"consumer"'],
  ['kafkajs', 'producer.session.timeout.ms=5', 'no such setting'],
  ['librdkafka', 'enable.auto.commit=false', 'automatic commits'],
])('%s: %s is not checked', (client, line, reason) => {
  expect(readTeamClients({ client, clientConfig: save(`retry.backoff.ms=9\n${line}`) }).notChecked).toEqual([
    {
      subject: expect.stringMatching(`^${line.split('=')[0]}( with|$)`),
      reason: expect.stringContaining(reason),
    },
  ]);
});

test.each([
  ['producer.queue.buffering.max.ms=5', 'librdkafka'],
  ['sasl.username=app', 'librdkafka'],
  ['linger.ms=5', 'java'],
  ['compression.codec=lz4\nkey.serializer=org.apache.kafka.common.serialization.StringSerializer', 'java'],
])('run and recommend take %j for %s', async (text, client) => {
  const path = save(text);
  expect((await plan(path)).prose).toContain(`a test client with ${client},`);
  const { stdout } = await execute(['recommend', '--max-outage', '20s', '--client-config', path]);
  expect(stdout).toContain(`applies to --client ${client} `);
});

test.each([
  [undefined, 'sasl.username=app', 'librdkafka', { 'request.timeout.ms': '4000' }],
  [undefined, 'sasl.username=app', 'kafkajs', {}],
  ['librdkafka', '', 'librdkafka', { 'request.timeout.ms': '4000' }],
  ['java,librdkafka', '', 'librdkafka', { 'socket.timeout.ms': '4000' }],
  [
    'java,librdkafka',
    'socket.timeout.ms=9',
    'java',
    { 'request.timeout.ms': '4000', 'socket.timeout.ms': '9' },
  ],
  ['java', 'sasl.username=app', 'java', { 'request.timeout.ms': '4000' }],
])('request.timeout.ms with --client %s beside "%s" reaches %s as %j', (client, line, library, own) => {
  const { configure } = readTeamClients({ client, clientConfig: save(`request.timeout.ms=4000\n${line}`) });
  const { producer } = mergeClientSettings(configure(workloadSchema.parse({})), {});
  expect(toOwnNames(findLibrary({ client: library })!, producer)).toEqual(own);
});

test('without librdkafka, its file does not pass untested', async () => {
  vi.mocked(findLibrdkafka).mockReturnValue(undefined);
  const { status, stderr } = await plan(save('message.timeout.ms=9000'));
  expect(stderr).toMatch(/librdkafka needs a package: run "npm install .*kafka-javascript"/);
  expect(status).not.toBe(0);
});

const quarkus = `quarkus.http.port=8081
%prod.kafka.linger.ms=\${UNSET_LINGER:8}
kafka.linger.ms=1
%dev.kafka.linger.ms=2
mp.messaging.outgoing.mail.connector=smallrye-amqp
mp.messaging.outgoing.bills.acks=0
mp.messaging.outgoing.audit.acks=all
mp.messaging.incoming.carts.max.poll.records=3
mp.messaging.incoming.carts.failure-strategy=ignore`;

test("Quarkus' keys take effect or are named", async () => {
  const path = save(quarkus, 'application.properties');
  const { prose, stderr } = await plan(path);
  expect(prose).toMatch(
    /acks=0 .* with linger.ms=8, consumer.max.poll.records=3 java ignores consumer.failure-strategy,/,
  );
  expect(stderr).toContain('ignoring mp.messaging.outgoing.audit.*,');
  const { stdout } = await execute(['recommend', '--max-outage', '20s', '--client-config', path]);
  expect(stdout).toMatch(/^ {2}mp.messaging.incoming.carts.session.timeout.ms=\d+$/m);
});

test('a channel of Quarkus has acks=1 by default', async () => {
  const path = save('mp:\n  messaging:\n    outgoing:\n      bills:\n        topic: b', 'application.yaml');
  expect((await plan(path)).prose).toContain('with acks=1');
});

test.each(['--client-config', '--broker-config', '--topics'])('%s recognizes Terraform', async (option) => {
  const text = 'resource "kafka_topic" "a" {\n  name = "a"\n  config = {\n    "retention.ms": "1"\n  }\n}';
  expect(await plan(save(text, 'main.tf'), option)).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('this is a Terraform file'),
  });
});

test('the settings of Spring Cloud Stream are not checked', () => {
  const text = 'spring.kafka.producer.acks=all\nspring.cloud.stream.kafka.binder.required-acks=1';
  expect(readTeamClients({ clientConfig: save(text, 'application.properties') }).notChecked).toEqual([
    { subject: 'spring.cloud.stream.kafka', reason: 'kafka-chaos reads only spring.kafka' },
  ]);
});
