/**
 * Every key of the project file, with every command and the library: it changes what would be done, or the
 * output says that it does not. The keys and the commands come from their definitions.
 */

import { writeFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { EnvironmentError } from '../../../src/base/errors.ts';
import * as engine from '../../../src/drivers/docker/engine/engine.ts';
import * as environment from '../../../src/drivers/docker/environment.ts';
import * as kafkaImage from '../../../src/drivers/docker/images/kafka-image.ts';
import * as proxyImage from '../../../src/drivers/docker/images/toxiproxy-image.ts';
import type { CommandName } from '../../../src/entry/commands/definitions/index.ts';
import { runProgram } from '../../../src/entry/commands/program.ts';
import { commands, getUse } from '../../../src/entry/extensions.ts';
import * as background from '../../../src/entry/library/background.ts';
import { runExperiments } from '../../../src/entry/library/run-experiments.ts';
import * as compose from '../../../src/features/service/compose/command.ts';
import * as watching from '../../../src/jobs/watch/plan.ts';
import { watchCluster } from '../../../src/jobs/watch/watch-cluster.ts';
import { intact } from '../../../src/runner/experiment/expectation.ts';
import { parseExperiment } from '../../../src/runner/experiment/experiment.ts';
import { listOptions } from '../../../src/session/options/option.ts';
import * as optionValues from '../../../src/session/options/values.ts';
import { type Commands, listKeys, listSections } from '../../../src/session/project/option-keys.ts';
import { ownKeys } from '../../../src/session/project/read-file.ts';
import { selectValues } from '../../../src/session/project/select-values.ts';
import * as session from '../../../src/session/session.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { enterProject, teamFiles } from './in-project.ts';
import '../../with-extensions.ts';

afterEach(() => void vi.restoreAllMocks());

const service = { 'service-command': './billing', input: 'orders', output: 'invoices' };
const inCompose = { compose: 'compose.yaml', service: 'billing', input: 'orders', output: 'invoices' };
const load = { load: '1MB/s' };

/** A value that differs from the default, and the keys that it needs. Other keys get one by type. */
const samples: Record<string, [value: unknown, needs?: object]> = {
  suite: ['smoke'],
  clusters: ['fresh'],
  mode: ['kraft-combined'],
  kafka: ['3.9.1'],
  zones: [3],
  zookeepers: [5],
  set: ['controller:broker.session.timeout.ms=6000', { mode: 'kraft' }],
  security: ['SSL'],
  cluster: ['cluster.yaml'],
  'broker-config': ['server.properties'],
  topics: ['topics.txt'],
  racks: [{ 1: 'a', 2: 'b', 3: 'c' }, { topics: 'topics.txt' }],
  'client-config': ['client.properties'],
  client: ['kafkajs'],
  'service-client': ['librdkafka', service],
  'advice-for': ['clients'],
  since: ['nights', service],
  acks: [1],
  'interval-ms': [70],
  load: ['2MB/s'],
  data: ['10MB', load],
  'record-size': ['2kB', load],
  'load-partitions': [5, load],
  'load-consumers': [2, load],
  capacity: ['20MB/s', load],
  'service-command': ['./other', service],
  'service-health': [
    'http://127.0.0.1:3000/ready',
    { 'service-command': './billing', 'service-health': 'http://127.0.0.1:3000' },
  ],
  'built-in-service': ['streams'],
  compose: ['other.yaml', inCompose],
  'compose-up': ['db', inCompose],
  service: ['db', inCompose],
  store: ['db', inCompose],
  dependency: ['db', inCompose],
  input: ['payments', service],
  output: ['receipts', service],
  'output-command': ['cat invoices.txt', service],
  results: ['3-per-input', service],
  'after-start': [['./migrate'], service],
  'input-command': ['./order {id}', { 'service-command': './billing', output: 'invoices' }],
  'returned-id': ['id', { ...service, input: 'http://127.0.0.1:1/orders' }],
  'dead-letters': ['orders.DLT', service],
  record: ['{"order":"{id}"}', service],
  'record-key': ['{uuid}', service],
  'record-header': ['trace: {uuid}', service],
  'record-schema': ['order.proto', service],
  'schema-registry': ['http://127.0.0.1:8081', { ...service, 'record-schema': 'order.proto' }],
  expect: ['at-least-once', service],
  'allow-host': ['db.invalid', service],
  'any-order': [true, service],
  'input-rate': [7, service],
  patience: ['7s', service],
  instances: [2, service],
  'no-aborted-input': [true, service],
  'mirror-config': ['mm2.properties'],
  'mirror-version': ['3.9.2'],
  alerts: ['rules.yml'],
  'max-outage': ['17s'],
  'max-planned-outage': ['4s'],
  suites: [{ merge: ['kill-follower'] }],
  limits: [{ 'replication.isrShrinks': 20 }],
  uses: [{ transactions: true }, { kafka: '4.4.0', 'broker-config': 'server.properties' }],
  accept: [{ all: { topics: ['audit'], why: 'one replica on purpose' } }],
};
const byType: Record<string, unknown> = {
  switch: true,
  '<n>': 5,
  '<duration>': '7s',
  '<dir>': 'nights',
  '<image>': 'ours:3.9.2',
};

const keys = [...listKeys(commands.run!).keys(), ...ownKeys];
const findSample = (key: string) =>
  samples[key] ?? [byType[listKeys(commands.run!).get(key)?.option.takes ?? 'switch']];

/** They act only while runs are executed, so it is enough here that the command receives them. */
const whileRunning = ['parallel', 'no-retry', 'keep', 'clusters', 'alerts', 'verbose', 'json'];

const argumentsOf: Record<string, (key: string) => string> = {
  run: (key) =>
    ({ suite: '', suites: '--suite merge', 'longest-pause': 'broker-pauses' })[key] ?? chooseExperiment(key),
  sweep: (key) => `${chooseExperiment(key)} --set broker:num.io.threads=2,4`,
  bisect: () => 'kill-leader --good 4.3 --bad 4.4',
  clients: () => 'kill-leader',
  alerts: () => 'rules.yml',
  upgrade: (key) => `--to 4.4.0 ${key === 'kafka' ? '' : '--from 3.9.2'}`,
  watch: () => '127.0.0.1:1',
  recommend: (key) =>
    ({ 'max-outage': '', accept: '--max-outage 15s --topics weak.yaml' })[key] ??
    '--max-outage 15s --verbose',
};
const chooseExperiment = (key: string) =>
  key.startsWith('mirror') ? 'region-lost' : key === 'max-planned-outage' ? 'brokers-restart' : 'kill-leader';

/** Stops each command where it would need Docker or a cluster, and collects what it would have done. */
function interceptPlans() {
  const plans: unknown[] = [];
  const stop = (...plan: unknown[]): never => {
    plans.push(plan);
    throw new EnvironmentError('stopped by the test');
  };
  const bare = parseExperiment({ name: 'watch', shows: 'x', method: [], expectations: intact }, 'watch');
  const open = { boot: (cluster: unknown) => cluster, run: stop, async [Symbol.asyncDispose]() {} };
  vi.spyOn(session, 'describeSession').mockImplementation(async (...plan) => ({
    text: `${plans.push(plan)}`,
    status: 0,
  }));
  vi.spyOn(session, 'openSession').mockResolvedValue(open as never);
  vi.spyOn(environment, 'prepareEnvironment').mockImplementation(stop);
  vi.spyOn(background, 'startInBackground').mockImplementation(stop);
  vi.spyOn(watching, 'planWatch').mockImplementation((request) => stop(request, request.setup!.equip(bare)));
  vi.spyOn(engine, 'connectEngine').mockResolvedValue({ version: () => ({}) } as never);
  vi.spyOn(proxyImage, 'findToxiproxyImage').mockResolvedValue('');
  vi.spyOn(kafkaImage, 'findKafkaImage').mockImplementation(stop);
  vi.spyOn(optionValues, 'chooseSeed').mockImplementation((seed) => seed ?? 1);
  vi.spyOn(compose, 'runCompose').mockResolvedValue();
  vi.spyOn(compose, 'readComposeFile').mockResolvedValue({
    services: { kafka: { image: 'kafka' }, billing: {}, db: {} },
  });
  return plans;
}

const config = 'kafka-chaos.yaml';
type Start = (key: string, say: (line: string) => void) => Promise<unknown>;

const startCommand =
  (name: string): Start =>
  async (key, say) => {
    const hasDryRun = listOptions((commands as Commands)[name]!.options!).some(([each]) => each === 'dryRun');
    const words = `${name} ${argumentsOf[name]?.(key) ?? ''} ${hasDryRun ? '--dry-run' : ''}`
      .trim()
      .split(/ +/);
    using _ = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
      say(`${text}`);
      return true;
    });
    await runProgram(words, terminalOf(say));
  };

const entrances: [string, Start][] = [
  ...listSections(commands).map((name): [string, Start] => [name, startCommand(name)]),
  ['runExperiments', (key, onProgress) => runExperiments([chooseExperiment(key)], { config, onProgress })],
  ['watchCluster', (_, onProgress) => watchCluster('127.0.0.1:1', { config, onProgress })],
];

test.each(entrances)(
  '%s uses each key, or names it',
  async (name, start) => {
    enterProject({
      ...teamFiles,
      'server.properties': 'broker.session.timeout.ms=20000\n',
      'mm2.properties': 'clusters=a,b\na->b.enabled=true\noffset.lag.max=5\n',
      'order.proto': 'syntax = "proto3"; message Order { string id = 1; }',
      'weak.yaml': '- { name: audit, partitions: 1, replicationFactor: 1 }',
      'rules.yml': 'groups: [{ name: a, rules: [{ alert: Down, expr: up == 0 }] }]',
    });
    const plans = interceptPlans();
    const observe = async (key: string, file: object) => {
      // A file without keys is refused.
      writeFileSync(config, stringify({ suites: {}, ...file }));
      const lines: string[] = [];
      await start(key, (line) => lines.push(line)).catch((error) => lines.push(error.message));
      const [using = '', ...output] = lines;
      expect(using).toMatch(/^using kafka-chaos.yaml/);
      return { unused: using.split(/[\s,]+/), effect: JSON.stringify([plans.splice(0), output]) };
    };
    // Otherwise a difference would prove nothing.
    expect(await observe('', {})).toEqual(await observe('', {}));

    const options = listKeys((commands as Commands)[name] ?? { summary: '' });
    const effectsWithout = new Map<string, Promise<string>>();
    const observeWithout = (key: string, needs: object) =>
      effectsWithout.getOrInsertComputed(
        JSON.stringify([(argumentsOf[name] ?? chooseExperiment)(key), needs]),
        async () => (await observe(key, needs)).effect,
      );
    const silent: string[] = [];
    for (const key of keys) {
      const [value, needs = {}] = findSample(key);
      expect(value, `add a sample for ${key}`).toBeDefined();
      const { unused, effect } = await observe(key, { ...needs, [key]: value });
      if (unused.includes(key) || (whileRunning.includes(key) && options.has(key))) continue;
      // The library prints no known defects, but stores them with the results.
      if (name === 'runExperiments' && key === 'uses') continue;
      if (effect === (await observeWithout(key, needs))) silent.push(key);
    }
    expect(silent).toEqual([]);
  },
  120_000,
);

test.each(listSections(commands))('%s receives each key of its own section, or names it', async (command) => {
  const options = listKeys((commands as Commands)[command]!);
  const names = Array.from(options.values(), ({ name }) => name);
  const values: Record<string, unknown> = { set: ['broker:a=1'], mode: ['kraft'], study: 'replica-lag' };
  for (const [key, { name }] of options) {
    const entry = { name, key, value: values[name] ?? '3.9.2', line: 1, section: command };
    const file = { path: config, suites: {}, limits: {}, accept: {}, entries: [entry] };
    const { values: received, project } = await selectValues(file, getUse(command as CommandName), names, {});
    expect(name in received || project.set.length > 0 || project.unused.includes(key), key).toBe(true);
  }
});
