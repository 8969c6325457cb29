/** Which faults can hit which kind of service. */

import { expect, test } from 'vitest';
import { explainLocalData } from '../../../src/features/service/run/experiment/service-commands.ts';
import { findLinks } from '../../../src/model/cluster/link-targets.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import type { Experiment } from '../../../src/runner/experiment/experiment.ts';
import { explainUnfit } from '../../../src/runner/experiment/fits.ts';
import { listFaults } from '../../../src/runner/method.ts';
import { addLinks, plan } from '../../../src/runner/suite/plan.ts';
import type { Flags } from '../../../src/session/installed.ts';
import { loadExperiments } from '../../../src/session/options/arguments.ts';
import { readWorkloadFlags } from '../../../src/session/options/workload.ts';
import { explainUnsuitable } from '../../../src/session/select-experiments.ts';
import '../../with-extensions.ts';

const sink = { input: 'orders', outputCommand: 'cat rows' };

async function equip(name: string, options: Flags): Promise<Experiment> {
  return (await readWorkloadFlags(options)).addWorkload((await loadExperiments([name]))[0]!);
}

async function planRun(name: string, options: Flags, security = 'PLAINTEXT') {
  const cluster = { modes: ['kraft'], kafkaVersion: '3.9.2', sizes: {}, settings: { cluster: { security } } };
  return plan([await equip(name, options)], cluster as never)[0]!;
}

test('the output of a sink is held back at its store', async () => {
  const { method } = await equip('service-dies-before-output', {
    ...sink,
    compose: ['c.yaml'],
    service: 'a',
    store: 'db',
  });
  expect(listFaults(method).map(({ fault }) => fault)).toEqual(['hold-output', 'kill-service']);
});

test('beside its Compose project, a command has links of its own, and its store can be frozen', async () => {
  const options = { ...sink, compose: ['c.yaml'], serviceCommand: './sink', store: 'db' };
  const { method } = await equip('service-dies-before-output', options);
  expect(listFaults(method).map(({ fault }) => fault)).toEqual(['pause-store', 'kill-service']);
  expect((await planRun('store-is-away', options)).sizes).toMatchObject({
    serviceLinks: 'service',
    hasNeighbours: true,
  });
});

test('behind an API, only the output topic is held back, so that the worker has records to lose', async () => {
  const { method } = await equip('service-dies-before-output', {
    compose: ['c.yaml'],
    service: 'worker',
    input: 'http://api/orders',
    output: 'invoices',
  });
  expect(listFaults(method)[0]!.with).toMatchObject({ topic: 'invoices' });
});

test.each([
  ['service-dies-before-output', { ...sink, serviceCommand: './sink' }, 'only with --compose and --store'],
  ['service-wrong-password', { ...sink, compose: ['c.yaml'], service: 'a', store: 'db' }, 'cannot hit them'],
  [
    'dependency-is-away',
    { ...sink, compose: ['c.yaml'], service: 'a', store: 'db' },
    'it needs either --dependency or --schema-registry',
  ],
  ['dependency-is-away', { ...sink, serviceCommand: './sink', dependency: 'prices' }, 'requires --compose'],
  [
    'partitions-are-added',
    { serviceCommand: './api', input: 'http://127.0.0.1:1/', output: 'orders' },
    'knows no topic',
  ],
  [
    'store-is-away',
    { compose: ['c.yaml'], service: 'a', store: 'db', inputCommand: 'db: add {id}', output: 'orders' },
    'the input command needs the store',
  ],
  ['store-is-away', { compose: ['c.yaml'], service: 'a', input: 'a', output: 'b' }, 'only with --store'],
  ['send-is-rejected', { ...sink, serviceCommand: './sink' }, 'knows no topic that your service writes'],
  ['dependency-hangs', { ...sink, compose: ['c.yaml'], service: 'a', store: 'db' }, 'it needs --dependency'],
  ['store-is-away', {}, 'only with --compose and --store'],
  [
    'record-is-invalid',
    { serviceCommand: './api', input: 'http://127.0.0.1:1/', output: 'orders' },
    'knows no topic',
  ],
  [
    'service-crashes',
    { ...sink, compose: ['c.yaml'], serviceCommand: 'docker compose up -d; ./sink' },
    'your own project',
  ],
  [
    'service-crashes',
    { ...sink, compose: ['c.yaml'], serviceCommand: './sink', service: 'a' },
    'both name your service',
  ],
  ['service-crashes', { ...sink, serviceCommand: 'docker run sink' }, 'or use --compose'],
  ['service-crashes', { ...sink, compose: ['c.yaml'], service: 'a' }, 'requires --store'],
])('%s is refused with %j', async (name, options, reason) => {
  await expect(planRun(name, options)).rejects.toThrow(reason);
});

test.each([
  ['service-dies-before-output', 'SSL', 'decrypted'],
  ['service-dies-before-output', 'PLAINTEXT', 'service'],
  ['service-crashes', 'SSL', undefined],
  ['broker-crashes', 'SSL', undefined],
])('%s with %s gives a built-in service these links: %s', async (name, security, links) => {
  expect((await planRun(name, {}, security)).sizes.serviceLinks).toBe(links);
});

const relay = { serviceCommand: './relay', input: 'orders', output: 'invoices' };

test.each([
  ['./relay', 'decrypted'],
  ['docker run --network host relay', undefined],
])('with TLS, "%s" gets these links: %s', async (serviceCommand, links) => {
  expect((await planRun('broker-crashes', { ...relay, serviceCommand }, 'SSL')).sizes.serviceLinks).toBe(
    links,
  );
});

test.each([
  ['wrong-certificate', 'SASL_SSL:PLAIN', undefined],
  ['revoke-access', 'SSL', undefined],
  ['revoke-access', 'SASL_SSL:PLAIN', 'decrypted'],
])('the fault %s with %s still hits the service, on these links: %s', async (fault, security, links) => {
  const { experiment, settings, sizes } = await planRun('service-crashes', relay, security);
  const method = [{ do: 'inject', fault, target: 'cluster', with: {} }] as never;
  const run = {
    experiment: { ...experiment, method },
    settings,
    sizes: { ...sizes, serviceLinks: undefined },
  };
  expect(addLinks(run).sizes.serviceLinks).toBe(links);
});

test('an unknown schema id is written only with a schema registry', async () => {
  const withRegistry = { ...relay, schemaRegistry: 'http://127.0.0.1:1', recordSchema: 'order.avsc' };
  const listOddities = async (options: Flags) =>
    listFaults((await equip('records-are-unusual', options)).method).map((use) => use.with.is);
  expect(await listOddities(relay)).toEqual(['tombstone', 'empty-value', 'keyless', 'empty-object']);
  expect(await listOddities(withRegistry)).toContain('unknown-schema');
});

test.each([
  [undefined, undefined],
  [2, undefined],
  [1, '--instances 1 says that your service runs only once'],
])('with --instances %s, a suite skips a further instance because of: %s', async (instances, reason) => {
  const [experiment] = await loadExperiments(['instance-joins-and-leaves']);
  const service = { start: 'command', input: 'topics' };
  const setup = { clients: [], service } as never;
  expect(explainUnsuitable(experiment!, { ...relay, instances } as never, setup)).toBe(reason);
});

test.each([
  [{ outputCommand: 'app: sqlite3 /data/db .dump' }, true],
  [{ outputCommand: 'curl -f http://app:8080/orders' }, true],
  [{ outputCommand: 'curl -f http://app:8080/orders', store: 'db' }, false],
  [{ outputCommand: 'db: psql' }, false],
])('with %j, an instance may hold the results: %s', (fields, mayHold) => {
  expect(explainLocalData({ ...fields, composeService: 'app' }) !== undefined).toBe(mayHold);
});

test('a fault of a named link of the clients also hits the service', async () => {
  const topology = createTopology('kraft', (await planRun('service-crashes', {})).sizes);
  const links = findLinks({ link: 'clients->broker-2' }, topology, () => []);
  expect(links.map(({ name }) => name)).toEqual(['clients->broker-2', 'service->broker-2']);
});

test.each([
  [relay, ['kill'], false],
  [{ ...relay, input: 'http://127.0.0.1:1/' }, ['kill'], true],
  [{ ...sink, compose: ['c.yaml'], service: 'a', store: 'db' }, ['kill', 'change-address'], false],
])('with %j, all-brokers-crash injects %j, and judges an API: %s', async (options, faults, hasApi) => {
  const { method, expectations } = await equip('all-brokers-crash', options);
  expect(listFaults(method).map(({ fault }) => fault)).toEqual(faults);
  const measures = expectations.map(({ measure }) => measure);
  expect(measures.includes('service.requests.timedOut')).toBe(hasApi);
  expect(measures).not.toContain('outages.untilHealed');
});

test.each([
  ['partitions-are-added', 'permanently changes the topics'],
  ['offsets-are-out-of-range', 'permanently changes the topics'],
  ['topic-appears-late', 'permanently changes the topics'],
  ['record-is-invalid', 'other consumers of your input topic'],
  ['records-are-unusual', 'other consumers of your input topic'],
  ['record-arrives-twice', 'other consumers of your input topic'],
  ['send-is-rejected', 'cannot tell the requests of your service'],
  ['service-freezes', 'cannot tell the requests of your service'],
  ['service-coordinator-dies', 'cannot tell the transactions of your service'],
])('%s is refused on an existing cluster', async (name, reason) => {
  const [experiment] = await loadExperiments([name]);
  const cluster = { topology: createTopology('kraft', (await planRun(name, relay)).sizes) };
  expect(explainUnfit(experiment!, cluster as never)).toContain(reason);
});

test('the inputs for a topic of an existing cluster need a template', async () => {
  const options = { ...relay, cluster: 'cluster.yaml' };
  await expect(readWorkloadFlags(options)).rejects.toThrow(/every consumer of .* --record/);
  await expect(readWorkloadFlags({ ...options, record: '{"order":"{id}"}' })).resolves.toBeDefined();
});

test.each([
  ['all-brokers-crash', 'cluster.yaml', true],
  ['service-starts-without-kafka', 'cluster.yaml', true],
  ['broker-stops-while-idle', 'cluster.yaml', false],
  ['all-brokers-crash', undefined, false],
])('a suite skips %s with --cluster %s: %s', async (name, cluster, isSkipped) => {
  const [experiment] = await loadExperiments([name]);
  const reason = explainUnsuitable(
    experiment!,
    { ...relay, cluster } as never,
    { clients: [], service: { start: 'command', input: 'topics' } } as never,
  );
  expect(reason).toEqual(
    isSkipped ? expect.stringContaining('more nodes than your cluster can tolerate') : undefined,
  );
});
