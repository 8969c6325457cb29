/** What each command gets from the project file. */

import { mkdirSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import type { CommandName, Request } from '../../../src/entry/commands/definitions/index.ts';
import { loadCommand } from '../../../src/entry/commands/load-command.ts';
import { runProgram } from '../../../src/entry/commands/program.ts';
import { getUse } from '../../../src/entry/extensions.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import type { Planned } from '../../../src/runner/suite/plan.ts';
import type { Terminal } from '../../../src/session/options/command.ts';
import { addRepeatCommands } from '../../../src/session/repeat-command.ts';
import { resolveSetup } from '../../../src/session/team-setup.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { enterProject, teamFiles, teamYaml } from './in-project.ts';

afterEach(() => void vi.restoreAllMocks());

async function execute(line: string, yaml = teamYaml, others = {}) {
  enterProject({ ...teamFiles, ...others, 'kafka-chaos.yaml': yaml });
  mkdirSync('nights');
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const said: string[] = [];
  const status = await runProgram(
    line.split(' '),
    terminalOf((text) => said.push(text)),
  );
  return { status, said: said.join(' ').replaceAll('\n', ' '), printed: write.mock.calls.join('') };
}

/** Replaces the command by one that keeps its arguments. */
async function intercept(line: string, yaml?: string, others?: object) {
  const name = line.split(' ')[0] as CommandName;
  const command = vi.fn(async (_request: Record<string, unknown>, _terminal: Terminal) => 0);
  vi.spyOn(loadCommand, name).mockResolvedValue({ [name]: command } as never);
  const { status, said } = await execute(line, yaml, others);
  expect(status, said).toBe(0);
  const [request, terminal] = command.mock.lastCall!;
  return { request, terminal, said };
}

const [ofController, ofTopic] = ['controller:broker.session.timeout.ms=6000', 'topic:retention.ms=600000'];
const zk = 'kafka: 3.8.1\nmode: zk\nset: zookeeper:tickTime=1000';

test.each<[line: string, has: object, lacks: string, yaml?: string]>([
  [
    'run',
    { suite: 'smoke', serviceCommand: 'python billing.py', maxOutage: 15_000, retry: true },
    'to config',
  ],
  ['run --no-config', {}, 'kafka config'],
  ['run kill-leader --brokers 5', { brokers: 5 }, 'suite'],
  ['run --set broker:a=1', { set: [ofController, ofTopic, 'broker:a=1'] }, ''],
  [
    'run --built-in-service streams',
    { builtInService: 'streams' },
    'serviceCommand input output record expect',
  ],
  ['run --service-command ./fixed', { serviceCommand: './fixed', input: 'payments' }, ''],
  [
    'run --service-command ./b',
    { compose: ['.'], store: 'db' },
    '',
    'compose: .\nservice-command: ./a\nstore: db',
  ],
  ['run --service-command ./b', {}, 'compose service store', 'compose: .\nservice: a\nstore: db'],
  ['run --compose .', { serviceCommand: './a' }, '', 'service-command: ./a'],
  ['run --compose . --service b', { service: 'b' }, 'serviceCommand', 'service-command: ./a'],
  ['run --keep', { keep: true }, 'since'],
  ['run --image apache/kafka:4.3.1', { mode: ['kraft'] }, 'kafka'],
  ['run --mode zk', { kafka: '3.9.2', set: [ofTopic] }, ''],
  ['run --mode zk', { mode: ['zk'] }, 'kafka', 'kafka: 4.4.0'],
  ['run --kafka 4.4.0', { kafka: '4.4.0' }, 'mode set', zk],
  ['run', { retry: false, seed: 2 }, 'keep', 'run: { seed: 2, keep: no }\nseed: 1\nkeep: yes\nno-retry: yes'],
  [
    'run --cluster c.yaml',
    { set: [ofTopic], maxOutage: 15_000 },
    'kafka mode brokers zones security brokerConfig topics serviceCommand input output record load since yes',
  ],
  ['run --cluster c.yaml --service-command ./app', { serviceCommand: './app' }, 'input output'],
  [
    'run',
    { cluster: 'c.yaml' },
    'serviceCommand input',
    'run: { cluster: c.yaml, service-command: a, input: b, output: c }',
  ],
  ['upgrade', { from: '3.9.2', to: '4.4.0', input: 'payments' }, 'kafka'],
  ['upgrade --to kraft', { from: 'zk', kafka: '3.8.1', set: ['zookeeper:tickTime=1000'] }, 'mode', zk],
  ['upgrade --from 4.0.2', { from: '4.0.2' }, 'kafka mode', zk],
  ['upgrade', { from: '3.9.2', image: 'ours' }, '', 'kafka: 3.9.2\nimage: ours'],
  ['upgrade --from 4.0.2', {}, 'image', 'kafka: 3.9.2\nimage: ours'],
  ['upgrade --from 3.6.2 --to kraft', { from: '3.6.2' }, 'kafka image', 'kafka: 3.9.2\nimage: ours'],
  ['upgrade --to 4.4.0', {}, 'toImage', 'upgrade: { to: 4.3.2, to-image: ours }'],
  ['upgrade', { maxOutage: 5_000 }, '', 'max-outage: 15s\nmax-planned-outage: 5s'],
  ['watch a:1', { maxOutage: 5_000 }, '', 'max-planned-outage: 5s\nmax-outage: 15s'],
  ['run', { maxOutage: 15_000 }, '', 'max-outage: 15s\nmax-planned-outage: 5s'],
  [
    'upgrade --fault-in brokers=kill:broker-1',
    { maxOutage: 15_000 },
    '',
    'max-outage: 15s\nmax-planned-outage: 5s',
  ],
  ['upgrade', { maxOutage: 7_000 }, '', 'max-planned-outage: 5s\nupgrade: { max-outage: 7s }'],
  ['watch a:1 --input payments --output receipts', { expect: 'at-least-once' }, 'serviceCommand'],
  ['watch a:1 --input others --output receipts', {}, 'serviceCommand expect record'],
  ['upgrade', { serviceCommand: './app' }, '', 'service-command: ./app\napp-health: http://127.0.0.1:3000'],
  ['sweep kill-leader --set broker:a=1,2', { set: ['broker:a=1,2'], security: 'SSL' }, ''],
  ['sweep kill-leader', { set: ['broker:a=1,2'] }, '', 'set: broker:b=1\nsweep:\n  set: broker:a=1,2'],
  ['sweep --study zookeeper-session-timeout', { kafka: '3.9.2' }, 'mode set'],
  ['sweep --study replica-lag', { mode: ['zk'] }, '', 'mode: zk'],
  ['explore', { brokers: 4, serviceCommand: 'python billing.py', input: 'payments' }, 'suite'],
  ['bisect kill-leader --good 3.9 --bad 4.4', { zones: '3' }, 'kafka'],
  ['bisect kill-leader --good a --bad b', { kafka: '3.9.2' }, 'brokerConfig'],
  ['alerts rules.yml', { brokers: 4, security: 'SSL' }, 'suite'],
  ['up', { set: [ofController], topics: 'topics.txt' }, 'client'],
  ['setup', { kafka: '3.9.2' }, 'mode set'],
  ['watch a:1', { maxOutage: 15_000 }, 'serviceCommand input output record client clientConfig set'],
  ['watch a:1', { serviceCommand: './app' }, 'input', 'input: a\nwatch: { service-command: ./app }'],
  ['trend', {}, 'kafka mode'],
])('%s gets %j', async (line, has, lacks, yaml = teamYaml) => {
  const { request } = await intercept(line, yaml);
  expect(request).toMatchObject(has);
  expect(lacks.split(' ').filter((name) => name in request)).toEqual([]);
});

test.each([
  'run',
  'run kill-leader --mode zk',
  'run kill-leader --mode kraft-combined',
  'upgrade',
  'upgrade --from zk --to kraft',
  'sweep --study broker-session-timeout',
  'explore',
  'bisect kill-leader --good 3.9.2 --bad 4.4.0',
  'clients kill-leader',
  'alerts rules.yml',
])('one file works with %s', async (line) => {
  const rules = { 'rules.yml': 'groups: [{ name: a, rules: [{ alert: Down, expr: up == 0 }] }]' };
  const { status, said, printed } = await execute(`${line} --dry-run`, teamYaml, rules);
  expect(status, said).toBe(0);
  expect(said).toContain('using kafka-chaos.yaml');
  expect(printed).toContain('SSL');
});

test('names what it leaves out, and gives a sweep the settings separately', async () => {
  const { said, terminal } = await intercept('sweep --study zookeeper-session-timeout');
  expect(said).toBe(
    'using kafka-chaos.yaml, except for mode, max-outage, since, suite, suites, limits, controller:broker.session.timeout.ms',
  );
  expect(terminal.project?.set).toEqual([ofTopic]);
});

test.each(['attach a:1', 'compare a b', 'list', 'down', 'heal', 'clean'])(
  '%s works with a broken file',
  async (line) => {
    expect((await intercept(line, 'kafka: [')).terminal.project).toBeUndefined();
  },
);

test('two project files need a choice', async () => {
  const other = { 'kafka-chaos.yml': 'brokers: 7' };
  expect((await execute('run --dry-run', teamYaml, other)).said).toContain('choose one with --config');
  expect((await intercept('run --config kafka-chaos.yml', teamYaml, other)).request.brokers).toBe(7);
});

test.each([
  'zones: 1',
  'security: TLS',
  'kafka: 3.10',
  'load: fast',
  'client: jav',
  'record: gone.json',
  'set: broker:node.id=1',
])("the command's own error about %j has the line", async (text) => {
  const { status, said } = await execute('run kill-leader --dry-run', `seed: 1\n${text}`);
  expect(status).toBe(64);
  expect(said).toContain(`(kafka-chaos.yaml sets ${text.split(':')[0]} in line 2)`);
});

test.each([
  'set: ssl.key.password=Zq81-secret',
  'set: broker:ssl.key.password=Zq81-secret',
  'service-command: ./app --token Zq81-secret\napp-health: http://127.0.0.1:3000',
])('does not print the secret in %j', async (yaml) => {
  const { said, printed } = await execute('run kill-leader --dry-run', yaml);
  expect(said + printed).toContain('***');
  expect(said + printed).not.toContain('Zq81');
});

test("the report's command repeats one run of the team's suite", async () => {
  const yaml = `${teamYaml}repeat: 3\nout: tonight`;
  const { request, terminal } = await intercept('run --suite merge --set broker:a=1 --seed 5', yaml);
  const planned = [{ experiment: { name: 'ours' }, mode: 'kraft' } as Planned];
  const [run] = await addRepeatCommands(planned, terminal.typed, request as Request<'run'>, {
    kafkaVersion: '3.9.2',
  });
  expect(run!.command).toContain('--config kafka-chaos.yaml');
  expect((await intercept(run!.command!, yaml)).request).toEqual({
    ...request,
    experiment: ['./ours.ts'],
    suite: undefined,
    repeat: 1,
    out: 'tonight-repeated',
  });
});

test('says when the limit for crashes also applies to a planned change', async () => {
  expect((await intercept('upgrade')).said).toContain('add a stricter max-planned-outage');
  expect((await intercept('upgrade', `${teamYaml}max-planned-outage: 5s`)).said).not.toContain('stricter');
});

test('does not ask for a limit for planned changes in a rehearsal with a fault', async () => {
  expect((await intercept('upgrade --fault-in brokers=kill:broker-1')).said).not.toContain('stricter');
});

test('upgrade names the accepted weaknesses of other runs, so that a misspelt name shows', async () => {
  const { said } = await intercept('upgrade', 'accept: { upgrades: { max-outage: 1m, why: slow } }');
  expect(said).toContain('except for accept.upgrades');
});

test('a watch lists the parts of the project that it does not check', async () => {
  const { request, terminal } = await intercept('watch a:1 --client kafkajs');
  const { equip } = await resolveSetup(getUse('watch'), request, terminal);
  const { notChecked } = equip(await loadExperiment('none')).objectives!;
  expect(notChecked!.map(({ subject }) => subject)).toEqual(['your client settings', 'your service']);
});

test('an acceptance reaches the plan with the parties that it names', async () => {
  const yaml = 'max-outage: 15s\naccept: { all: { max-outage: 70s, of: [clients, service], why: slow } }';
  expect(JSON.stringify(await execute('run broker-hangs --dry-run', yaml))).toContain(
    'no outage of clients or service',
  );
});

test('an accepted internal topic does not block an upgrade', async () => {
  const files = { 'server.properties': 'offsets.topic.replication.factor=2\nmin.insync.replicas=2' };
  const yaml = 'kafka: 3.9.2\nbroker-config: server.properties\n';
  const accepted = `${yaml}accept: { all: { topics: __consumer_offsets, why: we commit rarely } }`;
  expect((await execute('upgrade --to 4.4.0 --dry-run', yaml, files)).status).toBe(1);
  expect((await execute('upgrade --to 4.4.0 --dry-run', accepted, files)).status).toBe(0);
});
