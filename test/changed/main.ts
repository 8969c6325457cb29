/** `npm run test:changed [-- COMMIT]`: the short loop. test/README.md describes it. */

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { affectsEveryRun, selectLiveTests } from './select-live-tests.ts';
import { isUnitTest, selectTests } from './select-tests.ts';

const base = process.argv[2] ?? 'HEAD';
const typeCache = 'node_modules/.cache/types.tsbuildinfo';
const listFiles = (command: string, ...args: string[]): string[] =>
  execFileSync('git', [command, '-z', ...args], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean);
const changed = [
  ...listFiles('diff', '--name-only', base),
  ...listFiles('ls-files', '--others', '--exclude-standard'),
];
if (changed.length === 0) {
  console.log(`Nothing has changed since ${base}. To test your last commit: npm run test:changed -- HEAD~`);
  process.exit();
}

const paths = globSync('{src,test}/**/*.ts');
const sources = new Map(paths.map((path) => [path, readFileSync(path, 'utf8')]));
const tests = selectTests(changed, sources);
const steps: Record<string, string[]> = {
  'format and lint': [
    'biome',
    'check',
    '--no-errors-on-unmatched',
    '--files-ignore-unknown=true',
    ...changed.filter(existsSync),
  ],
  types: ['node', 'node_modules/typescript-native/bin/tsc', '--incremental', '--tsBuildInfoFile', typeCache],
  ...(tests.length > 0 && { 'unit tests': ['vitest', 'run', '--project=unit*', '--reporter=dot', ...tests] }),
};
const failed = Object.entries(steps)
  .filter(([, [program, ...args]]) => spawnSync(program!, args, { stdio: 'inherit' }).status !== 0)
  .map(([name]) => name);
console.log(
  failed.length > 0 ? `Failed: ${failed.join(', ')}.` : `Passed: ${Object.keys(steps).join(', ')}.`,
);
console.log(
  `This ran ${tests.length} of ${paths.filter(isUnitTest).length} files with unit tests. "npm test" runs all of them.`,
);
const live = selectLiveTests(changed, sources);
if (live.length > 0) console.log(['These live files name what you have changed:', ...live].join('\n  '));
if (affectsEveryRun(changed))
  console.log('Every live file uses code that you have changed, so run at least .ci/run.');
process.exitCode = failed.length > 0 ? 1 : 0;
