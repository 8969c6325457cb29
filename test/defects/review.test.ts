import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Defect } from '../../src/model/defects/defect.ts';
import { createDefect } from '../model/defects/entries.ts';
import { readHistory } from './history.ts';
import { type Labels, readLabels } from './labels.ts';
import { formatItem, formatReview, reviewHistory } from './review.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-defects-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ofBroker = 'core/src/main/scala/Broker.scala';
const ofProducer = 'clients/src/main/java/Producer.java';
const notesPath = 'docs/getting-started/upgrade.md';
const notes = `## Upgrading to 3.5.0
### Notable changes in 3.5.0
  * **Broker**
    * A setting
      was removed.
    * It repairs [KAFKA-102](https://example.com).
### Notable changes in 3.2.0
  * This is too old.
`;

/** The input of `git fast-import`, which makes the whole repository with one process. */
function describeRepository(): string {
  const commands: string[] = [];
  const toData = (text: string): string => `data ${text.length}\n${text}\n`;
  const getSignature = (): string => `Test <test@example.com> ${1_700_000_000 + commands.length} +0000`;
  const commit = (branch: string, subject: string, path = ofBroker, content = `${commands.length}`) =>
    commands.push(
      `commit refs/heads/${branch}\ncommitter ${getSignature()}\n${toData(subject)}M 644 inline ${path}\n${toData(content)}`,
    );
  const point = (ref: string, branch: string) =>
    commands.push(`reset refs/${ref}\nfrom refs/heads/${branch}\n`);

  commit('trunk', 'KAFKA-100: Older than 3.3 (#1)');
  point('heads/3.3', 'trunk');
  for (const branch of ['trunk', '3.3']) commit(branch, 'KAFKA-101: In every release (#2)');
  point('tags/3.3.0', '3.3');
  commit('trunk', 'KAFKA-103: Only on trunk (#3)');
  point('heads/3.4', 'trunk');
  commands.push(`tag 3.4.0\nfrom refs/heads/3.4\ntagger ${getSignature()}\n${toData('An annotated tag')}`);

  commit('3.4', 'KAFKA-102: Add a test (#4)', 'core/src/test/scala/BrokerTest.scala');
  point('tags/3.4.1', '3.4');
  commit('trunk', 'KAFKA-102: Backported (#5)');
  commit('3.4', 'KAFKA-102: Backported (#5)');
  commit('3.3', 'KAFKA-102 Backported [3.3] (#6)');
  point('tags/3.3.1', '3.3');
  point('tags/3.3.2-rc0', '3.3');

  commit('trunk', 'MINOR: Repair the producer (#7)', ofProducer);
  commit('3.4', 'MINOR: Repair the producer (#8)', ofProducer);
  commit('3.3', 'MINOR: Repair the producer (#9)');
  for (const branch of ['trunk', '3.4']) commit(branch, 'KAFKA-104: Reverted on a branch (#10)');
  commit('3.4', 'Revert "KAFKA-104: Reverted on a branch (#10)" (#11)');
  commit('trunk', 'KAFKA-105: Of Streams (#12)', 'streams/src/main/java/Task.java');
  commit('trunk', 'KAFKA-106: Of Connect (#13)', 'connect/runtime/src/main/java/Worker.java');
  commit('trunk', 'KAFKA-107: Of MirrorMaker (#14)', 'connect/mirror/src/main/java/Mirror.java');
  commit('trunk', 'Raise the version', 'gradle.properties', 'version=3.5.0-SNAPSHOT\n');
  commit('trunk', 'Write the notes', notesPath, notes);
  commit('3.4', 'Write the notes', notesPath, '### Notable changes in 3.4.2\n* A setting was removed.\n');
  // In a clone, the release branches exist only as those of origin.
  point('remotes/origin/3.4', '3.4');
  point('heads/3.4', '3.3');
  return commands.join('');
}

const clone = join(folder, 'kafka');
execFileSync('git', ['init', '--quiet', '--bare', clone]);
execFileSync('git', ['-C', clone, 'fast-import', '--quiet'], { input: describeRepository() });
const history = readHistory(clone);

const toLabels = (entries: Partial<Defect>[] = [], dismissed: string[] = []): Labels => ({
  defects: entries.map(createDefect),
  dismissed: new Map(dismissed.map((id) => [id, 'some.txt'])),
  problems: [],
});
const review = (...labels: Parameters<typeof toLabels>) => reviewHistory(history, toLabels(...labels));
const backported = { id: 'KAFKA-102', fixed: ['3.3.1', '3.4.2', '3.5.0'] };

test('lists each change of the main source once, with the first release of each line', () => {
  const { onReleaseBranches, onlyOnTrunk } = review().open;
  const [ofBranches, ofTrunk] = [onReleaseBranches, onlyOnTrunk].map((items) =>
    Object.fromEntries(items.map(({ id, releases }) => [id, releases.join(' ')])),
  );
  expect(ofBranches).toEqual({
    'KAFKA-102': '3.3.1 3.4.2 3.5.0',
    'PR-7': '3.4.2 3.5.0',
    'PR-9': '3.3.2',
    'KAFKA-104': '3.5.0',
    'PR-11': '3.4.2',
  });
  expect(ofTrunk).toEqual({ 'KAFKA-103': '3.4.0', 'KAFKA-107': '3.5.0' });
});

test('prints the ticket, the releases, the commit, its subject and its files', () => {
  expect(formatItem(review().findItem('KAFKA-102'))).toMatch(
    /^KAFKA-102 \[3.3.1 3.4.2 3.5.0]\n {2}[\da-f]{10} KAFKA-102: Backported \(#5\)\n {4}Broker.scala$/,
  );
});

test('lists an upgrade note once for all branches, until an entry has its tickets', () => {
  const removal = { text: 'A setting was removed.', releases: ['3.4.2', '3.5.0'] };
  expect(review([], ['KAFKA-102']).open.notes).toMatchObject([removal, { tickets: ['KAFKA-102'] }]);
  expect(review([backported]).open.notes).toMatchObject([removal]);
});

test('lists nothing when every item is in the catalogue or dismissed', () => {
  const labels = toLabels(
    [
      { ...backported, related: [review().open.notes[0]!.id] },
      { id: 'KAFKA-999', fixedBy: ['PR-8', 'PR-9'], fixed: ['3.3.2', '3.4.2', '3.5.0'] },
    ],
    ['KAFKA-103', 'KAFKA-104', 'KAFKA-107', 'PR-11'],
  );
  const result = reviewHistory(history, labels);
  expect(formatReview(result, labels).split('\n')).toEqual([
    'In the catalogue: 2',
    'Dismissed: 4',
    'Open on release branches: 0',
    'Open only on trunk: 0',
    'Open upgrade notes: 0',
    'Problems: 0',
  ]);
  expect(result.about).toMatchObject({
    date: '2023-11-14',
    releases: ['3.3.0', '3.3.1', '3.4.0', '3.4.1'],
    unclassified: 0,
  });
  expect(Object.keys(result.about.branches)).toEqual(['3.3', '3.4', 'trunk']);
});

test.each<[Partial<Defect>[], string[], string]>([
  [[{ ...backported, fixed: ['3.5.0'] }], [], 'history has ["3.3.1","3.4.2","3.5.0"]'],
  [[{ id: 'KAFKA-999', fixed: ['3.5.0'] }], [], 'history has []'],
  [[{ ...backported, introduced: ['3.3.7'] }], [], '3.3.7, which is no release'],
  [[{ id: 'KAFKA-103', introduced: ['3.4.0'], fixed: ['3.4.0'] }], [], 'affects no release'],
  [[backported], ['KAFKA-102'], 'is dismissed, but the catalogue has it'],
  [[], ['KAFKA-999'], 'has the id KAFKA-999'],
])('reports the problem of %j with the dismissals %j', (entries, dismissed, problem) => {
  expect(review(entries, dismissed).problems).toEqual([expect.stringContaining(problem)]);
});

test('names each file and line that is not valid, and reads the others', () => {
  const files = {
    'KAFKA-1.json': JSON.stringify(createDefect({ id: 'KAFKA-1' })),
    'KAFKA-2.json': JSON.stringify({ ...createDefect({ id: 'KAFKA-2' }), needs: ['luck'] }),
    'KAFKA-3.json': JSON.stringify(createDefect({ id: 'KAFKA-4' })),
    'KAFKA-5.json': '{',
    'some.txt': '\ufeff# A comment\r\nKAFKA-6 harmless only a metric\r\nKAFKA-7 boring\r\n',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { defects, dismissed, problems } = readLabels(folder, folder);
  expect([defects.map(({ id }) => id), [...dismissed.keys()]]).toEqual([['KAFKA-1'], ['KAFKA-6']]);
  expect(problems).toEqual(
    [/^KAFKA-2.json: needs.0: must be a trait/, /^KAFKA-3.json /, /^KAFKA-5.json /, /^some.txt:3: /].map(
      (each) => expect.stringMatching(each),
    ),
  );
});

test("refuses a repository that is not Kafka's", () => {
  const empty = join(folder, 'empty');
  execFileSync('git', ['init', '--quiet', '--bare', empty]);
  expect(() => readHistory(empty)).toThrow('lacks branches or tags of Kafka');
});
