/**
 * Names of earlier versions, which users may still type or have stored, and their present names. No other
 * folder has them.
 */

type Names = Readonly<Record<string, string>>;

/** Fields of results and experiments. The names of measures consist of them. */
const fields: Names = {
  newcomers: 'newClients',
  censored: 'ongoing',
  at_least: 'ongoing',
  unseenMs: 'longestMaskedMs',
  unseenInAllMs: 'totalMaskedMs',
  unseen: 'undelivered',
  disagreeing: 'divergent',
  committedBack: 'offsetRewinds',
  endedByThemselves: 'crashes',
  endByThemselves: 'crashes',
  ends: 'exits',
  away: 'down',
  tellingElections: 'decisiveElections',
  orSkip: 'optional',
  holdMs: 'waitMs',
  sticks: 'expectStuck',
  forgotten: 'skippedNodes',
  coincidence: 'allowOtherRoles',
  onTo: 'thenUpgradeTo',
};

/** These have no effect any more. */
const removedFields = ['decides', 'maxInFlight'];

/** Parts of a run and of its workload. The names of measures begin with them. */
export const parts = { pipeline: 'service', app: 'serviceHealth' } as const;
export const faults = {
  'kill-app': 'kill-service',
  'stop-app': 'stop-service',
  'pause-app': 'pause-service',
} as const;
export const targets = { 'pipeline-coordinator': 'service-coordinator' } as const;
const suites: Names = {
  pipelines: 'service-guarantees',
  applications: 'service-operations',
  nightly: 'extended',
};
/** These built-in suites are newer than project files, whose own suites of the same name take precedence. */
export const laterSuites: readonly string[] = ['core', 'extended'];

const steps: Names = { hold: 'wait', furnish: 'seed' };
const options: Names = {
  '--no-again': '--no-retry',
  '--forget': '--skip-broker',
  '--app': '--service-command',
  '--app-health': '--service-health',
  '--pipeline': '--built-in-service',
};
const optionsOfCommands: Readonly<Record<string, Names>> = {
  compare: { '--file': '--out' },
  recommend: { '--file': '--out' },
};
const experiments: Names = {
  'zk-all-down-newcomers': 'zk-all-down-new-clients',
  'migration-broker-forgotten': 'migration-broker-skipped',
  'app-crashes': 'service-instance-crashes',
  'app-dies-before-commit': 'streams-service-dies-before-commit',
  'app-dies-before-output': 'streams-service-dies-before-output',
  'kafkajs-app-dies-before-commit': 'kafkajs-service-dies-before-commit',
  'app-commit-answer-lost': 'service-commit-answer-lost',
  'app-coordinator-dies': 'service-coordinator-dies',
  'app-freezes': 'service-freezes',
  'app-leaves-and-joins': 'service-leaves-and-joins',
  'app-loses-permission': 'service-loses-permission',
  'app-rolling-deploy': 'service-rolling-deploy',
  'app-rolling-deploy-forced': 'service-rolling-deploy-forced',
  'app-slow-handler': 'service-slow-handler',
  'app-wrong-password': 'service-wrong-password',
  'broker-disk-full': 'fill-disk',
  'min-isr-refuses-then-heals': 'not-enough-replicas',
  'three-zones': 'add-latency',
};

/**
 * Experiments that have become one mode of another experiment. They still run under their own name, and with
 * their own fault duration, so that their results can be compared with earlier ones.
 */
export const mergedExperiments = new Map<string, { into: string; mode: 'zk' | 'kraft'; faultForMs: number }>([
  ['zk-majority-down', { into: 'drop-quorum', mode: 'zk', faultForMs: 25_000 }],
  ['controller-majority-down', { into: 'drop-quorum', mode: 'kraft', faultForMs: 12_000 }],
]);

const guarantees: Names = { 'no-unseen': 'no-undelivered' };
const outcomes: Names = { pass: 'passed', fail: 'failed', unknown: 'inconclusive' };

/** Texts that identify something in stored files. They count where an earlier version stored no id. */
const labels: Names = {
  'the pipeline processes each input exactly once': 'the service processes each input exactly once',
  'the pipeline processes each input at least once': 'the service processes each input at least once',
  'Pipeline: exactly once': 'Service: exactly once',
  'Pipeline: at least once': 'Service: at least once',
  'pipeline without output': 'service without output',
  'pipeline output delayed': 'service output delayed',
  'inputs lost by the pipeline': 'inputs lost by the service',
  'inputs stuck in the pipeline': 'inputs stuck in the service',
  'inputs duplicated by the pipeline': 'inputs duplicated by the service',
  'inputs reordered by the pipeline': 'inputs reordered by the service',
  'application unavailable': 'service unavailable',
  "the application's longest outage": "the service's longest outage",
  'your application can answer again': 'your service can answer again',
  'topics of the application': 'topics of the service',
};

/** Returns the present name, or the name itself if it is no earlier one. */
const renameWith = (names: Names) => (name: string) => (Object.hasOwn(names, name) ? names[name]! : name);

export const renameField = renameWith(fields);
/** @param argument `--option`, or `--option=value` */
export const renameOption = (argument: string, command = '') =>
  argument.replace(/^--[\w-]+/, renameWith({ ...options, ...optionsOfCommands[command] }));
/** An option as a key of the project file. */
export const renameKey = (key: string) => renameOption(`--${key}`).slice(2);
/** An option as a search stores it. */
export const renameStoredOption = renameWith({ app: 'serviceCommand', appHealth: 'serviceHealth' });
export const renamePart = renameWith(parts);
export const renameFault = renameWith(faults);
export const renameTarget = renameWith(targets);
export const renameSuite = renameWith(suites);
/** The client whose requests a fault affects. */
export const renameClient = renameWith({ pipeline: 'service' });
/** The argument of `list`. */
export const renameListed = renameWith({
  ...experiments,
  ...Object.fromEntries(Array.from(mergedExperiments, ([name, { into }]) => [name, into])),
  ...faults,
  ...targets,
  ...suites,
  pipelines: 'services',
});
export const renameExperiment = renameWith(experiments);
/** The built-in experiment that does today what the one of this name did. */
export const findSuccessor = (name: string): string =>
  mergedExperiments.get(name)?.into ?? renameExperiment(name);
export const renameGuarantee = renameWith(guarantees);
export const renameOutcome = renameWith(outcomes);
const renameStep = renameWith(steps);

/** "pipeline.lost" becomes "service.lost". The rest of a measure can contain the user's own names. */
export const renameMeasurePart = (measure: string) => measure.replace(/^\w+(?=\.)/, renamePart);

/**
 * Renames the label of a metric, an expectation or a statement. A limit has the label of its metric, or else
 * its name.
 */
export const renameLabel = (text: string): string =>
  text.replace(
    /^(Within the limit: |no |)(.*?)( \(your objective\)|)$/,
    (_, before: string, label: string, after: string) =>
      `${before}${renameMeasurePart(renameWith(labels)(label))}${after}`,
  );

/** "newcomers.longestMs" becomes "newClients.longestMs". */
export const renameMeasure = (measure: string) =>
  renameMeasurePart(measure).split('.').map(renameField).join('.');

/**
 * Until run/3, `consume` was what the consumer group of kafkajs received. Only for stored files: in
 * experiments, `consume` means the reads of the probe now.
 */
export const renameGroupMeasure = (measure: string) => measure.replace(/^consume\./, 'groups.kafkajs.');

/**
 * Experiments from before run/3 that expect a consumer group to wait measure plain reads now. Few experiments
 * expect those to stop.
 * @param bound such as "≥ 1000"
 */
export const explainReads = (measure: string | undefined, bound: string) =>
  measure === 'consume.longestMs' && bound.startsWith('≥')
    ? '; this metric covers reads without a consumer group; for the consumer group, use groups.kafkajs.longestMs'
    : '';

/** Early experiments counted on a write every 20 ms. */
export const explainWrites = (measure: string | undefined, bound: string) =>
  measure === 'produce.ok' && bound.startsWith('≥')
    ? '; the probe chooses its own write rate unless you set --interval-ms'
    : '';

/** Fields whose values are names. */
const namesIn = new Map([
  ['do', renameStep],
  ['measure', renameMeasure],
  ['alarms', renameMeasure],
  ['experiment', renameExperiment],
  ['speed', renameExperiment],
  ['steadiness', renameExperiment],
]);

/**
 * Renames fields at every depth of results, experiments and studies, and the steps, measures and experiments
 * that they name.
 */
export function renameFields<T>(data: T): T {
  return rename(data, '') as T;
}

function rename(value: unknown, field: string): unknown {
  if (typeof value === 'string') return namesIn.get(field)?.(value) ?? value;
  if (Array.isArray(value)) return value.map((each) => rename(each, field));
  if (typeof value !== 'object' || value === null) return value;
  const kept = Object.entries(value).filter(([name]) => !removedFields.includes(name));
  return Object.fromEntries(kept.map(([name, each]) => [renameField(name), rename(each, name)]));
}

/** Earlier versions did not store `variesByChance`. These of their experiments did vary. */
export const variedByChance = (experiment: string): boolean =>
  [
    'random-faults',
    'kafkajs-one-send',
    'metadata-backup',
    'starved-leader',
    'zk-pause',
    'zk-restart-all',
    'zookeeper-replaced',
  ].includes(experiment) || experiment.startsWith('migration-');
