/** Projects without a broker, with addresses of the team's machine, or with only databases. */
import { expect, test } from 'vitest';
import type { ComposeModel, ComposeService } from '../../../../src/features/service/compose/model.ts';
import { selectServices } from '../../../../src/features/service/compose/plan.ts';
import { classifyService, type Role } from '../../../../src/features/service/compose/roles.ts';

type Services = ComposeModel['services'];

const publish = (published: number, target = published) => ({
  ports: [{ published: `${published}`, target }],
});
const kafka = { image: 'apache/kafka:3.9.2', ...publish(19092, 9092) };
const db = { image: 'postgres', ...publish(15432, 5432) };
const plan = (services: Services, request: object = { service: 'app' }) =>
  selectServices({ file: 'compose.yaml', urls: [], ...request }, { services }, new AbortController().signal);

test.each<[Record<string, string>, string[], number[]]>([
  [{ BROKERS: 'kafka:9092' }, ['kafka'], [9092]],
  [{}, ['kafka'], [9092]],
  [
    { BOOTSTRAP_SERVERS: 'a.example.com:7000, b:7001', MQTT_BROKER: 'c:1883' },
    ['a.example.com', 'b', 'kafka'],
    [7000, 7001, 9092],
  ],
  [{ KAFKA_HOST: 'bus', KAFKA_PORT: '29092' }, ['bus', 'kafka'], [29092, 9092]],
])(
  'without a broker, the test cluster answers at the addresses of %j',
  async (environment, hostNames, ports) => {
    expect(await plan({ app: { environment } })).toMatchObject({ kafka: { hostNames, ports }, gaps: [] });
  },
);

test.each<[string, Record<string, string>, Services?]>([
  ['use kafka:9092', { BROKERS: '192.0.2.1:9092' }],
  ['use kafka:9092', { BROKERS: 'far.example.com:9092', SECURITY_PROTOCOL: 'SASL_SSL' }],
  ['uses kafka:9092 in BROKERS', { BROKERS: 'host.docker.internal:9092' }],
  ['bus looks like one', { BROKERS: 'bus:9092' }, { bus: { image: 'our/own' } }],
  [
    'uses kafka:9092 in BROKERS, db:5432 in DB and a service of the project in MAIL',
    {
      BROKERS: 'host.docker.internal:19092',
      DB: 'pg://host.docker.internal:15432',
      MAIL: 'host.docker.internal',
    },
    { kafka, db },
  ],
])('an address that the copy cannot serve gets a remedy: %s', async (remedy, environment, others) => {
  await expect(plan({ app: { environment }, ...others })).rejects.toThrow(remedy);
});

test('a service gets the volumes of the broker that it names in volumes_from', async () => {
  const mount = (source: string, target: string) => ({ type: 'volume', source, target });
  const { model } = await plan({
    kafka: { ...kafka, volumes: [mount('keys', '/keys'), mount('logs', '/logs')] },
    app: { volumes_from: ['kafka:ro', 'db'], volumes: [mount('own', '/logs')] },
    db,
  });
  expect(model.services.app).toEqual({
    volumes_from: ['db'],
    volumes: [{ ...mount('keys', '/keys'), read_only: true }, mount('own', '/logs')],
  });
});

test('a command finds the copy and the test cluster at the published ports, and never the original', async () => {
  const { localPorts, dependencies, gaps } = await plan(
    {
      kafka,
      db,
      registry: { image: 'confluentinc/cp-schema-registry', depends_on: { kafka: {} }, ...publish(8081) },
      ui: { image: 'kafbat/kafka-ui', ...publish(8080) },
      cloud: { privileged: true, ...publish(4566) },
      api: { build: {}, depends_on: { kafka: {} } },
    },
    { store: 'db', dependencies: ['http://localhost:8081'] },
  );
  expect(localPorts.map(({ port, leadsTo, service }) => [port, leadsTo, service])).toEqual([
    [19092, 'kafka', 'kafka'],
    [15432, 'copy', 'db'],
    [8081, 'copy', 'registry'],
    [4566, 'nothing', 'cloud'],
  ]);
  expect(dependencies).toEqual(['registry']);
  expect(gaps.join().match(/\w+ starts beside/g)).toEqual(['api starts beside']);
});

test('a file with only Kafka leads a command to the test cluster', async () => {
  const { model, localPorts } = await plan({ kafka }, {});
  expect(model.services).toEqual({});
  expect(localPorts).toMatchObject([{ port: 19092, leadsTo: 'kafka' }]);
});

test.each<[string, Services]>([
  ['db publishes no fixed port', { db: { ports: [{ target: 5432 }] } }],
  ['db and old both publish port 15432', { db, old: db }],
])('a project is refused for a command: %s', async (message, services) => {
  await expect(plan({ kafka, ...services }, { store: 'db' })).rejects.toThrow(message);
});

test.each<[Role, string, ComposeService]>([
  ['job', 'provisioning', { image: 'apache/kafka:3.9.2', command: ['bash', '/make.sh'] }],
  ['job', 'prepare', { image: 'confluentinc/cp-kafka', command: ['/make.sh'] }],
  ['job', 'db-migrate', { image: 'postgres', command: ['psql'] }],
  ['job', 'shell', { build: {}, command: ['sleep', 'infinity'] }],
  ['tool', 'lag', { image: 'seglo/kafka-lag-exporter' }],
  ['tool', 'browser', { image: 'somebody/topics-ui' }],
  ['tool', 'kafka-exporter', { build: {} }],
  ['server', 'sql', { image: 'confluentinc/cp-ksqldb-server' }],
  ['store', 'test-db', { image: 'postgres' }],
  ['store', 'sql', { image: 'mcr.microsoft.com/mssql/server' }],
  ['connect', 'cdc', { image: 'debezium/connect', environment: { BOOTSTRAP_SERVERS: 'kafka:9092' } }],
  ['application', 'order-manager', { build: {}, image: 'order-manager' }],
  ['application', 'app', { image: 'bitnami/node', command: ['sh', '-c', 'npm run migrate && npm start'] }],
])('%s is the role of %s with %j', (role, name, service) => {
  expect(classifyService(name, { services: { [name]: service } })).toBe(role);
});
