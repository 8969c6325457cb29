import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { type LiveSuite, liveSuites, liveTimeoutMs } from './test/suites/suites.ts';

/** Built-in experiments import the package by its name. */
const alias = { 'kafka-chaos': `${import.meta.dirname}/src/index.ts` };

const plainEnvironment = 'test/plain-environment.ts';

const toProject = ({ name, include, exclude, globalSetup, timeoutMs }: LiveSuite) => ({
  test: {
    name,
    alias,
    include,
    exclude,
    globalSetup,
    setupFiles: [plainEnvironment, 'test/with-extensions.ts', 'test/with-kafkajs-fixes.ts'],
    // A cluster needs the machine to itself, and numbers are only worth something without a neighbour.
    fileParallelism: false,
    testTimeout: timeoutMs,
    hookTimeout: liveTimeoutMs,
  },
});

const escapedRoot = import.meta.dirname.replaceAll(/\W/g, '\\$&');
const inSource = (pattern: string): RegExp => new RegExp(`${escapedRoot}/src/${pattern}`);

const notUnit = ['test/live/**', 'test/browser/**'];

/**
 * Mocks and spies on exports work only if Vitest loads the modules. The two named files set up mocks. Another
 * environment needs fresh modules too, because they remember what they have found, such as a program.
 */
const usesMocks =
  /vi\.(mock|doMock|resetModules|stubEnv)\(|^import \* as .*\/src\/|\/(mocks|staged-run)\.ts'/m;
const withMocks = globSync('test/**/*.test.ts', { cwd: import.meta.dirname, exclude: notUnit }).filter(
  (path) => usesMocks.test(readFileSync(join(import.meta.dirname, path), 'utf8')),
);

/**
 * The code that judges and reports, which Node loads once even for tests with mocks. Mocks do not reach its
 * imports, so all that it imports must be listed here too, or have no state and no classes.
 */
const neverMocked = [
  '(judge|model)/',
  'features/(?![^/]+/(run/|compose/|risks/|(index|options|command|definition|library|matchers)\\.ts))',
  'jobs/[^/]+/(results.ts|checks/|pages/)',
  'reports/(?!write-reports)',
  'base/(compatibility/|defer|document/|errors|memoize|secrets/|text/)',
].map(inSource);

const unit = {
  alias,
  // Nothing listens there, so the results do not depend on the engine of this machine.
  env: { DOCKER_HOST: 'tcp://127.0.0.1:1' },
  // On a busy machine, a test that needs one second of processor time takes ten.
  testTimeout: 30_000,
  isolate: false,
  // Tests make much short-lived garbage.
  execArgv: ['--max-semi-space-size=64'],
  setupFiles: [
    plainEnvironment,
    'test/fresh-modules.ts',
    'test/with-results.ts',
    'test/fresh-state.ts',
    'test/fixed-seed.ts',
  ],
};

export default defineConfig({
  test: {
    // The default leaves one core to a person who works meanwhile.
    maxWorkers: '100%',
    projects: [
      {
        test: {
          ...unit,
          name: 'unit',
          include: ['test/**/*.test.ts'],
          exclude: [...notUnit, ...withMocks],
          setupFiles: [...unit.setupFiles, 'test/shared-modules.ts'],
          // Node loads the source like a package: once in each worker, and without a transformation.
          server: { deps: { external: [inSource('')] } },
        },
      },
      {
        test: {
          ...unit,
          name: 'unit with mocks',
          include: withMocks,
          server: { deps: { external: neverMocked } },
        },
      },
      // The report in Chromium.
      {
        test: {
          name: 'browser',
          alias,
          include: ['test/browser/*.test.ts'],
          globalSetup: ['test/browser/chromium.ts'],
          setupFiles: [plainEnvironment, 'test/with-results.ts'],
          testTimeout: 60_000,
          hookTimeout: 300_000,
          // They share the processors with the unit tests.
          expect: { poll: { timeout: 10_000 } },
          isolate: false,
          server: { deps: { external: [inSource('')] } },
        },
      },
      ...liveSuites.map(toProject),
    ],
  },
});
