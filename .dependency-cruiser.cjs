/** Which folder may import which, part of `npm test`. ARCHITECTURE.md explains the rules. */

/** The top folders of src/. Each may import only those before it, so the engine knows no feature and no job. */
const engine = ['base', 'model', 'kafka', 'drivers', 'faults', 'judge', 'reports', 'runner', 'session'];
const layers = [...engine, 'features', 'jobs', 'entry'];

/** The same for the folders of src/judge. */
const judgeLayers = ['formats', 'numbers', 'timeouts', 'verdicts', 'storage', 'analysis', 'diagnosis'];

/** The features and jobs that another one needs. All others can be deleted by themselves. */
const needs = {
  // It proposes a project from a Compose file.
  'jobs/init': ['features/service'],
  // It searches the faults of a service too.
  'jobs/explore': ['features/service'],
};

/** Packages that only some folders may know. */
const onlyIn = {
  dockerode: ['drivers', 'features/[^/]+/run'],
  testcontainers: ['drivers/docker'],
  'toxiproxy-node-client': ['drivers/docker'],
  kafkajs: ['kafka/requests', 'kafka/clients', 'features/service/run/built-in'],
  '@platformatic/kafka': ['kafka/requests', 'kafka/clients', 'jobs/upgrade/run'],
  'jks-js': ['kafka/access'],
  'node-forge': ['kafka/access'],
  'aws-msk-iam-sasl-signer-js': ['kafka/access'],
  uplot: ['reports'],
  '@duckdb/node-api': ['jobs/trend'],
};

const within = (...folders) => `^src/(?:${folders.join('|')})/`;

module.exports = {
  forbidden: [
    { name: 'no-circles', severity: 'error', from: {}, to: { circular: true } },
    {
      name: 'no-unlisted-package',
      severity: 'error',
      from: {},
      to: { dependencyTypes: ['npm-no-pkg', 'unknown'] },
    },
    {
      name: 'experiments-use-the-public-api',
      comment: 'import from "kafka-chaos", so that a team can copy the experiment',
      severity: 'error',
      from: { path: '^experiments/' },
      to: { pathNot: '^(experiments/|src/index\\.ts$)', dependencyTypesNot: ['core'] },
    },
    {
      name: 'one-launcher',
      comment: 'start processes with src/base/launch.ts; start.mjs cannot, because it also runs on old Node',
      severity: 'error',
      from: { path: '^src/', pathNot: '^src/(base/launch\\.ts|start\\.mjs)$' },
      to: { path: '^(node:)?child_process$' },
    },
    {
      name: 'measuring-runs-nothing',
      comment: 'what reads results must not need a cluster, so that check and report start quickly',
      severity: 'error',
      from: { path: '^src/(judge/|reports/|(features|jobs)/[^/]+/results\\.ts)' },
      to: { path: '^src/(features/[^/]+/run|kafka|drivers|faults|runner|session)/', reachable: true },
    },
    {
      name: 'extensions-stay-apart',
      severity: 'error',
      from: { path: '^src/((?:features|jobs)/[^/]+)/', pathNot: within(...Object.keys(needs), 'entry') },
      to: { path: within('features', 'jobs'), pathNot: '^src/$1/' },
    },
    ...Object.entries(needs).map(([folder, needed]) => ({
      name: `${folder}-needs-only-${needed.join('-')}`.replaceAll('/', '-'),
      severity: 'error',
      from: { path: within(folder) },
      to: { path: within('features', 'jobs'), pathNot: within(folder, ...needed) },
    })),
    {
      name: 'one-list-of-extensions',
      comment: 'only the list and the exports of the library name a feature or a job',
      severity: 'error',
      from: { path: within('entry'), pathNot: '^src/entry/(extensions|library/run-schema)\\.ts' },
      to: { path: within('features', 'jobs') },
    },
    ...layers.map((layer, index) => ({
      name: `${layer}-imports-only-earlier-folders`,
      severity: 'error',
      from: { path: `^src/${layer}/` },
      to: { path: '^src/', pathNot: `^src/(${layers.slice(0, index + 1).join('|')})/` },
    })),
    ...judgeLayers.map((layer, index) => ({
      name: `judge-${layer}-imports-only-earlier-folders`,
      severity: 'error',
      from: { path: `^src/judge/${layer}/` },
      to: {
        path: '^src/judge/',
        pathNot: `^src/judge/(extensions|${judgeLayers.slice(0, index + 1).join('|')})/`,
        // Stored files name measures, and so need their type.
        dependencyTypesNot: ['type-only'],
      },
    })),
    {
      name: 'no-further-top-folder',
      severity: 'error',
      from: {},
      to: { path: `^src/(?!(?:${layers.join('|')})/)[^/]+/` },
    },
    ...Object.entries(onlyIn).map(([name, folders]) => ({
      name: `few-folders-import-${name.replace(/[^a-z]+/g, '-')}`,
      severity: 'error',
      from: { path: '^src/', pathNot: within(...folders) },
      to: { path: `node_modules/${name}/` },
    })),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    builtInModules: { add: ['ffi', 'node:ffi'] },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      extensions: ['.ts', '.js', '.json'],
      conditionNames: ['import', 'node', 'default', 'types'],
    },
  },
};
