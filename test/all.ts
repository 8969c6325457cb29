/**
 * Runs one of the groups of tests below, step by step, and prints a line for each step. `npm test` runs
 * `quick`. Further arguments select test files by a part of their name.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defaultKafkaVersion } from '../src/model/cluster/mode.ts';
import { root, setUpCommand, slowSuites } from './suites/suites.ts';

/** The steps `beside` a step run one after the other, while that step runs. */
type Step = [name: string, command: string[], beside?: Step[]];

const reports = mkdtempSync(join(tmpdir(), 'kafka-chaos-test-'));

/** @param reporter `dot` prints failures only, `verbose` a line for each test */
const vitest = (projects: string[], reporter = 'verbose') => [
  'vitest',
  'run',
  ...process.argv.slice(3),
  ...projects.map((project) => `--project=${project}`),
  `--reporter=${reporter}`,
  '--reporter=json',
  `--outputFile.json=${join(reports, `${projects.at(-1)}.json`)}`,
];

const go = (check: string) => ['node', 'test/go.ts', check];

const setUp: Step = ['set-up', setUpCommand];
const groups: Record<string, Step[]> = {
  quick: [
    ['format and lint', ['biome', 'ci', '--reporter=summary', '.']],
    ['types', ['node', 'node_modules/typescript-native/bin/tsc']],
    ['import rules', ['depcruise', '--config', '.dependency-cruiser.cjs', 'src', 'experiments']],
    ['gofmt', go('format')],
    ['go vet', go('vet')],
    ['unit and browser tests', vitest(['unit*', 'browser'], 'dot'), [['Go tests', go('test')]]],
    // Without the image of the newest Kafka, which these runs do not use.
    ['set-up', [...setUpCommand, '--kafka', defaultKafkaVersion]],
    ['one run in each mode', vitest(['quick'])],
  ],
};
for (const { name, needsDocker, wrapper } of slowSuites)
  groups[name] = [...(needsDocker ? [setUp] : []), [`${name} tests`, [...wrapper, ...vitest([name])]]];

const group = process.argv[2] ?? 'quick';
const steps = groups[group];
if (steps === undefined) {
  console.error(`no group "${group}"; choose one of ${Object.keys(groups).join(', ')}`);
  process.exit(64);
}
const failed: string[] = [];
await runSteps(steps, 'inherit');
const counts = countTests();
rmSync(reports, { recursive: true });
if (failed.length > 0) console.log(`\nfailed: ${failed.join(', ')}`);
console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
process.exitCode = failed.length === 0 ? 0 : 1;

async function runSteps(steps: readonly Step[], stdio: 'inherit' | 'pipe'): Promise<void> {
  for (const [name, command, beside = []] of steps) {
    await Promise.all([runStep(name, command, stdio), runSteps(beside, 'pipe')]);
    // Without types or images the tests that need them only repeat the same error.
    if (failed.includes(name) && !name.includes('test')) break;
  }
}

/** @param stdio `pipe` prints the output at the end, so that it does not mix with other output */
async function runStep(name: string, [command, ...args]: string[], stdio: 'inherit' | 'pipe'): Promise<void> {
  const startMs = performance.now();
  const child = spawn(command!, args, { cwd: root, stdio });
  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk));
  child.on('error', ({ message }) => console.error(message));
  const status = await new Promise((resolve) => child.on('close', resolve));
  const seconds = Math.round((performance.now() - startMs) / 1000);
  if (output.length > 0) process.stdout.write(`\n${Buffer.concat(output)}`);
  console.log(`── ${name}: ${status === 0 ? 'ok' : 'FAILED'} after ${seconds} s`);
  if (status !== 0) failed.push(name);
}

function countTests() {
  const counts = { passed: 0, failed: 0, skipped: 0 };
  for (const file of readdirSync(reports)) {
    const report = JSON.parse(readFileSync(join(reports, file), 'utf8'));
    counts.passed += report.numPassedTests;
    counts.failed += report.numFailedTests;
    counts.skipped += report.numPendingTests + report.numTodoTests;
  }
  return counts;
}
