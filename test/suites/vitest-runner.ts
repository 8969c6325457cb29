/** Runs one live test file in a Vitest of its own, and reads its report. */

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { EnvironmentError } from '../../src/base/errors.ts';
import { describeEnding, type Ending, launch } from '../../src/base/launch.ts';
import type { Say } from '../../src/base/say.ts';
import type { Verdict } from './journal.ts';
import type { FileRunner } from './run-files.ts';
import { type ReportedTest, reportVariable } from './state-reporter.ts';
import { setUpCommand } from './suites.ts';

const stateReporter = join(import.meta.dirname, 'state-reporter.ts');

/** @param signal interrupts the running file; the runner throws its reason before the next one */
export function createVitestRunner(root: string, signal: AbortSignal, say: Say): FileRunner {
  const folder = join(root, 'results/live-tests', new Date().toISOString().replaceAll(':', '-'));
  let isSetUp = false;

  async function execute(command: readonly string[], output: number | 'inherit'): Promise<Ending> {
    // After a kill -9, tests that kept running would disturb those of the resumed run.
    const { exited, end } = launch(command, {
      cwd: root,
      group: 'dependent',
      stdio: ['ignore', output, output],
    });
    const interrupt = (): void => void end('SIGINT');
    signal.addEventListener('abort', interrupt);
    const ending = await exited;
    signal.removeEventListener('abort', interrupt);
    await end();
    return ending;
  }

  return {
    async prepare({ needsDocker }) {
      signal.throwIfAborted();
      if (isSetUp || !needsDocker) return;
      const ending = await execute(setUpCommand, 'inherit');
      signal.throwIfAborted();
      if (ending.status !== 0)
        throw new EnvironmentError(
          `the set-up ${describeEnding(ending)}; fix the problem above and try again`,
        );
      isSetUp = true;
    },
    async run({ path, suite }, done) {
      mkdirSync(folder, { recursive: true });
      const stem = join(folder, `${suite.name}-${basename(path, '.test.ts')}`);
      const report = `${stem}.json`;
      await using log = await open(`${stem}.log`, 'a');
      say(`  output: ${relative(root, stem)}.log`);
      const vitest = ['env', `${reportVariable}=${report}`, 'vitest', 'run', path, `--project=${suite.name}`];
      const reporters = ['--reporter=verbose', `--reporter=${stateReporter}`];
      const names = done.map((name) => name.replaceAll(/\W/g, '\\$&'));
      const filter = `--testNamePattern=^(?!(${names.join('|')})$)`;
      signal.throwIfAborted();
      const ending = await execute([...suite.wrapper, ...vitest, ...reporters, filter], log.fd);
      const reported: ReportedTest[] = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : [];
      const tests = reported.filter(({ name, state }) => !(state === 'skipped' && done.includes(name)));
      return judgeTests(signal.aborted ? 'interrupted' : ending, tests);
    },
  };
}

export function judgeTests(ending: Ending | 'interrupted', tests: readonly ReportedTest[]): Verdict {
  const failed = tests.flatMap(({ name, state }) => (state === 'failed' ? name : []));
  const open = tests.flatMap(({ name, state }) => (state === 'passed' ? [] : name));
  // Two tests can have the same name.
  const passedTests = tests.map(({ name }) => name).filter((name) => !open.includes(name));
  if (failed.length > 0) return { outcome: 'failed', problems: failed, passedTests };
  // If only the hooks were left, the last test is repeated, so that they run.
  if (ending === 'interrupted')
    return { outcome: 'interrupted', passedTests: open.length > 0 ? passedTests : passedTests.slice(0, -1) };
  // A failed hook or an unhandled rejection fails no test, and any test may have caused it.
  if (ending.status !== 0 || tests.length === 0) {
    const what = tests.length === 0 ? 'no test was reported' : 'an error outside of the tests';
    return { outcome: 'failed', problems: [`${what}: the command ${describeEnding(ending)}`] };
  }
  return open.length > 0 ? { outcome: 'skipped', problems: open, passedTests } : { outcome: 'passed' };
}
