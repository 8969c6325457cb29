/**
 * Which folder may import which, part of `npm test`. Every folder may import `base` and `secrets`.
 *
 *   needs a cluster:         cluster ← docker, kafka ← clients ← workloads, faults ← upgrade ← runner ← commands
 *   needs only a history:    cluster ← history ← results ← analysis ← reports ← commands
 */
const history = ['cluster', 'history', 'text'];
const running = ['cluster', 'kafka', 'history'];
const results = [...history, 'results', 'compatibility'];

const mayImport = {
  base: [],
  secrets: [],
  cluster: [],
  text: [],
  access: ['cluster', 'text'],
  compatibility: [],
  history: ['cluster', 'text'],
  results: [...history, 'compatibility'],
  analysis: results,
  reports: [...results, 'analysis', 'upgrade'],
  docker: ['access', 'cluster', 'kafka'],
  attached: ['access', 'cluster', 'docker', 'kafka', 'text'],
  kafka: ['cluster', 'history', 'text'],
  clients: [...running, 'access', 'text'],
  workloads: [...running, 'clients', 'access', 'text'],
  pipelines: [...running, 'access', 'clients', 'docker'],
  faults: running,
  upgrade: [...running, 'faults', 'results', 'text'],
  runner: [
    ...running,
    'clients',
    'access',
    'text',
    'results',
    'workloads',
    'faults',
    'upgrade',
    'pipelines',
    'compatibility',
  ],
  request: [...running, 'clients', 'runner', 'pipelines', 'upgrade', 'text'],
  explore: [...running, 'text', 'results', 'faults', 'runner'],
  session: [
    ...running,
    'docker',
    'attached',
    'text',
    'request',
    'workloads',
    'results',
    'runner',
    'upgrade',
    'explore',
    'analysis',
    'reports',
  ],
  watch: [...running, 'attached', 'docker', 'text', 'workloads', 'results', 'runner', 'reports', 'session'],
  library: [
    ...running,
    'watch',
    'access',
    'docker',
    'attached',
    'text',
    'faults',
    'workloads',
    'results',
    'runner',
    'reports',
    'session',
  ],
  commands: [
    ...running,
    'watch',
    'pipelines',
    'request',
    'session',
    'clients',
    'access',
    'docker',
    'attached',
    'library',
    'text',
    'results',
    'workloads',
    'faults',
    'upgrade',
    'runner',
    'explore',
    'analysis',
    'reports',
    'compatibility',
  ],
};

/** Packages that only some folders may know. */
const onlyIn = {
  dockerode: ['docker', 'attached'],
  testcontainers: ['docker'],
  'toxiproxy-node-client': ['docker'],
  kafkajs: ['kafka', 'clients', 'pipelines'],
  '@platformatic/kafka': ['kafka', 'clients'],
  'jks-js': ['access'],
  'node-forge': ['access'],
  'aws-msk-iam-sasl-signer-js': ['access'],
  uplot: ['reports'],
  'd3-scale': ['reports'],
  '@duckdb/node-api': ['analysis/trend'],
};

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
      name: 'runs-need-a-session',
      comment: 'a command gets its driver from a session, unless it is about clusters or this machine',
      severity: 'error',
      from: {
        path: '^src/commands/',
        pathNot: '/(attach|clusters|compose|control|doctor|list|program|setup)\\.ts',
      },
      to: { path: '^src/(docker|attached)/' },
    },
    {
      name: 'reports-upgrade-nothing',
      comment: 'src/reports may import of src/upgrade only the texts of commands',
      severity: 'error',
      from: { path: '^src/reports/' },
      to: { path: '^src/upgrade/', pathNot: '^src/upgrade/commands\\.ts' },
    },
    ...Object.entries(mayImport).map(([folder, allowed]) => ({
      name: `${folder}-imports`,
      comment: `src/${folder} may import of src only: ${['base', 'secrets', folder, ...allowed].join(', ')}`,
      severity: 'error',
      from: { path: `^src/${folder}/` },
      to: { path: '^src/[^/]+/', pathNot: `^src/(${['base', 'secrets', folder, ...allowed].join('|')})/` },
    })),
    ...Object.entries(onlyIn).map(([name, folders]) => ({
      name: `only-${folders.join('-')}-imports-${name.replace(/[^a-z]+/g, '-')}`,
      severity: 'error',
      from: { path: '^src/', pathNot: `^src/(${folders.join('|')})/` },
      to: { path: `node_modules/${name}/` },
    })),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      extensions: ['.ts', '.js', '.json'],
      conditionNames: ['import', 'node', 'default', 'types'],
    },
  },
};
