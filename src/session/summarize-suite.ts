/** The dry run of a suite on about one screen. `--verbose` prints all steps instead. */

import { labelRows } from '../base/document/blocks.ts';
import { formatRows } from '../base/document/terminal.ts';
import { listMaskedSettings } from '../base/secrets/mask-settings.ts';
import { maskText } from '../base/secrets/mask-text.ts';
import { indent, pluralize, wrapText } from '../base/text/words.ts';
import { createTopology, findNodes } from '../model/cluster/topology.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import { describeRuns, type Steps } from '../runner/suite/describe-runs.ts';
import { estimateNight, type NightOptions, redWaitMs } from '../runner/suite/estimate.ts';
import type { Planned } from '../runner/suite/plan.ts';
import { groupLines, type SharedLines } from '../runner/suite/shared-lines.ts';

const mostNames = 3;
const mostTopics = 6;

/** Shows what is the team's own, what most runs have in common, and every warning. */
export function summarizeSuite(planned: readonly Planned[], cluster: WantedCluster, seed: number): string {
  const descriptions = describeRuns(planned, cluster, seed);
  const group = (part: keyof Steps['brief'], most = mostNames): SharedLines[] =>
    groupLines(descriptions, ({ brief }) => brief[part], most);
  const isUsual = ({ count, total }: SharedLines): boolean => count > total / 2;
  const listEach = (shared: SharedLines): string[] => shared.lines.map((line) => addScope(line, shared));
  const rows = {
    Cluster: [
      describeCluster(planned, cluster),
      ...group('settings')
        .filter(isUsual)
        .map((each) => addScope(`with ${each.lines.join(', ')}`, each)),
    ],
    Files: describeFiles(planned[0]!, cluster),
    Service: group('service').flatMap(listEach),
    Clients: group('clients').filter(isUsual).flatMap(listEach),
    Checks: group('expectations')
      .filter(({ isInAll }) => isInAll)
      .map(({ lines }) => lines.join('; ')),
    Limits: group('objectives').flatMap(listEach),
    Warning: [
      ...descriptions.flatMap(({ run, refusal }) =>
        refusal ? `${run.experiment.name} ${run.mode} ${refusal}` : [],
      ),
      ...group('warnings', Infinity).flatMap(listEach),
    ],
  };
  const labeled = Object.entries(rows).flatMap(([label, lines]) =>
    labelRows(
      label,
      lines.map((line) => maskText(line)),
    ),
  );
  return `\n${formatRows(labeled)}\n`;
}

const addScope = (line: string, { isInAll, scope, count, total }: SharedLines): string =>
  isInAll ? line : `in ${scope ?? `${count} of ${total} runs`}: ${line}`;

function describeCluster(planned: readonly Planned[], { kafkaVersion, running }: WantedCluster): string {
  const sizes = planned.map(
    ({ mode, sizes }) => findNodes(running?.topology ?? createTopology(mode, sizes), 'broker').length,
  );
  const [fewest, most] = [Math.min(...sizes), Math.max(...sizes)];
  const brokers = `${fewest === most ? '' : `${fewest} to `}${pluralize(most, 'broker')}`;
  const modes = [...new Set(planned.map(({ mode }) => mode))].join(' or ');
  return `${running ? 'your existing cluster' : 'test cluster'} with ${brokers}, Kafka ${kafkaVersion}, mode ${modes}`;
}

function describeFiles({ topics = [] }: Planned, { setup }: WantedCluster): string[] {
  const { length: settings } = listMaskedSettings(setup?.brokerSettings ?? {});
  const names = topics.map(({ name }) => name);
  const listed = [...names.slice(0, mostTopics), ...(names.length > mostTopics ? ['…'] : [])].join(', ');
  const parts = [
    ...(settings === 0 ? [] : [pluralize(settings, 'broker setting')]),
    ...(names.length === 0 ? [] : [`${pluralize(names.length, 'topic')}: ${listed}`]),
  ];
  return parts.length === 0 ? [] : [parts.join('; ')];
}

/** The experiments of a suite, and how long they take. */
export function outlineSuite(planned: readonly Planned[], seed: number, options?: NightOptions): string {
  const { greenMs, redMs } = estimateNight(planned, seed, options);
  const [green, red] = [greenMs, redMs].map((ms) => pluralize(Math.ceil(ms / 60_000), 'minute'));
  const names = [...new Set(planned.map(({ experiment }) => experiment.name))];
  const title = `${pluralize(planned.length, 'run')} of ${pluralize(names.length, 'experiment')}, roughly ${green} if all pass:`;
  const ifRed = `If runs fail because clients need ${redWaitMs / 1000} s to recover, expect roughly ${red}.`;
  const lines = [title, ...wrapText(names.join(', '), 78).map(indent), ...(red === green ? [] : [ifRed])];
  return `\n${lines.join('\n')}\n`;
}

/** The last lines, after the risks. */
export const formatSummaryEnd = (seed: number): string =>
  `Nothing was started. The random choices are those of --seed ${seed}.
Add --verbose to see all steps, or use "run NAME --dry-run" for one experiment.\n`;
