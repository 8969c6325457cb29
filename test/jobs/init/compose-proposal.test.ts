import { writeFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { exitStatus } from '../../../src/base/errors.ts';
import { findCompose } from '../../../src/features/service/compose/command.ts';
import type { ComposeModel } from '../../../src/features/service/compose/model.ts';
import { refusePlaceholders } from '../../../src/features/service/run/session/placeholders.ts';
import { proposeCompose, proposeLines } from '../../../src/jobs/init/compose-proposal.ts';
import { execute } from '../../entry/commands/execute.ts';
import { createFolder } from './folder.ts';

const kafka = { image: 'apache/kafka:4.0.0' };
const db = { image: 'postgres:17', environment: { POSTGRES_USER: 'shop' } };
const client = (environment = {}, ...ports: number[]) => ({
  image: 'app',
  environment: { BROKERS: 'kafka:9092', ...environment },
  ports: ports.map((target) => ({ target })),
});

function enterFolder(files: Record<string, object | string>): void {
  const before = process.cwd();
  const texts = Object.entries(files).map(([path, each]) => [
    path,
    typeof each === 'string' ? each : JSON.stringify(each),
  ]);
  process.chdir(createFolder(Object.fromEntries(texts)));
  onTestFinished(() => process.chdir(before));
}

async function propose(services: ComposeModel['services'], files = {}) {
  enterFolder(files);
  const { text = '', note } = await proposeLines({
    file: 'compose.yaml',
    model: { services: { kafka, ...services } },
  });
  return { text, note, keys: parse(text.replace(/.*\n/, '').replaceAll(/^# /gm, '')) };
}

test('the worker, the API and the database are proposed as guesses', async () => {
  const { keys, text } = await propose({
    web: client({}, 9100, 3000),
    billing: client({ DB: 'Host=db;' }),
    db,
  });
  expect(keys).toMatchObject({
    service: 'billing',
    input: 'http://web:3000/PATH',
    store: 'db',
    'output-command': `psql -U "$POSTGRES_USER" -Atc 'select COLUMN from TABLE'`,
  });
  for (const line of text.split('\n').slice(2)) expect(line).toMatch(/ # (guess|fill in): /);
});

test.each<[string, ComposeModel['services'], object?]>([
  ['TOPIC in --input and TOPIC in --output', { billing: client() }],
  [
    'PATH in --input and COLUMN, TABLE in --output-command',
    { web: client({}, 3000), billing: client({ DB: 'db' }), db },
  ],
  ['COLUMN, DATABASE, TABLE in', { billing: client({ DB: 'db' }), db: { image: 'mysql' } }],
  ['COMMAND in --output-command', { billing: client({ DB: 'db' }), db: { image: 'mongo' } }],
  ['SERVICE in --service', { one: client(), other: client() }],
  ['SERVICE in --store', { billing: client({ DB: 'db', ARCHIVE: 'old' }), db, old: db }],
  ['FILE in --after-start', { connect: { ...client({ CONFIG_STORAGE_TOPIC: 'configs' }), build: {} } }],
  ['COMMAND in --service-command and TOPIC in --input', {}],
  [
    'SERVICE, COMMAND in --input-command',
    { connect: client({ CONFIG_STORAGE_TOPIC: 'configs' }) },
    { 'source.json': { 'connector.class': 'Source' } },
  ],
])('a run refuses the proposed lines with %s', async (words, services, files) => {
  const { text } = await propose(services, files);
  writeFileSync('kafka-chaos.yaml', text.replace(/.*\n/, '').replaceAll(/^# /gm, ''));
  writeFileSync('compose.yaml', JSON.stringify({ services }));
  expect(await execute(['run', '--dry-run'])).toMatchObject({
    status: exitStatus.usage,
    stderr: expect.stringContaining(words),
  });
});

test('capitals in a real command are no placeholders', () => {
  const outputCommand = `psql -d "$DATABASE" -c 'CREATE TABLE t (); select COLUMN_ID from TABLE(ids())'`;
  const flags = {
    compose: ['compose.yaml'],
    input: 'TOPICS',
    afterStart: ['curl -d @FILE.json'],
    outputCommand,
  };
  expect(() => refusePlaceholders(flags)).not.toThrow();
});

test('profiles, tools, jobs, metrics ports and unused databases are not proposed', async () => {
  const { keys } = await propose({
    traffic: { ...client(), profiles: ['load'] },
    ui: { ...client({}, 8080), image: 'kafbat/kafka-ui' },
    'create-topics': client(),
    billing: client({}, 9100),
    db,
  });
  expect(keys).toMatchObject({ service: 'billing', input: 'TOPIC', output: 'TOPIC' });
  expect(keys.store).toBeUndefined();
});

test('a job that uses the image of the broker is not the service', async () => {
  const depends_on = { kafka: {} };
  const { keys } = await propose({
    app: { image: 'shop/app', depends_on, ports: [{ target: 3000 }] },
    provisioning: { ...kafka, command: ['bash', '/make.sh'], depends_on },
  });
  expect(keys.service).toBe('app');
});

test('an application that the project builds can have the address of Kafka in its code', async () => {
  const { keys } = await propose({
    billing: { build: {} },
    'order-producer': { build: {} },
    mail: { image: 'mailpit' },
  });
  expect(keys.service).toBe('billing');
});

test('a file with only infrastructure gets a command, and its store if that publishes a port', async () => {
  const { keys, note } = await propose({
    db: { ...db, ports: [{ published: '5432', target: 5432 }] },
    hidden: db,
    connect: { ...client({ CONFIG_STORAGE_TOPIC: 'configs' }), image: 'debezium/connect' },
    ksql: { ...client(), image: 'confluentinc/cp-ksqldb-server' },
  });
  expect(keys).toMatchObject({ compose: 'compose.yaml', 'service-command': 'COMMAND', store: 'db' });
  expect(keys.service).toBeUndefined();
  expect(note).toContain('probably runs as a command');
});

test('a program that imitates users is not the service, although it alone publishes no port', async () => {
  const { keys } = await propose({ emulator: client(), orders: client({}, 81), reports: client({}, 82) });
  expect(keys.service).toBe('SERVICE');
});

test('a usual HTTP port is no input if it is for metrics', async () => {
  const { keys } = await propose({ web: client({ METRICS_PORT: '8080' }, 8080), worker: client() });
  expect(keys.input).toBe('TOPIC');
});

const chain = {
  ship: { ...client({ DLQ_TOPIC: 'failed' }), command: ['--input-topic=paid', '--output-topic', 'sent'] },
  pay: client({ INPUT_TOPIC: 'placed', OUTPUT_TOPIC: 'paid', AUTO_CREATE_INPUT_TOPICS: 'true' }),
};

test('a chain follows the topics', async () => {
  expect((await propose(chain)).keys).toMatchObject({
    service: ['pay', 'ship'],
    input: 'placed',
    output: 'sent',
    'dead-letters': 'failed',
  });
});

test('the team chooses between branches', async () => {
  const { text } = await propose({ ...chain, audit: client({ INPUT_TOPIC: 'paid' }) });
  expect(text).toContain('service: SERVICE  # fill in: these may use Kafka: ship, pay, audit');
});

test('a password stays out of the project file', async () => {
  const mysql = { image: 'mysql', environment: { MYSQL_ROOT_PASSWORD: 'blue-heron' } };
  const { text } = await propose({ app: client({ DB: 'mysql://root:blue-heron@mysql/shop' }), mysql });
  expect(text).toContain('-p"$MYSQL_ROOT_PASSWORD"');
  expect(text).not.toContain('blue-heron');
});

test('the note says if a run would be refused', async () => {
  expect((await propose({ app: { ...client(), privileged: true } })).note).toMatch(
    /cannot run yet.*privileged/,
  );
});

describe('Kafka Connect', () => {
  const connect = client({ CONFIG_STORAGE_TOPIC: 'configs', GROUP_ID: '1' }, 8083);
  const source = { 'connector.class': 'Source', 'database.hostname': 'db' };

  test('a sink gives its topic and its store', async () => {
    const config = { 'connector.class': 'Sink', topics: 'jobs', 'connection.url': 'jdbc:postgresql://db/x' };
    const other = { ...source, 'database.hostname': 'production' };
    const { keys } = await propose(
      { connect, db },
      { 'a b/sink.json': { name: 'sink', config }, 'other.json': other, 'bad.json': '{' },
    );
    expect(keys).toMatchObject({ service: 'connect', input: 'jobs', store: 'db' });
    expect(keys['after-start'][0]).toContain(`'@a b/sink.json' http://connect:8083/connectors`);
  });

  test('a source comes before the consumer, and takes rows', async () => {
    const { keys } = await propose({ worker: client(), connect, db }, { 'rows.json': source });
    expect(keys).toMatchObject({ service: ['connect', 'worker'], 'input-command': 'db: COMMAND' });
    expect(keys['after-start'][0]).toContain('-X PUT http://connect:8083/connectors/rows/config');
  });

  test('no step is proposed if nothing links Connect to the service', async () => {
    expect((await propose({ connect, worker: client() })).keys['after-start']).toBeUndefined();
  });

  test('no step is proposed if a service registers the connector', async () => {
    const { keys } = await propose({
      connect,
      job: { command: ['curl -d @c.json connect:8083/connectors'] },
    });
    expect(keys['after-start']).toBeUndefined();
  });
});

describe.runIf(await findCompose().catch(() => false))('the files', { timeout: 30_000 }, () => {
  const [app, broker, both] = [{ app: client() }, { kafka }, { kafka, app: client() }].map((services) => ({
    services,
  }));

  test.for([
    [
      { 'compose.yaml': app, 'compose.kafka.yaml': broker },
      'compose: [compose.yaml, compose.kafka.yaml]  # guess',
    ],
    [{ 'compose.yaml': app, 'compose.dev.yaml': both }, 'compose: compose.dev.yaml  # guess'],
    [{ 'compose.yaml': app, 'compose.override.yaml': broker }, 'compose: compose.yaml\n'],
    [
      { 'a.yaml': app, 'b.yaml': broker, '.env': 'COMPOSE_FILE=a.yaml:b.yaml' },
      'compose: [a.yaml, b.yaml]\n',
    ],
    [{ 'compose.a.yaml': both, 'compose.b.yaml': both }, 'several projects with Kafka'],
    [{ 'compose.yaml': app }, 'compose: compose.yaml\n# service: app'],
    [{ 'compose.yaml': { services: { app: { build: '.' } } } }, 'has no Kafka broker'],
    [{ 'compose.yaml': broker }, 'compose: compose.yaml\n# service-command: COMMAND'],
    [{ 'docker/compose.yaml': both }, 'compose: docker/compose.yaml  # guess'],
    [{ 'compose.yaml': broker, 'src/main/docker/app.yml': both }, 'compose: src/main/docker/app.yml'],
    [
      { 'a/compose.yaml': both, 'a/compose.ci.yaml': both, 'a/b/compose.yaml': both },
      'compose: a/compose.yaml',
    ],
    [
      { 'a/compose.yaml': app, 'a/compose.kafka.yaml': broker },
      'compose: [a/compose.yaml, a/compose.kafka.yaml]',
    ],
    [{ 'a/compose.yaml': both, 'b/compose.yaml': both }, 'several projects with Kafka'],
    [
      { 'compose.yaml': broker, 'tests/compose.yaml': both, 'node_modules/a/compose.yaml': both },
      'service-command',
    ],
  ] as [Record<string, object | string>, string][])('case %#', async ([files, expected]) => {
    enterFolder(files);
    const proposal = await proposeCompose();
    expect(proposal?.text ?? proposal?.note).toContain(expected);
  });
});
