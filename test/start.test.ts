import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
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
  expect(existsSync(join(cwd, 'node_modules/node'))).toBe(false);
});

test('the program does not wait for the test tools, and a test script gets them', () => {
  const names = ['esbuild', 'uplot'];
  const packages = Object.fromEntries(names.map((name) => [`node_modules/${name}`, { version: '1.2.3' }]));
  const cwd = createFolder({
    'src/start.mjs': read('src/start.mjs'),
    'src/cli.ts': '',
    'test/all.ts': '',
    'package-lock.json': JSON.stringify({ packages }),
    'bin/npm': `#!/bin/sh
echo "$@" >> calls
case "$*" in *--include=dev*) mkdir -p node_modules/.bin && install /dev/null node_modules/.bin/tsc; esac`,
  });
  chmodSync(join(cwd, 'bin/npm'), 0o755);
  const env = { ...process.env, PATH: `${cwd}/bin:${process.env.PATH}` };
  for (const script of ['src/cli.ts', 'src/cli.ts', 'test/all.ts', 'test/all.ts', 'src/cli.ts'])
    execFileSync(process.execPath, ['src/start.mjs', script], { cwd, env, stdio: 'pipe' });
  expect(readFileSync(join(cwd, 'calls'), 'utf8').trim().split('\n')).toEqual([
    expect.stringContaining('install --omit=dev --save-prod esbuild@1.2.3 uplot@1.2.3 --no-save'),
    expect.stringContaining('install --include=dev --no-save'),
  ]);
});
