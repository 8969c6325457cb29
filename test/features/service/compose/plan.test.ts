import { once } from 'node:events';
import { symlinkSync, truncateSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findKafka } from '../../../../src/features/service/compose/brokers.ts';
import { isolateProject } from '../../../../src/features/service/compose/isolate.ts';
import type { ComposeModel, ComposeService } from '../../../../src/features/service/compose/model.ts';
import { selectServices } from '../../../../src/features/service/compose/plan.ts';
import { createFolder } from '../../../jobs/init/folder.ts';

type Services = ComposeModel['services'];

const kafka = { image: 'apache/kafka:4.0.0' };
const request = { file: 'compose.yaml', service: 'app', urls: [] };
const plan = (services: Services, changes = {}, topLevel = {}) =>
  selectServices(
    { ...request, ...changes },
    { services: { kafka, app: {}, ...services }, ...topLevel },
    new AbortController().signal,
  );
const copyApp = async (app: ComposeService) => {
  const { model, folders, leftOut } = await plan({ app });
  const { services, networks } = isolateProject(model, {
    name: 'copy',
    service: 'app',
    labels: {},
    folders,
    engine: 'docker',
  });
  return { app: services.app!, networks, folders, leftOut };
};
const bind = (source: string, target: string) => ({ type: 'bind', source, target });

test.each<[ComposeService, number[]]>([
  [kafka, [9092]],
  [
    { image: 'redpandadata/redpanda', command: ['redpanda', 'start', '--kafka-addr in://0.0.0.0:7000'] },
    [7000],
  ],
  [
    {
      image: 'our/own',
      environment: {
        KAFKA_CFG_ADVERTISED_LISTENERS: 'IN://bus:29092,OUT://localhost:9094',
        KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:SASL_SSL',
      },
    },
    [29092],
  ],
])('finds the broker %j among services that look like one', (bus, ports) => {
  const services = {
    bus: { ...bus, container_name: 'main-bus', depends_on: { zk: {} } },
    zk: { image: 'zookeeper' },
    'solr-keeper': { image: 'zookeeper' },
    topics: { ...kafka, command: ['sh', 'create.sh'] },
    connect: { image: 'confluentinc/cp-kafka-connect', command: ['/etc/confluent/docker/run'] },
    ui: { image: 'kafbat/kafka-ui' },
  };
  expect(findKafka({ services }, '')).toEqual({
    brokers: ['bus'],
    quorum: ['zk'],
    hostNames: ['bus', 'main-bus'],
    ports,
  });
});

test.each<[string, Services, object?]>([
  ['has no Kafka broker', { kafka: { image: 'rabbitmq' } }],
  ['several Kafka clusters', { other: { ...kafka, environment: { KAFKA_ZOOKEEPER_CONNECT: 'b:2181' } } }],
  ['accepts only SSL', { kafka: { environment: { KAFKA_ADVERTISED_LISTENERS: 'SSL://kafka:9093' } } }],
  ['app has network_mode: host', { app: { network_mode: 'host' } }],
  ['db uses "privileged"', { app: { depends_on: { db: {} } }, db: { privileged: true } }],
  ['app mounts /srv/db.sock', { app: { volumes: [bind('/srv/db.sock', '/db.sock')] } }],
  ['app mounts /proc', { app: { volumes: [bind('/proc', '/host/proc')] } }],
  ['app mounts engine', { app: { volumes: [{ type: 'npipe', source: 'engine', target: '/engine' }] } }],
  ['host.docker.internal in its command', { app: { command: ['--db=pg://host.docker.internal:1/a'] } }],
  ['laptop in DB', { app: { extra_hosts: ['laptop=host-gateway'], environment: { DB: 'laptop:5432' } } }],
  ['volumes of another container', { app: { volumes_from: ['container:db'] } }],
  ['fixed IP address', { app: { networks: { default: { ipv4_address: '192.0.2.1' } } } }],
  ['no service db besides Kafka; use one of these: app', {}, { store: 'db' }],
  ['is not a service of compose.yaml', {}, { urls: ['http://localhost:8080/orders'] }],
])('refuses a project: %s', async (message, services, changes) => {
  await expect(plan(services, changes ?? {})).rejects.toThrow(message);
});

test.each(['no_proxy', 'DJANGO_ALLOWED_HOSTS', 'CORS_ORIGINS', 'KAFKA_ADVERTISED_LISTENERS'])(
  'the name of the machine in %s is no connection to it',
  async (name) => {
    const { model } = await plan({ app: { environment: { [name]: 'localhost,host.docker.internal' } } });
    expect(Object.keys(model.services)).toEqual(['app']);
  },
);

test('a service that shares the env_file of the broker is no broker', async () => {
  const environment = { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092' };
  expect(
    (await plan({ kafka: { ...kafka, environment }, app: { build: {}, environment } })).kafka.brokers,
  ).toEqual(['kafka']);
});

test('leaves out other profiles, and what cannot be kept apart and is not needed', async () => {
  const { model, leftOut } = await plan({
    agent: { pid: 'host' },
    debug: { profiles: ['debug'] },
    cache: {},
  });
  expect(Object.keys(model.services)).toEqual(['app', 'cache']);
  expect(leftOut).toEqual(['agent does not start, because agent has pid: host']);
});

test('an optional dependency starts only if its profile is active, as in Compose', async () => {
  const depends_on = { seed: { required: false }, cache: { required: false } };
  const { model } = await plan({ app: { depends_on }, seed: { profiles: ['dev'] }, cache: {} });
  expect(Object.keys(model.services)).toEqual(['app', 'cache']);
});

test('the copy has none of the names, ports, tags and writable folders of the original', async () => {
  const folder = createFolder();
  const { model, folders } = await plan({
    app: {
      image: 'real-app',
      build: { tags: ['real-tag'] },
      depends_on: { kafka: {} },
      volumes: [bind(folder, '/app')],
    },
    job: { image: 'real-app', labels: { route: 'real-route' }, ports: [{ target: 80 }] },
    db: {
      container_name: 'pg',
      networks: { back: null },
      volumes: [bind(folder, '/var/lib/mysql')],
      tmpfs: ['/wal:size=1g'],
    },
  });
  const volumes = { data: { name: 'real-data', external: true, driver_opts: { device: '/real-disk' } } };
  const original = { ...model, name: 'real-shop', volumes, networks: { back: { name: 'real-net' } } };
  const labels = { owner: 'test' };
  const copy = isolateProject(original, {
    name: 'copy',
    service: 'app',
    store: 'db',
    labels,
    folders,
    engine: 'docker',
  });
  expect(JSON.stringify(copy)).not.toMatch(/real-|ports|container_name|tmpfs|"kafka"/);
  expect(copy).toMatchObject({
    networks: { back: { internal: true, labels } },
    volumes: { data: { labels } },
    services: {
      app: { labels, restart: 'no', volumes: [{ type: 'volume' }] },
      job: { image: copy.services.app!.image },
      db: {
        networks: { back: { aliases: ['db', 'pg'] } },
        volumes: [{ type: 'volume' }, { type: 'volume' }],
      },
    },
  });
});

test('only fields that are known to be safe are copied, and the others are named', async () => {
  const { app, leftOut } = await copyApp({
    mem_limit: '1g',
    field_of_the_future: 'host',
    cap_add: ['IPC_LOCK', 'SYS_ADMIN'],
    extra_hosts: ['laptop=host-gateway'],
    post_start: [{ command: ['seed'], privileged: true }],
    'x-team': 'billing',
  });
  expect(app).toMatchObject({ mem_limit: '1g', cap_add: ['IPC_LOCK'], post_start: [{ command: ['seed'] }] });
  expect(JSON.stringify(app)).not.toMatch(/future|laptop|privileged|billing/);
  expect(leftOut).toEqual([
    expect.stringMatching(/field_of_the_future.*SYS_ADMIN.*laptop.*post_start.privileged"$/),
  ]);
});

test('a service without networks is in a closed one', async () => {
  const { app, networks } = await copyApp({ networks: {} });
  expect(Object.keys(app.networks!)).toEqual(['default']);
  expect(networks).toMatchObject({ default: { internal: true } });
});

async function createFolderWithSocket() {
  const folder = createFolder({ 'db/notes': '' });
  const socket = join(folder, 'db/.s.PGSQL.5432');
  const server = createServer().listen(socket);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  symlinkSync(socket, join(folder, 'link'));
  return { folder, socket };
}

test('a mounted folder is copied without its sockets', async () => {
  const { folder, socket } = await createFolderWithSocket();
  const { app, folders, leftOut } = await copyApp({ volumes: [bind(folder, '/app')] });
  expect(app.volumes).toMatchObject([{ type: 'volume', read_only: false }]);
  expect(folders.get(folder)!.entries!.sort()).toEqual(['.', 'db', 'db/notes', 'link']);
  expect(leftOut).toEqual([expect.stringContaining(socket)]);
});

test('a socket is refused behind a link, and as a secret', async () => {
  const { folder, socket } = await createFolderWithSocket();
  await expect(copyApp({ volumes: [bind(join(folder, 'link'), '/db')] })).rejects.toThrow('app mounts');
  const secrets = { db: { file: socket } };
  await expect(plan({ app: { secrets: [{ source: 'db' }] } }, {}, { secrets })).rejects.toThrow(socket);
});

test('a folder that is too large to copy is never mounted instead', async () => {
  const folder = createFolder({ model: '' });
  const volumes = [bind(folder, '/app')];
  truncateSync(join(folder, 'model'), 5e8);
  expect((await copyApp({ volumes })).app.volumes).toMatchObject([{ type: 'volume' }]);
  truncateSync(join(folder, 'model'), 2e9);
  await expect(copyApp({ volumes })).rejects.toThrow(/too large to copy.*mount only the subfolders/s);
});

test('a dependency is another service of the project, given by its name or its URL', async () => {
  const url = 'http://registry:8081';
  const planWith = (...dependencies: string[]) =>
    plan({ registry: {}, prices: {} }, { urls: [url], dependencies });
  expect((await planWith('prices', 'registry', url)).dependencies).toEqual(['prices', 'registry']);
  await expect(planWith('app')).rejects.toThrow('cannot be its own dependency');
  await expect(planWith('kafka')).rejects.toThrow('has no service kafka besides Kafka');
});
