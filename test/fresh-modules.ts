/** Each test file gets fresh copies of the modules that Vitest loads. vitest.config.ts names the others. */
import { vi } from 'vitest';

vi.resetModules();
