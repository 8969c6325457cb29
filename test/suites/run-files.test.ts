import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { createFolder } from '../jobs/init/folder.ts';
import { journalPath, type Verdict } from './journal.ts';
import { reopenFiles, runFiles, selectFiles } from './run-files.ts';
import { formatStatus, readStatus } from './status.ts';
import { listLiveFiles, liveSuites } from './suites.ts';
import { createVitestRunner, judgeTests } from './vitest-runner.ts';

const [a, b] = ['test/live/a.test.ts', 'test/live/b.test.ts'] as const;
const files = [a, b].map((path) => ({ path, suite: liveSuites[0]!, isResumable: path === a }));

const pass = (): Verdict => ({ outcome: 'passed' });
const fail = (): Verdict => ({ outcome: 'failed', problems: ['elects a leader'] });
const die = (): Verdict => {
  throw new Error('killed');
};

afterEach(() => vi.useRealTimers());
const advanceClock = () => vi.setSystemTime(Date.now() + 60_000);

function createClone() {
  const root = createFolder({ [a]: '', [b]: '', 'code.ts': '', 'package.json': '{"version":"1.0.0"}' });
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
      cwd: root,
      env: { PATH: process.env.PATH },
      encoding: 'utf8',
      stdio: 'pipe',
    });
  const edit = (path: string) => appendFileSync(join(root, path), '// edited\n');
  function commit(...edited: string[]): string {
    for (const path of edited) edit(path);
    git('add', '--all');
    git('commit', '--message=change');
    return git('rev-parse', 'HEAD').slice(0, 10);
  }
  /** @returns the files that ran */
  async function run(...verdicts: (() => Verdict)[]): Promise<string[]> {
    const ran: string[] = [];
    advanceClock();
    await runFiles(
      root,
      files,
      {
        prepare: async () => {},
        async run({ path }) {
          ran.push(path);
          advanceClock();
          return verdicts.shift()!();
        },
      },
      () => {},
    );
    return ran;
  }
  const readStates = () => readStatus(root, files).map(({ state }) => state);
  const show = () => formatStatus(root, readStatus(root, files));
  git('init');
  return { root, first: commit(), edit, commit, run, readStates, show };
}

test('resumes with the interrupted file, even after half a line in the journal', async () => {
  const { root, run, readStates } = createClone();
  await expect(run(pass, die)).rejects.toThrow('killed');
  appendFileSync(join(root, journalPath), '{"path":"te');
  expect(readStates()).toEqual(['passed', 'interrupted']);
  expect(await run(pass)).toEqual([b]);
  expect(readStates()).toEqual(['passed', 'passed']);
});

test('repeats failures last, and takes a commit of the journal for no fix', async () => {
  const { run, commit, readStates } = createClone();
  await expect(run(fail, die)).rejects.toThrow('killed');
  commit();
  expect(await run(pass, pass)).toEqual([b, a]);
  expect(readStates()).toEqual(['passed only on a retry', 'passed']);
});

test('after a fix, repeats what has passed on the older source, and shows the earlier failure', async () => {
  const { first, run, commit, show, readStates } = createClone();
  await run(pass, fail);
  const fix = commit('code.ts');
  expect(readStates()).toEqual(['passed on older source', 'failed']);
  expect(show()).toContain(`1 passed at ${first} (no longer holds: code.ts changed since)`);
  expect(await run(pass, pass)).toEqual([a, b]);
  expect(show()).toMatch(new RegExp(`${b}: passed at ${fix}.*\n +earlier: failed at ${first}.*\n +elects`));
});

test('a pass still holds after a change that no live test can notice', async () => {
  const { first, run, commit, show, readStates } = createClone();
  await run(pass, pass);
  commit('README.md', 'test/unit.test.ts');
  expect(readStates()).toEqual(['passed', 'passed']);
  expect(show()).toContain(`2 passed at ${first} (still holds`);
});

test('an interrupted repetition forgets no file', async () => {
  const { root, run, readStates } = createClone();
  await run(pass, pass);
  reopenFiles(root, files);
  await expect(run(die)).rejects.toThrow('killed');
  expect(readStates()).toEqual(['interrupted', 'reopened']);
});

test('repeats a file that was edited, and one with a skipped test', async () => {
  const { run, commit } = createClone();
  await run(pass, () => ({ outcome: 'skipped' }));
  commit(a);
  expect(await run(pass, pass)).toEqual([a, b]);
});

test('the newest attempt decides, wherever a merge has put its line', async () => {
  const { root, run, readStates } = createClone();
  const journal = join(root, journalPath);
  await run(pass, pass);
  const older = readFileSync(journal);
  writeFileSync(journal, '');
  await run(fail, pass);
  appendFileSync(journal, older);
  expect(readStates()).toEqual(['failed', 'passed']);
});

test('passes count for one version only, including those of single tests', async () => {
  const { root, run, commit, readStates } = createClone();
  await run(() => ({ ...fail(), passedTests: ['first'] }), pass);
  commit();
  expect(readStates()).toEqual(['failed', 'passed']);
  writeFileSync(join(root, 'package.json'), '{"version":"1.0.1"}');
  expect(readStates()).toEqual(['not run', 'not run']);
  expect(readStatus(root, files).flatMap(({ doneTests }) => doneTests)).toEqual([]);
});

test('uncommitted code gets no pass', async () => {
  const { run, edit, readStates } = createClone();
  const editAndPass = () => {
    edit('code.ts');
    return pass();
  };
  await expect(run(editAndPass)).rejects.toThrow(`code.ts changed while ${a} ran`);
  await expect(run(pass)).rejects.toThrow('commit code.ts first');
  expect(readStates()).toEqual(['interrupted', 'not run']);
});

test('selects a suite by its name, and files by a part of their paths', () => {
  const select = (...words: string[]) => selectFiles(listLiveFiles(), words).map(({ suite }) => suite.name);
  expect(new Set(select('live'))).toEqual(new Set(['live']));
  expect(select('faults/disk', 'quick', 'faults/disk.test')).toEqual(['faults', 'quick']);
  expect(() => select('quick', 'dsik')).toThrow('no suite or file matches "dsik"');
});

test.each([
  [0, ['passed'], 'passed'],
  [0, ['passed', 'skipped'], 'skipped'],
  [0, ['pending'], 'skipped'],
  [0, [], 'failed'],
  [1, ['passed'], 'failed'],
  [1, ['skipped'], 'failed'],
  [1, ['failed', 'skipped'], 'failed'],
] as const)('exit status %i with the tests %j counts as %s', (status, tests, outcome) => {
  const reported = tests.map((state) => ({ name: 'a test', state }));
  const { passedTests = [], ...verdict } = judgeTests({ status, signal: null }, reported);
  expect(verdict.outcome).toBe(outcome);
  expect(passedTests).toEqual([]);
});

test('independent tests stay done until their file is reopened or edited', async () => {
  const { root, run, commit } = createClone();
  const passOnly = (name: string) => () => ({ ...fail(), passedTests: [name] });
  const listDone = () => readStatus(root, files).map(({ doneTests }) => doneTests);
  await run(passOnly('first'), passOnly('first'));
  await run(passOnly('second'), passOnly('second'));
  expect(listDone()).toEqual([['first', 'second'], []]);
  reopenFiles(root, files);
  await run(passOnly('third'), pass);
  expect(listDone()).toEqual([['third'], []]);
  commit(a);
  expect(listDone()).toEqual([[], []]);
});

test('Vitest leaves out exactly the tests that are done', async () => {
  const root = createFolder({
    'vitest.config.mjs': "export default { test: { name: 'quick', globals: true } };",
    [a]: `describe('a list', () => {
      test('1 (done)', () => expect.fail());
      test('1 (done) and more', () => expect.fail());
      test('2', () => {});
    });`,
  });
  const runner = createVitestRunner(root, new AbortController().signal, () => {});
  expect(await runner.run(files[0]!, ['a list > 1 (done)'])).toEqual({
    outcome: 'failed',
    problems: ['a list > 1 (done) and more'],
    passedTests: ['a list > 2'],
  });
});
