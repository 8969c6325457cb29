import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createFolder } from './jobs/init/folder.ts';

const read = (path: string) => readFileSync(join(import.meta.dirname, '..', path), 'utf8');

test('npm ci does not depend on a package with Node', () => {
  expect(Object.keys(JSON.parse(read('package-lock.json')).packages)).not.toContain('node_modules/node');
});

test('a modern Node runs the script itself, and installs no other Node', () => {
  const cwd = createFolder({
    'src/start.mjs': read('src/start.mjs'),
    'package.json': '{}',
    'package-lock.json': '{"lockfileVersion":3,"packages":{"":{}}}',
    'node_modules/outdated': '',
    'script.ts': 'process.stdout.write(process.execPath as string)',
  });
  const printed = execFileSync(process.execPath, ['src/start.mjs', 'script.ts'], { cwd, stdio: 'pipe' });
  expect(String(printed)).toBe(process.execPath);
  expect(existsSync(join(cwd, 'node_modules/.node'))).toBe(false);
});

/** A clone with an npm that records its calls, and fails while the file `offline` exists. */
function createClone() {
  const locked = ['esbuild', 'uplot'].map((name) => [`node_modules/${name}`, { version: '1.2.3' }]);
  const copied = ['src/start.mjs', ...globSync('src/base/*.ts', { cwd: join(import.meta.dirname, '..') })];
  const cwd = createFolder({
    ...Object.fromEntries(copied.map((file) => [file, read(file)])),
    'src/cli.ts': `import { findOptionalPackage } from './base/optional-package.ts';
      if (process.argv[2]) console.log(findOptionalPackage(process.argv[2]));`,
    'test/all.ts': '',
    'package.json': JSON.stringify({ type: 'module', devDependencies: { database: '1' } }),
    'package-lock.json': JSON.stringify({ packages: Object.fromEntries(locked) }),
    'bin/npm': `#!/bin/sh
      echo "$@" >> calls
      case "$*" in *--include=dev*)
        mkdir -p node_modules/.bin node_modules/database && install /dev/null node_modules/.bin/tsc
        echo '{"main":"main.js"}' > node_modules/database/package.json && touch node_modules/database/main.js
      esac
      test ! -e offline`,
  });
  chmodSync(join(cwd, 'bin/npm'), 0o755);
  const env = { ...process.env, PATH: `${cwd}/bin:${process.env.PATH}` };
  return {
    cwd,
    run: (...args: string[]) => spawnSync(process.execPath, ['src/start.mjs', ...args], { cwd, env }),
    listCalls: () => readFileSync(join(cwd, 'calls'), 'utf8').trim().split('\n'),
  };
}

test('the program does not wait for the test tools, and a test script gets them', () => {
  const { run, listCalls } = createClone();
  for (const script of ['src/cli.ts', 'src/cli.ts', 'test/all.ts', 'test/all.ts', 'src/cli.ts'])
    expect(run(script).status).toBe(0);
  expect(listCalls()).toEqual([
    expect.stringContaining('install --omit=dev --save-prod esbuild@1.2.3 uplot@1.2.3 --no-save'),
    expect.stringContaining('install --include=dev --no-save'),
  ]);
});

test('a command gets an optional package that comes with the test tools', () => {
  expect(String(createClone().run('src/cli.ts', 'database').stdout)).toContain('database/main.js');
});

test('if the test tools cannot be installed, the program still works, and the next test tries again', () => {
  const { cwd, run, listCalls } = createClone();
  run('src/cli.ts');
  writeFileSync(join(cwd, 'offline'), '');
  const statuses = ['test/all.ts', 'src/cli.ts', 'test/all.ts'].map((script) => run(script).status);
  expect(statuses).toEqual([2, 0, 2]);
  expect(listCalls()).toHaveLength(3);
});
