/** `--dry-run`: describes what the runs of a plan would do, without starting anything. */

import { explainReads } from '../../base/compatibility/names.ts';
import { UsageError } from '../../base/errors.ts';
import { maskData } from '../../base/secrets/mask-data.ts';
import { listMaskedSettings } from '../../base/secrets/mask-settings.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { boundOf } from '../../base/text/quantity.ts';
import { formatDuration, indent, pluralize, wrapText } from '../../base/text/words.ts';
import type { Objectives } from '../../judge/formats/objectives.ts';
import { formatBound, formatMeasure } from '../../judge/numbers/format-measure.ts';
import { describeIgnored, formatSettingName } from '../../kafka/clients/ignored-settings.ts';
import { kafkajs } from '../../kafka/clients/kafkajs.ts';
import { describeUserTopic } from '../../kafka/setup/describe-setup.ts';
import { spreadOverRoles } from '../../kafka/setup/fit-setup.ts';
import { isInitialNode } from '../../model/cluster/migration.ts';
import { formatSettings, type Settings } from '../../model/cluster/settings.ts';
import { createTopology, type Topology } from '../../model/cluster/topology.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { isExpected, type WrittenExpectation } from '../experiment/expectation.ts';
import type { Experiment } from '../experiment/experiment.ts';
import { changeFaultDuration, describeUnchecked } from '../experiment/fault-duration.ts';
import { changeFaults } from '../experiment/fault-parameters.ts';
import { refuseWrongClients } from '../experiment/refuse-client-settings.ts';
import { findMissingClient } from '../experiment/unmeasured.ts';
import { countProbedPartitions, listIgnoredSettings, listLibraries } from '../experiment/workload.ts';
import { firstIntervalMs } from '../loop/warm-up.ts';
import { describeStep, expandMethod } from '../method.ts';
import { listDeclarations, listExpectations } from '../participants/index.ts';
import { estimateNight, type NightOptions, redWaitMs } from './estimate.ts';
import type { Planned } from './plan.ts';

interface Description {
  preparation: string[];
  method: string[];
  checks: string[];
  notes: string[];
}
type Common = Pick<Description, 'preparation' | 'checks'>;

/** A short plan is easier to read if each run is described in full. */
const mostFullDescriptions = 4;
const ending =
  'heal the remaining faults, wait until the cluster is healthy, read all records back, and check:';

/**
 * Describes repetitions once, because they execute the same steps.
 * @throws UsageError if no run could start, like the runs themselves
 */
export function dryRun(planned: readonly Planned[], cluster: WantedCluster, seed: number): string {
  const byName = Map.groupBy(planned, ({ experiment, mode, set = [] }) =>
    [experiment.name, mode, ...set].join(' '),
  );
  const repeats = [...byName.values()];
  const refusals = repeats.map(([first]) => findRefusal(first!));
  if (refusals.every((each) => each !== undefined)) throw refusals[0];
  const descriptions = repeats.map(([first], i) =>
    refusals[i] ? undefined : describeRun(first!, cluster, seed),
  );
  const common = findCommon(descriptions.filter((each) => each !== undefined));
  const parts = repeats.map((runs, i) => {
    const [first] = runs as [Planned];
    const { mode, set } = first;
    const experiment = changeFaultDuration(first.experiment, first.settings);
    const at = set === undefined ? '' : ` with ${set.join(' ')}`;
    const times = runs.length === 1 ? '' : `, ${runs.length} times`;
    const steps =
      refusals[i] === undefined
        ? listOwnSteps(descriptions[i]!, common)
        : [`cannot start: ${refusals[i].message}`];
    return formatSection(`${experiment.name} ${mode}${times}${at}: ${maskText(experiment.shows)}`, steps);
  });
  const count = pluralize(planned.length, 'run');
  const introduction = [...describeSetup(planned[0]!, cluster), ...describeCommon(common)];
  return `${[...introduction, ...parts].join('\n\n')}\n\n${count}, with the random choices of --seed ${seed}. Nothing was started.\n`;
}

function findCommon(descriptions: readonly Description[]): Common {
  if (descriptions.length <= mostFullDescriptions) return { preparation: [], checks: [] };
  const intersect = (part: keyof Common): string[] =>
    descriptions[0]![part].filter((line) => descriptions.every((each) => each[part].includes(line)));
  return { preparation: intersect('preparation'), checks: intersect('checks') };
}

function describeCommon({ preparation, checks }: Common): string[] {
  return [
    ...(preparation.length === 0
      ? []
      : [formatSection('Before its faults, every run has these steps:', preparation)]),
    ...(checks.length === 0
      ? []
      : [formatSection('Every run ends with this step:', [ending, ...checks.map(indent)])]),
  ];
}

function listOwnSteps({ preparation, method, checks, notes }: Description, common: Common): string[] {
  const ownChecks = checks.filter((line) => !common.checks.includes(line));
  const heading = common.checks.length === 0 ? ending : 'also check:';
  return [
    ...preparation.filter((line) => !common.preparation.includes(line)),
    ...method,
    ...(ownChecks.length === 0 ? [] : [heading, ...ownChecks.map(indent)]),
    ...notes,
  ];
}

const formatSection = (title: string, steps: readonly string[]): string =>
  [...wrapText(title, 80), '', ...steps.flatMap(wrapStep)].join('\n');

/** The end of a suite's dry run, which stays on the screen when the steps have scrolled past. */
export function outlineSuite(planned: readonly Planned[], seed: number, options?: NightOptions): string {
  const { greenMs, redMs } = estimateNight(planned, seed, options);
  const [green, red] = [greenMs, redMs].map((ms) => pluralize(Math.ceil(ms / 60_000), 'minute'));
  const names = [...new Set(planned.map(({ experiment }) => experiment.name))];
  const title = `${pluralize(planned.length, 'run')} of ${pluralize(names.length, 'experiment')}, roughly ${green} if all pass:`;
  const ifRed = `If runs fail because clients need ${redWaitMs / 1000} s to recover, expect roughly ${red}.`;
  const lines = [title, ...wrapText(names.join(', '), 78).map(indent), ...(red === green ? [] : ['', ifRed])];
  return `\n${lines.join('\n')}\n`;
}

/** What all runs take from the team's files. */
function describeSetup({ topics = [] }: Planned, { setup }: WantedCluster): string[] {
  if (setup === undefined) return [];
  const lines = [
    ...listMaskedSettings(setup.brokerSettings ?? {}),
    ...topics.map((topic) => {
      const others = topic.others === 0 ? '' : `; it stands for ${pluralize(topic.others, 'more topic')}`;
      return `topic ${describeUserTopic(topic)}${others}`;
    }),
  ];
  return lines.length === 0 ? [] : [formatSection('From your files, every test cluster gets:', lines)];
}

export function describeObjectives(objectives: Objectives | undefined, topics?: Planned['topics']): string[] {
  const describeLimits = ({
    maxOutageMs,
    of,
    limits,
  }: Omit<Objectives['accepted'][number], 'topics' | 'why'>): string[] => [
    ...(maxOutageMs === undefined || objectives?.forcesOutage
      ? []
      : [`no outage${of ? ` of ${of.join(' or ')}` : ''} is longer than ${formatDuration(maxOutageMs)}`]),
    ...Object.entries(limits).map(([measure, limit]) => `${measure} ≤ ${formatMeasure(measure, limit)}`),
  ];
  return [
    ...(topics === undefined ? [] : ['your topics can be written to while a broker is down']),
    ...(objectives === undefined ? [] : describeLimits(objectives)),
    ...(objectives?.accepted ?? []).map((each) => {
      const ofTopics = each.topics.map((name) => `${name} may be unavailable`);
      const limits = describeLimits(each);
      const scope = each.isGeneral && limits.length > 0 ? ', but not for outages of Kafka itself' : '';
      return `accepted instead${scope}: ${[...limits, ...ofTopics].join(', ')} (${each.why})`;
    }),
  ];
}

function findRefusal(planned: Planned): UsageError | undefined {
  try {
    refuseWrongClients(planned);
    return undefined;
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}

/** Lines of at most 80 columns. Further lines of a step are indented more. */
function wrapStep(step: string): string[] {
  const [, margin = ''] = /^( *)/.exec(step)!;
  return wrapText(maskText(step).trimStart(), 76 - margin.length).map(
    (line, i) => `  ${margin}${i === 0 ? '' : '  '}${line}`,
  );
}

function describeRun(
  planned: Planned,
  { kafkaVersion, running, setup }: WantedCluster,
  seed: number,
): Description {
  const { mode } = planned;
  const experiment = maskData(changeFaults(planned.experiment, planned.settings));
  const topology = running?.topology ?? createTopology(mode, planned.sizes);
  const ofSetup = formatSettings(
    maskData({ settings: spreadOverRoles(setup?.brokerSettings, mode) }).settings,
  );
  const settings = formatSettings(maskData(planned).settings).filter((each) => !ofSetup.includes(each));
  const { topic, workload, steadyMs, method } = experiment;
  const probed = countProbedPartitions(topic.partitions);
  const preparation = [
    `${running === undefined ? 'boot' : 'attach to'} ${describeTopology(topology)}, Kafka ${kafkaVersion}`,
    ...(settings.length === 0 ? [] : [`with ${settings.join(', ')}`]),
    ...listDeclarations(experiment).flatMap(({ describe }) => describe()),
    ...describeClientSettings(experiment, planned.settings),
    `probe ${probed === topic.partitions ? '' : `${probed} of `}${pluralize(topic.partitions, 'partition')} every ${workload.intervalMs ?? firstIntervalMs(probed)} ms, for ${steadyMs / 1000} s`,
  ];
  const expectations = listExpectations(experiment)
    .filter((each) => isExpected(each, { mode, kafkaVersion }))
    .map((each) => `${each.name} (${describeBound(each)})${describeObstacle(each, experiment)}`);
  return {
    preparation,
    method: expandMethod(method, seed).flatMap((step) => describeStep(step, topology).split('\n')),
    checks: [...expectations, ...describeObjectives(planned.objectives, planned.topics)],
    notes: [describeUnchecked(planned, kafkaVersion) ?? []].flat(),
  };
}

/** "admin.longestMs ≤ 10.0 s". */
function describeBound({ measure, atMost, ...others }: WrittenExpectation): string {
  const bound = boundOf({ ...others, atMost: atMost === 'predicted' ? 'the predicted outage' : atMost });
  return `${measure} ${formatBound(measure, bound)}${explainReads(measure, bound)}`;
}

function describeObstacle({ measure }: WrittenExpectation, experiment: Experiment): string {
  const missing = findMissingClient(measure, experiment);
  return missing === undefined ? '' : `: cannot be measured without ${missing}`;
}

function describeClientSettings(experiment: Experiment, settings: Settings): string[] {
  const { workload } = experiment;
  const { applications, consumer } = workload;
  const readers = listDeclarations(experiment).filter(
    (each) => each.libraries?.length || each.consumerSettings,
  );
  const hasOnlyGroup = readers.length === 0;
  if (hasOnlyGroup && consumer === false) return [];
  const libraries = hasOnlyGroup ? [kafkajs] : listLibraries(workload);
  const users =
    applications.length === 0 && readers.some(({ isService }) => isService) ? 'service' : 'clients';
  const ignored = listIgnoredSettings(libraries, workload, settings);
  const isUsed = (name: string): boolean =>
    libraries.length === 0 || ignored.filter(({ names }) => names.includes(name)).length < libraries.length;
  const used = Object.entries(workload.clientSettings ?? {}).flatMap(([name, value]) =>
    isUsed(name) ? `${formatSettingName(name)}=${value}` : [],
  );
  return [
    ...(used.length === 0 ? [] : [`configure the ${users} with ${used.join(', ')}`]),
    ...ignored.map(describeIgnored),
  ];
}

function describeTopology(topology: Topology): string {
  const names = (isInitial: boolean) =>
    topology.nodes
      .filter((node) => isInitialNode(topology, node) === isInitial)
      .map((node) => node.name)
      .join(', ');
  const later = names(false);
  return `${names(true)} and ${pluralize(topology.links.length, 'network link')}${later === '' ? '' : `; ${later} will join later`}`;
}
