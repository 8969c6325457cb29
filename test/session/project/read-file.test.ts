import { execSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { commands } from '../../../src/entry/extensions.ts';
import { loadProjectFile, readProjectFile } from '../../../src/session/project/read-file.ts';
import { enterProject, teamFiles, teamYaml } from './in-project.ts';
import '../../with-extensions.ts';

function read(content: string | Buffer) {
  enterProject({ 'our team/chaos.yaml': content, 'our team/ours.ts': teamFiles['ours.ts'] });
  const { entries, ...file } = readProjectFile('our team/chaos.yaml', commands);
  return { ...file, values: Object.fromEntries(entries.map(({ name, value }) => [name, value])) };
}

test('reads suites, limits and accepted weaknesses', () => {
  expect(read(teamYaml)).toMatchObject({
    suites: { merge: ['kill-leader', 'our team/ours.ts'] },
    limits: { 'recovery.fullIsrMs': 60_000, 'replication.isrShrinks': 20 },
    accept: { 'kill-leader': { maxOutageMs: 70_000, topics: ['audit', 'tmp-*'], why: 'Zoë’s decision' } },
  });
});

test('an unknown experiment in a suite gets the suggestions of a search', async () => {
  enterProject({ 'chaos.yaml': 'suites:\n  merge:\n    - quorum-loss\n' });
  await expect(loadProjectFile('chaos.yaml', commands)).rejects.toThrow(
    'chaos.yaml: line 3: there is no experiment "quorum-loss"; did you mean drop-quorum',
  );
}, 60_000);

test('the reason for an acceptance has no passwords and no commands for a terminal', () => {
  const { accept } = read('accept: { weak-acks: { why: "see \\e[31mhttps://me:x1@wiki/acks\\a" } }');
  expect(accept['weak-acks']!.why).toBe('see https://me:***@wiki/acks');
});

test.each([
  ['a byte-order mark and CRLF', `\ufeff${teamYaml.replaceAll('\n', '\r\n')}`],
  ['UTF-16', Buffer.from(`\ufeff${teamYaml}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\ufeff${teamYaml}`, 'utf16le').swap16()],
  ['tabs after colons and at line ends', teamYaml.replaceAll(': ', ':\t').replaceAll('\n', '\t\n')],
  ['mixed line ends, and none at the end', teamYaml.replace('\n', '\r\n').trim()],
  ['document markers', `---\n${teamYaml}---\n`],
])('a file with %s means the same', (_, saved) => {
  expect(read(saved)).toEqual(read(teamYaml));
});

test.each([
  ['kafka: 4.0', { kafka: '4.0.2' }],
  ['kafka: 3.10', { kafka: '3.10' }],
  ['input: [no, 010]', { input: 'no,010' }],
  ['mode: zk, KRaft', { mode: ['zk', 'kraft'] }],
  ['no-retry: True\nverbose: yes\nkeep: off', { retry: false, verbose: true }],
  ['set: topic:cleanup.policy=compact,delete', { set: ['topic:cleanup.policy=compact,delete'] }],
  ['topics: .\\conf\\topics.txt\nsince: /nights', { topics: 'our team/conf/topics.txt', since: '/nights' }],
  ['client: [java@b, ../client]', { client: 'java@b,./client' }],
  ['record: order.json', { record: 'our team/order.json' }],
  ['record: a\\b/{id}.json', { record: 'a\\b/{id}.json' }],
  ['alerts: [rules/*.yml]', { alerts: ['our team/rules/*.yml'] }],
  ['alerts: { gate: true }', { gate: true }],
  ['bisect: { good: 3.9, bad: new.properties }', { good: '3.9', bad: 'our team/new.properties' }],
])('reads %j', (text, values) => {
  expect(read(text).values).toEqual(values);
});

test.each(['', '# only a comment', '{}'])('%j does not stand for the defaults', (text) => {
  expect(() => read(text)).toThrow(/chaos\.yaml: the file (is empty|has no keys)/);
});

test("every program of the application starts in the file's folder", () => {
  const output = execSync(read('service-command: pwd & pwd; wait').values.serviceCommand as string, {
    encoding: 'utf8',
  });
  expect(output).toBe(`${resolve('our team')}\n`.repeat(2));
});

test.each([
  ['max-outgae: 15s', 2, 'did you mean max-outage?'],
  ['upgarde:\n  # upgarde\n  to: 4.4.0', 2, 'did you mean upgrade?'],
  ['upgrade:\n  form: 3.9.2', 3, 'did you mean from'],
  ['upgrade:\n\tto: 4.4.0', 3, 'Tabs'],
  ['upgrade: { to:4.4.0 }', 2, 'write "key: value"'],
  ['watch:\nservice-command: ./app', 2, 'watch is empty'],
  ['to: 4.4.0', 2, 'move it into the section upgrade'],
  ['clients: [java]', 2, 'did you mean client?'],
  ['up: { load: 1MB/s }', 2, 'not an option of "up"'],
  ['compare: { gate: true }', 2, 'takes no options'],
  ['yes: true', 2, 'never confirm'],
  ['explore: { yes: true }', 2, 'never confirm'],
  ['brokers: 5', 2, 'unique'],
  ['---\nbrokers: 5', 3, 'second YAML document'],
  ['seed:\n\nmode: zk', 2, 'has no value'],
  ['seed: ~', 2, 'has no value'],
  ['keep: maybe', 2, 'true or false'],
  ['max-outage: 15', 2, 'not a duration'],
  ['kafka: [3.9, 4.0]', 2, 'not a list'],
  ['service-command: python\u00a0billing.py', 2, 'no-break'],
  ['input: “orders”', 2, 'typographic quotes'],
  ["record: '{“id”:“{id}”}'", 2, 'typographic quotes'],
  ['record: {"id":"{id}"}', 2, 'single quotes'],
  ['since: "results\\nights"', 2, 'backslash'],
  ['since: C:\\nights', 2, 'Windows drive'],
  ['since: $HOME/nights', 2, 'not replaced'],
  ['set:\n  - broker:a=1\n  - brokr:a=1', 4, 'role:key=value'],
  ['set: [topic:cleanup.policy=compact,delete]', 2, 'role:key=value'],
  ['suites: { smoke: [kill-leader] }', 2, 'built-in suite'],
  ['suites:\n  merge:\n    - kill-leadr', 4, 'there is no experiment "kill-leadr"'],
  ['suites: { merge: [./gone.ts] }', 2, 'no file our team/gone.ts'],
  ['limits: { recovery.fullIsr: 60s }', 2, 'did you mean recovery.fullIsrMs'],
  ['limits: { recovery.fullIsrMs: 60 }', 2, 'not a duration'],
  ['limits: { replication.isrShrinks: 2s }', 2, 'not a number'],
  ['accept:\n  all:\n    max-outage: 1m', 3, 'without a reason'],
  ['accept:\n  all: { max-outage: 1m, of: brokers, why: x }', 3, 'choose one of kafka, clients, service'],
  ['accept:\n  all: { max-outage: 1m, of: [], why: x }', 3, 'is empty'],
  ['accept:\n  all: { topics: a, of: clients, why: x }', 3, 'add max-outage'],
  ['accept: { all: { why: known } }', 2, 'what is accepted'],
  ['accept: { all: { topics: a, why: old, and unused } }', 2, 'comma in quotes'],
])('refuses %j', (text, line, advice) => {
  const attempt = () => read(`brokers: 3\n${text}\n`);
  expect(attempt).toThrow(`our team/chaos.yaml: line ${line}: `);
  expect(attempt).toThrow(advice);
});
