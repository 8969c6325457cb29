/**
 * The package as its users have it: installed from the tarball or from git into an empty folder, outside of
 * the repository.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempDisposableSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isMissing } from '../missing-tools.ts';
import { listResources } from './engine.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-package-'));
let tarball: string;

/** Runs programs in a folder; their output explains a failure. */
const runIn =
  (cwd: string) =>
  (command: string, ...args: string[]) =>
    execFileSync(command, args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
const run = runIn(folder);

beforeAll(() => {
  execFileSync(process.execPath, ['build.ts'], { cwd: root, stdio: 'inherit' });
  const pack = ['pack', '--ignore-scripts', '--json', '--pack-destination', folder];
  const [packed] = JSON.parse(execFileSync('npm', pack, { cwd: root, encoding: 'utf8' }));
  tarball = join(folder, packed.filename);
  writeFileSync(join(folder, 'package.json'), '{ "type": "module", "private": true }');
  const packages = [tarball, 'vitest', 'typescript@5', '@types/node@24', 'kafkajs'];
  run('npm', 'install', '--no-audit', '--no-fund', '--loglevel=error', ...packages);
  cpSync(join(root, 'docs/examples'), folder, { recursive: true });
});

afterAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  expect(await listResources()).toEqual([]);
});

test('the tarball has at most 2 MB besides the reference runs', () => {
  const referenceBytes = globSync(join(root, 'results/reference/**/*.gz'))
    .map((file) => statSync(file).size)
    .reduce((sum, size) => sum + size);
  expect(statSync(tarball).size - referenceBytes).toBeLessThan(2_000_000);
});

test('the package has the pages that its messages name, and every file that its docs link to', () => {
  const { stderr } = spawnSync('npx', ['kafka-chaos', 'trend', '--measure', 'speed'], {
    cwd: folder,
    encoding: 'utf8',
  });
  const [page = 'no page'] = /\S+\.md/.exec(stderr) ?? [];
  expect(existsSync(join(folder, page)), stderr).toBe(true);

  const pages = globSync(join(folder, 'node_modules/kafka-chaos/{README.md,docs/**/*.md}'));
  const linked = pages.flatMap((each) =>
    Array.from(readFileSync(each, 'utf8').matchAll(/\]\((?!https?:)([^)#\s]+)/g), ([, link]) =>
      join(dirname(each), link!),
    ),
  );
  expect(linked.length).toBeGreaterThan(50);
  expect(linked.filter((file) => !existsSync(file))).toEqual([]);
});

test('a copy of a built-in experiment works as it is', () => {
  cpSync(
    join(folder, 'node_modules/kafka-chaos/experiments/essentials/broker-hangs.ts'),
    join(folder, 'copied/ours.ts'),
  );
  expect(run('npx', 'kafka-chaos', 'run', './copied/ours.ts', '--dry-run')).toContain('Freezes a broker');
});

test('recommend finds a stored study', () => {
  const printed = run('npx', 'kafka-chaos', 'recommend', 'broker-session-timeout', '--longest-pause', '5s');
  expect(printed).toContain('broker.session.timeout.ms=9000');
});

/** Programs of users, in a strict project that also checks the types of its packages. */
const programs: Record<string, string> = {
  'boot and break': `const cluster = await startCluster({ mode: 'kraft', brokers: 3 });
    await using fault = await cluster.inject('kill', { leaderOf: { topic: 'orders', partition: 0 } });`,
  'latency on a link': `const cluster = await attachCluster('localhost:9092');
    await cluster.inject('latency', { from: 'clients', to: { node: 'broker-1' } }, { latencyMs: 200 });`,
  'an experiment': `export default defineExperiment({
      name: 'a', shows: 'b', method: [{ do: 'inject', fault: 'pause', target: { leaderOf: 0 } }],
      expectations: [{ name: 'c', measure: 'produce.longestMs', atMost: 2_000 }, ...intact],
    });`,
  'a stored run': `const run: Run = runSchema.parse({}); console.log(run.produce.longestMs ?? 0);`,
  'a migration': `export default migration({ name: 'a', shows: 'b', maxOutageMs: 1_000, rollbackAfter: 'copied' });`,
};
const mistakes: Record<string, string> = {
  'a target': `(await startCluster()).inject('kill', { leadrOf: { topic: 'orders', partition: 0 } });`,
  'a parameter': `(await startCluster()).inject('latency', { from: 'clients', to: { node: 'b' } }, { latncyMs: 1 });`,
  'an option': `startCluster({ broker: 3 });`,
  'a measure': `defineExperiment({ name: 'a', shows: 'b', method: [],
      expectations: [{ name: 'c', measure: 'produce.longestMss', atMost: 2_000 }] });`,
  'a fault': `(await startCluster()).inject('meteorite', { node: 'broker-1' });`,
};

test('five programs compile, and five with a mistake do not', () => {
  const imports =
    "import { attachCluster, defineExperiment, intact, migration, type Run, runSchema, startCluster } from 'kafka-chaos';\n";
  const compile = (sources: Record<string, string>) => {
    const files = Object.entries(sources).map(([name, source]) => {
      const file = `${name.replaceAll(' ', '-')}.ts`;
      writeFileSync(join(folder, file), imports + source);
      return file;
    });
    const strict = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'esnext', '--types', 'node'];
    const { stdout } = spawnSync('npx', ['tsc', ...strict, ...files], { cwd: folder, encoding: 'utf8' });
    return stdout;
  };
  expect(compile(programs)).toBe('');
  const found = compile(mistakes).matchAll(/^([\w-]+)\.ts/gm);
  const names = Array.from(found, ([, file]) => file!.replaceAll('-', ' '));
  expect(names.toSorted()).toEqual(Object.keys(mistakes).toSorted());
});

test('its types and its exports are right', () => {
  const strict = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'esnext'];
  run(
    'npx',
    'tsc',
    ...strict,
    '--allowImportingTsExtensions',
    '--types',
    'node',
    'order-service/order-service.test.ts',
    'order-service/invoices.test.ts',
    'kill-leader.ts',
  );
  run('npx', '--yes', 'publint@0.3', 'run', tarball, '--strict');
  run('npx', '--yes', '@arethetypeswrong/cli@0.18', tarball, '--profile', 'esm-only');
});

test('from git, npm installs the same package, and a program runs an experiment', () => {
  using parent = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-git-'));
  const [clone, user] = ['clone', 'user'].map((name) => join(parent.path, name)) as [string, string];
  run('git', 'clone', '--quiet', root, clone);
  // With the changes that are not committed yet, because the tarball has them too.
  run('git', '--git-dir', join(clone, '.git'), '--work-tree', root, 'add', '--all');
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost'];
  run('git', '-C', clone, ...author, 'commit', '--quiet', '--allow-empty', '--message', 'Test the package');
  mkdirSync(user);
  writeFileSync(join(user, 'package.json'), '{}');
  const runAsUser = runIn(user);
  runAsUser('npm', 'install', '--allow-git=root', '--loglevel=error', `git+file://${clone}`);
  run('diff', '--recursive', 'node_modules/kafka-chaos', join(user, 'node_modules/kafka-chaos'));
  expect(runAsUser('npx', 'kafka-chaos', 'list')).toContain('kill-leader');
  cpSync(join(root, 'docs/examples/kill-leader.ts'), join(user, 'kill-leader.ts'));
  expect(runAsUser(process.execPath, 'kill-leader.ts')).toMatch(/^writes were unavailable for \d+ ms\n$/);
});

test('the order service loses no order when a leader dies, its bug is found, and every order gets an invoice', () => {
  const names = 'loses no order|answers before Kafka|gets an invoice';
  run('npx', 'vitest', 'run', '--no-file-parallelism', '--testNamePattern', names);
});

describe('examples in other languages', () => {
  test('shell', () => {
    const servers = run('shell/broker-dies.sh', 'sh', '-c', 'echo "brokers: $KAFKA_BOOTSTRAP_SERVERS"');
    expect(servers).toMatch(/brokers: 127\.0\.0\.1:\d+,127/);
  });

  test.skipIf(isMissing('python3'))('pytest', () => {
    run('python3', '-m', 'venv', 'python');
    run('python/bin/pip', 'install', '--quiet', 'pytest', 'kafka-python-ng');
    run('python/bin/pytest', 'pytest');
  });

  test.skipIf(isMissing('mvn'))('JUnit', () => {
    run('mvn', '--quiet', '--file', 'junit', 'test');
  });
});
