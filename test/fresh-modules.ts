/**
 * Each test file gets fresh copies of our modules, except for `loadedOnce` in vitest.config.ts. Those and
 * packages are loaded once for each worker.
 */
import { vi } from 'vitest';
import { listSecrets } from '../src/base/secrets/known-secrets.ts';

vi.resetModules();
// Otherwise, a secret that an earlier file has taught the process could hide a leak.
(listSecrets() as string[]).length = 0;
