/**
 * Runs cases, and compares each run with its true answer:
 *
 *     npm run reproduce -- CASE... [--fixed] [--record | --install] [options of run]
 */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitStatus } from '../../src/base/errors.ts';
import { findSuiteFile, readResults } from '../../src/judge/storage/read-results.ts';
import { follow } from '../live/follow.ts';
import { installService } from '../live/libraries/install.ts';
import { getProjectFolder, prepareRun } from '../live/libraries/project.ts';
import { root } from '../suites/suites.ts';
import { type Case, toProject } from './case.ts';
import { cases } from './cases/index.ts';
import { compareRun } from './compare.ts';
import { recordHistory } from './histories.ts';

const words = process.argv.slice(2);
const firstOption = words.findIndex((word) => word.startsWith('-'));
const options = firstOption === -1 ? [] : words.splice(firstOption);
const runOptions = options.filter((each) => !['--fixed', '--record', '--install'].includes(each));
const corpus = Object.keys(cases).filter((name) => cases[name]!.miss === undefined);
const names = words.flatMap((word) => {
  if (word === 'all') return corpus;
  return options.includes('--fixed') ? `${word}-fixed` : word;
});
if (names.length === 0 || !names.every((name) => Object.hasOwn(cases, name))) {
  console.error(`Name a bug of the track record, "all", or some of these cases:\n${corpus.join(' ')}`);
  process.exit(exitStatus.usage);
}

let isInterrupted = false;
// Ctrl-C also reaches kafka-chaos, which still prints while it removes its cluster.
process.once('SIGINT', () => {
  isInterrupted = true;
});

/** @returns how the run differs from the true answer */
async function reproduce(name: string, truth: Case): Promise<string[]> {
  const folder = getProjectFolder(name);
  const { args, out } = await prepareRun(folder, toProject(truth));
  const child = spawn(process.execPath, [join(root, 'src/cli.ts'), ...args, ...runOptions]);
  child.stdout.pipe(process.stdout);
  child.stderr.pipe(process.stderr);
  const { stdout, stderr } = await follow(child).ended;
  writeFileSync(join(folder, 'printed.txt'), stderr + stdout);

  const result = findSuiteFile(out) === undefined ? undefined : readResults(out).results[0];
  if (!result?.run?.service || isInterrupted) return ['the run has no result for the service'];
  if (truth.miss !== undefined) return [`kafka-chaos is known to miss this bug: ${truth.miss}`];
  if (options.includes('--record')) await recordHistory(name, join(out, result.folder, 'history.ndjson.gz'));
  return compareRun(truth, result, folder);
}

for (const name of names) {
  if (isInterrupted) break;
  const truth = cases[name]!;
  console.log(`\n${name}: ${truth.truth}`);
  if (options.includes('--install')) {
    await installService(truth.library, truth.version, truth.program, truth.packages);
    continue;
  }
  const differences = await reproduce(name, truth);
  if (differences.length === 0) console.log(`${name} got its true answer.`);
  for (const difference of differences) console.log(`${name} differs from its true answer: ${difference}`);
  if (differences.length > 0) process.exitCode = exitStatus.failed;
}
