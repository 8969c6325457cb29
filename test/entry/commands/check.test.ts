import { execFileSync } from 'node:child_process';
import { globSync, mkdtempDisposableSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { execute } from './execute.ts';

test('checks all histories of a folder, although a run.json and a suite.json are truncated', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-check-'));
  execFileSync('tar', ['-xzf', 'test/compatibility/run-4-observed.tar.gz', '-C', folder.path]);
  // The verdict of this watch would decide the exit status.
  rmSync(join(folder.path, 'watch'), { recursive: true });
  const [damaged, ...intact] = globSync(join(folder.path, '**/run.json')).sort();
  truncateSync(damaged!, 100);
  writeFileSync(join(folder.path, 'suite.json'), '{"schema":');

  const { status, stdout } = await execute(['check', folder.path]);

  expect(status).toBe(2);
  for (const path of [damaged, join(folder.path, 'suite.json')])
    expect(stdout).toContain(`${path} cannot be read`);
  expect(stdout.match(/run\.json has the same numbers/g)).toHaveLength(intact.length);
});
