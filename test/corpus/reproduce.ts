/**
 * Runs cases, and compares each run with its true answer:
 *
 *     npm run reproduce -- CASE... [--fixed] [--record | --install | --night] [options of run]
 */
import '../with-extensions.ts';
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitStatus } from '../../src/base/errors.ts';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import { findSuiteFile, readResults } from '../../src/judge/storage/read-results.ts';
import { follow } from '../live/follow.ts';
import { installService } from '../live/libraries/install.ts';
import { getProjectFolder, prepareRun } from '../live/libraries/project.ts';
import { root } from '../suites/suites.ts';
import { type Case, toProject } from './case.ts';
import { cases } from './cases/index.ts';
import { compareNight, compareRun } from './compare.ts';
import { countFromAudit } from './everyday/audit.ts';
import { recordHistory } from './histories.ts';

const words = process.argv.slice(2);
const firstOption = words.findIndex((word) => word.startsWith('-'));
const options = firstOption === -1 ? [] : words.splice(firstOption);
const runOptions = options.filter((each) => !['--fixed', '--record', '--install', '--night'].includes(each));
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

/** With Kafka's default, the slow follower of the night would stop a correct service for too long. */
const shortLagTime = { target: 'broker', name: 'replica.lag.time.max.ms', value: '10000' } as const;

/** @returns how the run differs from the true answer */
async function reproduce(name: string, truth: Case): Promise<string[]> {
  const isNight = options.includes('--night');
  const folder = getProjectFolder(isNight ? `${name}-night` : name);
  const project = toProject(isNight ? { ...truth, experiment: '--suite=essentials' } : truth);
  const changes = [...(project.changes ?? []), ...(isNight ? [shortLagTime] : [])];
  const { args, out } = await prepareRun(folder, { ...project, changes });
  const child = spawn(process.execPath, [join(root, 'src/cli.ts'), ...args, ...runOptions]);
  child.stdout.pipe(process.stdout);
  child.stderr.pipe(process.stderr);
  const { stdout, stderr } = await follow(child).ended;
  writeFileSync(join(folder, 'printed.txt'), stderr + stdout);

  const results = findSuiteFile(out) === undefined ? [] : readResults(out).results;
  if (isNight && results.length > 0 && !isInterrupted) return compareNight(truth, results);
  const [result] = results;
  if (!result?.run?.service || isInterrupted) return ['the run has no result for the service'];
  if (truth.miss !== undefined) return [`kafka-chaos is known to miss this bug: ${truth.miss}`];
  if (options.includes('--record')) await recordHistory(name, join(out, result.folder, 'history.ndjson.gz'));
  return [...compareRun(truth, result, folder), ...(await compareCounts(truth, result, out))];
}

async function compareCounts(truth: Case, { folder, run }: Result, out: string): Promise<string[]> {
  // The inputs of a stuck service are not lost.
  if (!truth.isAudited || truth.broken?.includes('no-stuck-partition')) return [];
  const counts = await countFromAudit(join(out, folder), String(truth.keys?.results));
  console.log(`The audit log shows ${counts.lost} lost and ${counts.duplicated} duplicated inputs.`);
  return (['lost', 'duplicated'] as const).flatMap((name) => {
    const reported = run?.service?.[name] ?? 0;
    return reported === counts[name] ? [] : `${name} is ${reported} instead of ${counts[name]}`;
  });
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
