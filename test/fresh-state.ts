/**
 * Each test file gets an empty state folder. With the user's own, `heal` would repair the clusters recorded
 * there.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, vi } from 'vitest';
import { listSecrets } from '../src/base/secrets/known-secrets.ts';

// Otherwise, a secret that an earlier file has taught the process could hide a leak.
(listSecrets() as string[]).length = 0;

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-state-'));
// With vi.stubEnv, a test that removes its stubs would bring back the user's folder.
process.env.XDG_STATE_HOME = folder;

afterAll(() => {
  // The next file runs in the same process, also after a test that failed halfway.
  vi.useRealTimers();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});
