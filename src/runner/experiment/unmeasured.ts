import { UsageError } from '../../base/errors.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import type { Objectives } from '../../judge/formats/objectives.ts';
import { explainUnknownError, parseErrorMeasure } from '../../judge/numbers/error-measures.ts';
import type { Measure } from '../../judge/numbers/measures.ts';
import { type ClientChoice, findLibrary, libraryNames } from '../../kafka/clients/index.ts';
import { kafkajs } from '../../kafka/clients/kafkajs.ts';
import { librdkafka } from '../../kafka/clients/librdkafka.ts';
import type { Mode, Sizes } from '../../model/cluster/mode.ts';
import { createTopology, listZones } from '../../model/cluster/topology.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { findErrorName } from '../../model/history/errors/spellings.ts';
import { participantKinds } from '../participants/index.ts';
import { isExpected } from './expectation.ts';
import type { Experiment } from './experiment.ts';
import { nameLibraries, type Workload } from './workload.ts';

interface PlannedRun {
  experiment: Experiment;
  mode: Mode;
  sizes: Sizes;
  objectives?: Objectives | undefined;
}

/** @returns what the run lacks to measure a feature: an option, or a field of an experiment's workload */
export function findMissingClient(measure: Measure, experiment: Experiment): string | undefined {
  const [part] = measure.split('.');
  const kind = participantKinds.find(({ measures }) => measures?.part === part);
  return kind?.declare?.(experiment) ? undefined : kind?.measures?.addedBy;
}

/** @throws UsageError if an expectation names a client, a group, a zone or an error that the run lacks */
export function refuseUnmeasuredExpectations(run: PlannedRun, cluster: WantedCluster): void {
  const { experiment, mode } = run;
  for (const expectation of experiment.expectations) {
    if (!isExpected(expectation, { mode, kafkaVersion: cluster.kafkaVersion })) continue;
    const problem = explainUnmeasured(expectation.measure, run, cluster);
    if (problem !== undefined)
      throw new UsageError(`${experiment.name}: expectation "${expectation.name}": ${problem}`);
  }
}

/**
 * For a measure by which runs are compared.
 * @throws UsageError if none of the runs can have its client, group, zone or error
 */
export function refuseUnmeasured(measure: string, runs: readonly PlannedRun[], cluster: WantedCluster): void {
  const problem = explainUnmeasuredInAll(measure, runs, cluster);
  if (problem !== undefined) throw new UsageError(`${measure} cannot be measured: ${problem}`);
}

/** Warns of the names that may be right, but that may also measure nothing in these runs. */
export function listDoubtfulNames(runs: readonly PlannedRun[], cluster: WantedCluster): string[] {
  const limited = new Set(runs.flatMap(({ objectives }) => Object.keys(objectives?.limits ?? {})));
  const unchecked = [...limited].flatMap((measure) => {
    const problem = explainUnmeasuredInAll(measure, runs, cluster);
    return problem === undefined ? [] : `your limit for ${measure} is not checked: ${problem}`;
  });
  // A user's program can print any error.
  const ofPrograms = runs.flatMap(({ experiment: { expectations, workload } }) =>
    [...limited, ...expectations.map(({ measure }) => measure)].flatMap((measure) => {
      const error = parseErrorMeasure(measure)?.error;
      const program = findClient(measure, workload.applications)?.program;
      if (program === undefined || error === undefined || findErrorName(error) !== undefined) return [];
      return `${error} is not an error of Kafka, so ${measure} stays 0 unless ${program} prints it`;
    }),
  );
  return [...new Set([...unchecked, ...ofPrograms])];
}

function explainUnmeasuredInAll(
  measure: string,
  runs: readonly PlannedRun[],
  cluster: WantedCluster,
): string | undefined {
  const problems = runs.map((run) => explainUnmeasured(measure, run, cluster));
  return problems.includes(undefined) ? undefined : problems[0];
}

/** Returns a sentence if a measure names an error that its built-in client never records. */
export function explainUnknownClientError(
  measure: string,
  clients: readonly ClientChoice[],
): string | undefined {
  const choice = findClient(measure, clients);
  const library = choice?.program === undefined ? choice && findLibrary(choice) : undefined;
  if (library === undefined) return undefined;
  const isJava = (library.javaVersion ?? library.javaClass) !== undefined;
  return explainUnknownError(measure, library === librdkafka ? 'librdkafka' : isJava ? 'java' : 'node');
}

const findClient = (measure: string, clients: readonly ClientChoice[]): ClientChoice | undefined =>
  clients.find(({ client }) => measure.startsWith(`clients.${client}.`));

function explainUnmeasured(
  measure: string,
  { experiment: { workload }, mode, sizes }: PlannedRun,
  { running }: WantedCluster,
): string | undefined {
  const [part, name = ''] = measure.split('.');
  if (part === 'zones')
    return explainMissingZone(name, workload, listZones(running?.topology ?? createTopology(mode, sizes)));
  if (part !== 'clients' && part !== 'groups') return undefined;
  return (
    explainMissingClient(part, name, workload) ?? explainUnknownClientError(measure, workload.applications)
  );
}

function explainMissingZone(name: string, { isLight }: Workload, zones: string[]): string | undefined {
  if (zones.length === 0) return `the cluster has no zone "${name}"; add --zones 3 for the zones a, b and c`;
  if (!zones.includes(name)) return `the cluster has no zone "${name}"; its zones are ${zones.join(', ')}`;
  return isLight
    ? 'zones have no probes of their own in a light workload; remove workload.isLight'
    : undefined;
}

function explainMissingClient(
  part: 'clients' | 'groups',
  name: string,
  workload: Workload,
): string | undefined {
  const { writers, readers } = nameLibraries(workload);
  const [names, noun] = part === 'clients' ? [writers, 'test client'] : [readers, 'consumer group'];
  if (names.includes(name)) return undefined;
  const missing = `the run has no ${noun} "${name}"`;
  if (part === 'groups' && name === kafkajs.name) return `${missing}; set workload.consumer to true`;
  if (workload.applications.some(({ client }) => client === name))
    return part === 'clients'
      ? `${name} only reads; use groups.${name}`
      : `${missing}, because ${name} only writes`;
  if (libraryNames.includes(name)) return `${missing}; add --client ${name}`;
  const existing = names.length === 0 ? 'add one with --client' : `it has ${names.join(', ')}`;
  return `${missing}; ${suggestNames(name, [...new Set([...names, ...libraryNames])]) || existing}`;
}
