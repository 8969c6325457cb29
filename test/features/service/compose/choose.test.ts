import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isolateProject } from '../../../../src/features/service/compose/isolate.ts';
import type { ComposeModel, ComposeService, Mount } from '../../../../src/features/service/compose/model.ts';
import { selectServices } from '../../../../src/features/service/compose/plan.ts';
import { createFolder } from '../../../jobs/init/folder.ts';

type Services = ComposeModel['services'];

const bus = {
  image: 'apache/kafka',
  environment: { KAFKA_LISTENERS: 'PLAINTEXT://:9092,SASL_SSL://:9095', KAFKA_ZOOKEEPER_CONNECT: 'zk:2181' },
};
const plan = (services: Services, up?: string[]) =>
  selectServices(
    { file: 'compose.yaml', service: 'app', urls: [], up },
    {
      services: { bus, zk: { image: 'zookeeper' }, app: {}, ...services },
      configs: { inline: { content: 'to=bus:9095' } },
    },
    new AbortController().signal,
  );
const bind = (source: string, target: string) => ({ type: 'bind', source, target });
const collector = { image: 'otel/opentelemetry-collector', volumes: [bind('/', '/machine')] };

test.each<[string, Services, string[]?]>([
  ['app,db,migrate', { db: {}, migrate: {}, ui: { image: 'kafbat/kafka-ui:1' }, 'load-generator': {} }],
  ['app,ui', { app: { environment: { CHARTS: 'http://ui' } }, ui: { image: 'grafana/grafana' } }],
  ['app,db,seed', { db: {}, seed: { depends_on: { db: {} } }, mail: {} }, ['seed', 'bus']],
  ['zk,app', { app: { environment: { LOCKS: 'zk:2181' } } }, ['app']],
  ['app', { app: { environment: bus.environment } }],
  ['app', { app: { depends_on: { collector: {} } }, collector }],
])('starts %s of %j', async (started, services, up) => {
  expect(Object.keys((await plan(services, up)).model.services).join()).toBe(started);
});

test('says what does not start, and which of it is dialed', async () => {
  const { gaps } = await plan({ app: { command: ['--db=db:5432'] }, db: {}, mail: {} }, ['app']);
  expect(gaps.join('\n')).toMatch(/: db, mail\n.*address of db;/);
});

test.each<[string, ComposeService, Services?]>([
  ['bus:9095 in TO, which is a SASL_SSL', { environment: { TO: 'bus:9095' } }],
  ['use bus:9092 with PLAINTEXT', { environment: { BUS_HOST: 'bus', BUS_PORT: '9095' } }],
  ['in the config inline', { configs: [{ source: 'inline' }] }],
  ['in its command', { command: ['nc -z bus 9095'] }],
  ['does not register there', { command: ['kafka-topics --zookeeper zk:2181 --list'] }],
  ["Redpanda's schema registry", { command: ['--registry=http://bus:8081'] }, { bus: { image: 'redpanda' } }],
])('refuses an address: %s', async (message, app, others) => {
  await expect(plan({ app, ...others })).rejects.toThrow(message);
});

test('reads the mounted files that a service names, without their comments', async () => {
  const volumes = [bind(createFolder({ tls: 'to=bus:9095', plain: '# to=bus:9095' }), '/conf')];
  await expect(plan({ app: { volumes, command: ['/conf/tls'] } })).rejects.toThrow('bus:9095');
  expect((await plan({ app: { volumes, command: ['/conf/plain'] } })).gaps).toEqual([]);
});

test.each<Services>([
  { audit: { environment: { TO: 'bus:9095' } } },
  { app: { environment: { TO: 'bus:9092', TO_TLS: 'bus:9095' } } },
  { app: { environment: { JMX: 'bus:9999' } } },
])('only notes the address of %j', async (services) => {
  expect((await plan(services)).gaps).toEqual([expect.stringMatching(/has bus:9\d+ in/)]);
});

test('serves a bootstrap port that the file does not declare', async () => {
  expect((await plan({ app: { environment: { BROKERS: 'bus:7000' } } })).kafka.ports).toEqual([9092, 7000]);
});

test('a job may create a topic that exists', async () => {
  const { model } = await plan({ job: { command: ['sh', '-c', 'kafka-topics --create; tar --create'] } });
  expect(model.services.job!.command![2]).toBe('kafka-topics --create --if-not-exists; tar --create');
});

test('services share their folders, but not the tag of a build', async () => {
  const folder = createFolder();
  const twin = { build: {}, volumes: [bind(folder, '/app'), bind(join(folder, 'absent'), '/app/keys')] };
  const { model, folders } = await plan({ app: twin, twin });
  const copy = isolateProject(model, { name: 'a', service: 'app', labels: {}, folders, engine: 'docker' });
  const shared = Object.keys(copy.volumes!).map((source) => ({ type: 'volume', source, read_only: false }));
  expect(copy.services).toMatchObject({ app: { volumes: shared }, twin: { volumes: shared } });
  expect(copy.services.app!.image).not.toBe(copy.services.twin!.image);
});

test.each<[string, ComposeService, Services?]>([
  ["Redpanda's schema registry", { environment: { URL: 'http://bus:8081' } }, { bus: { image: 'redpanda' } }],
  ['"npm ci" when it starts', { command: ['sh', '-c', 'npm ci && npm start'] }],
])('warns of what a service may not need: %s', async (message, app, others) => {
  expect((await plan({ app, ...others })).gaps.join()).toContain(message);
});

test('refuses a service that knows only a broker outside of the project', async () => {
  await expect(plan({ app: { environment: { BOOTSTRAP_SERVERS: 'bus.example.com:443' } } })).rejects.toThrow(
    /app has bus.example.com:443 in BOOTSTRAP_SERVERS, but .* cannot reach .* use bus:9092/,
  );
});

test.each<Services>([
  { app: { environment: { BROKERS: 'bus:9092', AUDIT_BROKERS: 'far.example.com:9092' } } },
  { app: { environment: { KAFKA_BROKERS: 'localhost:9092' } } },
  { app: { depends_on: { db: {} } }, db: { environment: { KAFKA_BROKERS: 'far.example.com:9092' } } },
])('only notes the outside broker of %j, which may be unused', async (services) => {
  expect((await plan(services)).gaps).toEqual([expect.stringContaining('cannot reach a broker there')]);
});

test.each<Services>([
  { app: { command: ['serve --bootstrap-servers $BUS --listen 0.0.0.0:9090'] } },
  { app: { environment: { KAFKA_URL: 'http://proxy.example.com:9092' } } },
  { app: { environment: { MQTT_BROKER: 'mqtt.example.com:1883' } } },
  { app: { environment: { KAFKA_BROKERS: 'proxy:9092' } }, proxy: {} },
  { app: { environment: { KAFKA_BROKERS: 'events:9092' }, links: ['bus:events'] } },
  { app: { environment: { KAFKA_BROKERS: 'localhost:9092' }, network_mode: 'service:bus' } },
])('finds no outside broker in %j', async (services) => {
  expect((await plan(services)).gaps).toEqual([]);
});

test.each([
  ['zk,app,db', { 'more/keeper.xml': '<node><host>zk</host></node>' }],
  [
    'app,db',
    { 'keeper.xml': '<!-- <host>zk</host> -->', 'compose.yaml': 'services: { zk: {} }', 'notes.md': 'zk' },
  ],
])('starts %s if a mounted folder has %j', async (started, files) => {
  const { model } = await plan({ db: { volumes: [bind(createFolder(files), '/etc/db')] } });
  expect(Object.keys(model.services).join()).toBe(started);
});

test('says that a folder with files starts empty, unless it is for logs or a database', async () => {
  const source = createFolder({ 'rates.csv': 'EUR,1' });
  const listGaps = async (mount: Mount): Promise<string[]> =>
    (await plan({ app: { volumes: [mount] } })).gaps;
  expect(await listGaps(bind(source, '/srv/data'))).toEqual([
    expect.stringMatching(/app starts with an empty .srv.data.*:ro/),
  ]);
  const harmless = [
    { ...bind(source, '/srv/data'), read_only: true },
    bind(source, '/srv/logs'),
    bind(source, '/var/lib/mysql'),
    bind(createFolder({ '.gitkeep': '' }), '/srv/data'),
    bind(join(source, 'missing'), '/srv/data'),
  ];
  for (const mount of harmless) expect(await listGaps(mount)).toEqual([]);
});
