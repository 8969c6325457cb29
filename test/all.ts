/**
 * Runs one of the groups of tests below, step by step, and prints a line for each step. `npm test` runs
 * `quick`. Further arguments select test files by a part of their name.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defaultKafkaVersion } from '../src/model/cluster/mode.ts';

/** The steps `beside` a step run one after the other, while that step runs. */
type Step = [name: string, command: string[], beside?: Step[]];

const root = new URL('..', import.meta.url).pathname;
const reports = mkdtempSync(join(tmpdir(), 'kafka-chaos-test-'));

/** @param reporter `dot` prints failures only, `verbose` a line for each test */
const vitest = (project: string, reporter = 'verbose') => [
  'vitest',
  'run',
  ...process.argv.slice(3),
  `--project=${project}`,
  `--reporter=${reporter}`,
  '--reporter=json',
  `--outputFile.json=${join(reports, `${project}.json`)}`,
];

const go = (check: string) => ['node', 'test/go.ts', check];
const withKubernetes = ['node', 'test/live/kubernetes/provide/run.ts'];

// Live tests need the engine and images. They are installed here, so that this does not count toward the
// timeout of a test.
const setUp: Step = ['set-up', ['node', 'src/cli.ts', 'setup']];
// They use the processors while unit tests wait for timers, sockets and the disk.
const besideUnitTests: Step[] = [
  ['Go tests', go('test')],
  ['browser tests', [...vitest('browser', 'dot'), '--maxWorkers=50%']],
];
const groups: Record<string, Step[]> = {
  quick: [
    ['format and lint', ['biome', 'ci', '--reporter=summary', '.']],
    ['types', ['node', 'node_modules/typescript-native/bin/tsc']],
    ['import rules', ['depcruise', '--config', '.dependency-cruiser.cjs', 'src', 'experiments']],
    ['gofmt', go('format')],
    ['go vet', go('vet')],
    ['unit tests', vitest('unit', 'dot'), besideUnitTests],
    // Without the image of the newest Kafka, which these runs do not use.
    ['set-up', ['node', 'src/cli.ts', 'setup', '--kafka', defaultKafkaVersion]],
    ['one run in each mode', vitest('quick')],
  ],
  live: [setUp, ['live tests', vitest('live')]],
  faults: [setUp, ['live tests of faults', vitest('faults')]],
  advice: [setUp, ['live tests of advice', vitest('advice')]],
  teams: [setUp, ['live tests of the example teams', vitest('teams')]],
  services: [setUp, ['live tests of services', vitest('services')]],
  load: [setUp, ['live tests under load', vitest('load')]],
  records: [setUp, ['live tests of schemas, dead letters and an outbox', vitest('records')]],
  regions: [setUp, ['live tests of MirrorMaker', vitest('regions')]],
  upgrades: [setUp, ['live tests of upgrades', vitest('upgrades')]],
  attached: [setUp, ['live tests of attached clusters', vitest('attached')]],
  'in-use': [setUp, ['live tests of watch on a cluster in use', vitest('in-use')]],
  'real-world': [['live tests of old releases, logins and routers', vitest('real-world')]],
  kubernetes: [setUp, ['live tests on Kubernetes', [...withKubernetes, ...vitest('kubernetes')]]],
  engines: [setUp, ['live tests of other engines', vitest('engines')]],
  mutants: [setUp, ['live tests of mutants', vitest('mutants')]],
};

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
