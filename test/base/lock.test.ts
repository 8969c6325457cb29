import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { tryLock, withLock } from '../../src/base/lock.ts';

const name = `test-${process.pid}`;

it('runs work under the same lock one after the other', async () => {
  let active = 0;
  let maximum = 0;
  const work = async () => {
    maximum = Math.max(maximum, ++active);
    await new Promise(setImmediate);
    active--;
  };
  await Promise.all(Array.from({ length: 10 }, () => withLock(`${name}-a`, work)));
  expect(maximum).toBe(1);
});

it('releases the lock after a failure', async () => {
  const failing = withLock(`${name}-b`, () => Promise.reject(new Error('no')));
  await expect(failing).rejects.toThrow('no');
  await expect(withLock(`${name}-b`, async () => 'done')).resolves.toBe('done');
});

/** The locks of macOS are socket files, which Linux has, too. */
function usePlatform(platform: NodeJS.Platform): void {
  const spy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  onTestFinished(() => {
    spy.mockRestore();
    vi.unstubAllEnvs();
  });
}

it('keeps long names apart in a deep temporary folder, if locks are files', async () => {
  const long = 'x'.repeat(110);
  using folder = mkdtempDisposableSync(join(tmpdir(), long));
  usePlatform('darwin');
  vi.stubEnv('TMPDIR', folder.path);
  using first = await tryLock(`${name}-${long}-1`);
  using second = await tryLock(`${name}-${long}-2`);
  expect([first, second]).not.toContain(undefined);
  expect(await tryLock(`${name}-${long}-1`)).toBeUndefined();
});

it.each([process.platform, 'darwin'] as const)(
  'releases the lock of a killed process: %s',
  async (platform) => {
    usePlatform(platform);
    const module = join(import.meta.dirname, '../../src/base/lock.ts');
    const script = `import { withLock } from '${module}';
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    await withLock('${name}-c', () => { console.log('held'); return new Promise((r) => setTimeout(r, 60_000)); });`;
    const holder = spawn(process.execPath, ['--input-type=module-typescript', '--eval', script]);
    await once(holder.stdout, 'data');
    const mine = withLock(`${name}-c`, async () => 'mine');
    await expect(Promise.race([mine, sleep(100, 'waiting')])).resolves.toBe('waiting');
    holder.kill('SIGKILL');
    await expect(mine).resolves.toBe('mine');
  },
);

it('tryLock does not wait for a lock', async () => {
  {
    using mine = await tryLock(`${name}-d`);
    expect(mine).toBeDefined();
    expect(await tryLock(`${name}-d`)).toBeUndefined();
  }
  using again = await tryLock(`${name}-d`);
  expect(again).toBeDefined();
});
