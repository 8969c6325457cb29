import { defineConfig } from 'vitest/config';

/** How long one live test may take, with everything it boots, in ms. */
const liveTimeout = 600_000;

/** Built-in experiments import the package by its name. */
const alias = { 'kafka-chaos': `${import.meta.dirname}/src/index.ts` };

const live = (name: string, include: string[], exclude: string[] = []) => ({
  test: {
    name,
    alias,
    include,
    exclude,
    globalSetup: 'test/live/before.ts',
    // A cluster needs the machine to itself, and numbers are only worth something without a neighbour.
    fileParallelism: false,
    testTimeout: liveTimeout,
    hookTimeout: liveTimeout,
  },
});

const escapedRoot = import.meta.dirname.replaceAll(/\W/g, '\\$&');

/**
 * The code that judges and reports, which nearly every test needs. Node loads it like a package: once in each
 * worker, so that its schemas are built once and its functions stay compiled. Mocks do not reach its imports,
 * so all that it imports must be listed here too, or have no state and no classes.
 */
const loadedOnce = [
  '(judge|model)/',
  'features/(?![^/]+/run/)',
  'reports/(?!write-reports)',
  'base/(compatibility/|errors|secrets/|text/)',
].map((path) => new RegExp(`${escapedRoot}/src/${path}`));

export default defineConfig({
  test: {
    // The default leaves one core to a person who works meanwhile.
    maxWorkers: '100%',
    projects: [
      {
        test: {
          name: 'unit',
          alias,
          include: ['test/**/*.test.ts'],
          exclude: ['test/live/**', 'test/browser/**'],
          // The results do not depend on the machine: nothing listens there, and the output is that of a
          // plain terminal.
          env: { DOCKER_HOST: 'tcp://127.0.0.1:1', GITHUB_ACTIONS: '', FORCE_COLOR: '0' },
          // On a busy machine, a test that needs one second of processor time takes ten.
          testTimeout: 30_000,
          isolate: false,
          server: { deps: { external: loadedOnce } },
          setupFiles: ['test/fresh-modules.ts', 'test/fresh-state.ts', 'test/fixed-seed.ts'],
        },
      },
      // The report in Chromium.
      {
        test: {
          name: 'browser',
          alias,
          include: ['test/browser/*.test.ts'],
          testTimeout: 60_000,
          hookTimeout: 300_000,
          // They share the processors with the unit tests.
          expect: { poll: { timeout: 10_000 } },
          isolate: false,
          server: { deps: { external: loadedOnce } },
        },
      },
      // One run in each mode, part of `npm test`.
      live('quick', ['test/live/kill-leader.test.ts']),
      live('live', ['test/live/*.test.ts'], ['test/live/kill-leader.test.ts']),
      // What each fault does to Kafka: longer than all other live tests together.
      live('faults', ['test/live/faults/*.test.ts']),
      // Printed advice, followed to the letter, and the sweeps and objectives that it is based on.
      live('advice', ['test/live/advice/*.test.ts']),
      // The example teams, with every main command of the installed package. One test runs all of
      // `essentials`.
      {
        test: {
          ...live('teams', ['test/live/teams/*.test.ts']).test,
          globalSetup: ['test/live/before.ts', 'test/live/teams/before.ts'],
          testTimeout: 4 * liveTimeout,
        },
      },
      // Services in Compose, with planted bugs.
      live('services', ['test/live/services/*.test.ts']),
      // Runs with a background load, which need the whole machine.
      live('load', ['test/live/load/*.test.ts']),
      // Avro, Protobuf, dead letters and an outbox, with the frameworks that teams use for them.
      live('records', ['test/live/records/*.test.ts']),
      // Two clusters and MirrorMaker.
      live('regions', ['test/live/regions/*.test.ts']),
      // A migration to KRaft and back takes five minutes.
      live('upgrades', ['test/live/upgrades/*.test.ts']),
      // Clusters that kafka-chaos has not booted.
      live('attached', ['test/live/attached/*.test.ts']),
      // The verdicts of `watch` on a cluster with traffic, groups and colleagues.
      live('in-use', ['test/live/in-use/*.test.ts']),
      // Old releases, token logins, routers and large clusters. Their brokers are plain processes, so there
      // are no containers to remove first.
      { test: { ...live('real-world', ['test/live/real-world/*.test.ts']).test, globalSetup: [] } },
      // Kafka in pods. `npm run test:kubernetes` provides the Kubernetes.
      {
        test: {
          ...live('kubernetes', ['test/live/kubernetes/*.test.ts']).test,
          globalSetup: 'test/live/kubernetes/before.ts',
        },
      },
      // Remote, rootless and other engines, which the tests start themselves.
      {
        test: {
          ...live('engines', ['test/live/engines/*.test.ts']).test,
          globalSetup: ['test/live/before.ts', 'test/live/engines/stand-ins/install-package.ts'],
        },
      },
      // A system broken on purpose fails the right experiments.
      live('mutants', ['test/live/mutants/*.test.ts']),
    ],
  },
});
