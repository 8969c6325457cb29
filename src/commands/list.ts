/** `list`: the names that commands and experiment files can use, in short lines, and one of them in full. */

import { inspect } from 'node:util';
import { z } from 'zod';
import { claims } from '../analysis/claims/claims.ts';
import { previewCluster } from '../attached/attached-cluster.ts';
import { readClusterFile } from '../attached/cluster-file.ts';
import { exitStatus, UsageError } from '../base/errors.ts';
import { programName } from '../base/program-name.ts';
import { libraries } from '../clients/index.ts';
import type { LibrarySettings } from '../clients/library.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { linkTargetForms } from '../cluster/link-targets.ts';
import { type Mode, mergeSizes, modes } from '../cluster/mode.ts';
import { nodeTargetForms } from '../cluster/targets.ts';
import { createTopology } from '../cluster/topology.ts';
import { faults } from '../faults/index.ts';
import { listPossibleFaults } from '../faults/possible.ts';
import { pipelines } from '../pipelines/index.ts';
import { formatRows, type Row } from '../reports/rows.ts';
import type { Experiment } from '../runner/experiment.ts';
import type { CheckedUse } from '../runner/fault-use.ts';
import { loadAbout, loadAllExperiments } from '../runner/load.ts';
import { allSteps, describeStep, expandMethod, listFaults, stepKinds } from '../runner/method.ts';
import { loadStudies } from '../runner/sweep/study.ts';
import { boundOf, formatBound } from '../text/quantity.ts';
import { suggestNames } from '../text/suggest.ts';
import { wrapText } from '../text/words.ts';
import type { Command } from './definitions/index.ts';

interface Entry {
  name: string;
  summary: string;
  /** Entries of the same group are listed together. */
  group?: string | undefined;
  /** What `list NAME` shows below the summary; without it, the list itself has the whole summary. */
  details?(): Row[];
}

const modeSummaries: Record<Mode, string> = {
  zk: 'brokers with a ZooKeeper ensemble (up to Kafka 3.9)',
  kraft: 'brokers with separate KRaft controllers',
  'kraft-combined': 'nodes that are broker and controller',
  'zk-to-kraft': 'a ZooKeeper cluster that migrates to KRaft',
};

const lists: Record<string, () => Promise<Entry[]>> = {
  experiments: async () => {
    const about = await loadAbout();
    return (await loadAllExperiments()).map((experiment) => ({
      name: experiment.name,
      summary: experiment.shows,
      group: about.get(experiment.name)?.subject,
      details: () => detailExperiment(experiment),
    }));
  },
  studies: async () =>
    (await loadStudies()).map(({ name, shows, mode, set, speed, steadiness }) => ({
      name,
      summary: shows,
      details: () => [
        ['Mode', mode],
        ...set.map((values): Row => ['Settings', values]),
        ['Outage', speed.join(', ')],
        ['No fault', steadiness.join(', ') || '–'],
        ['Run it', `${programName} sweep --study ${name}`],
      ],
    })),
  steps: async () => {
    const uses = (await loadAllExperiments()).flatMap(({ method }) => allSteps(method));
    return stepKinds.map(({ kind, summary, schema }) => ({
      name: kind,
      summary,
      details: () => [
        ...detailParameters(schema as z.ZodObject).filter(([name]) => name !== 'do'),
        ...findExample(uses.filter((step) => step.do === kind)),
      ],
    }));
  },
  faults: async () => {
    const uses = (await loadAllExperiments()).flatMap(({ method }) => listFaults(method));
    return faults.map(({ kind, summary, target, parameters }) => ({
      name: kind,
      summary,
      details: () => [
        ['Target', target],
        ...detailParameters(parameters),
        ...findExample(uses.filter(({ fault }) => fault === kind).map(toStep)),
      ],
    }));
  },
  targets: async () => [
    ...[...nodeTargetForms, ...linkTargetForms].map(({ form, summary }) => ({ name: form, summary })),
    {
      name: '{ partition: PARTITION }',
      summary: 'a partition of the test topic, for faults with target partition',
    },
  ],
  modes: async () => modes.map((mode) => ({ name: mode, summary: modeSummaries[mode] })),
  clients: async () =>
    libraries.map(({ name, summary, settings, since, write, read }) => ({
      name,
      summary,
      details: () => [
        ['Writes', write === undefined ? 'no' : 'yes'],
        ['Reads', read === undefined ? 'no' : 'yes'],
        ...(since === undefined ? [] : [['Needs', `Kafka ${since} or newer`] satisfies Row]),
        ...detailSettings('Producer', settings.producer),
        ...detailSettings('Consumer', settings.consumer),
        ['Run it', `${programName} run kill-leader --client ${name}`],
      ],
    })),
  pipelines: async () =>
    pipelines.map(({ name, summary, promises }) => ({
      name,
      summary,
      details: () => [
        ['Promises', promises],
        ['Run it', `${programName} run --suite pipelines --pipeline ${name}`],
      ],
    })),
  claims: async () => claims.map(({ id, says }) => ({ name: id, summary: says })),
};

export const listNames = Object.keys(lists);

function detailExperiment({ name, modes, sizes, suites, method, expectations }: Experiment): Row[] {
  const topology = createTopology(modes[0]!, mergeSizes(sizes));
  // A random method differs with each seed; this is one example.
  const steps = expandMethod(method, 1).map((step) => describeStep(step, topology));
  return [
    ['Modes', modes.join(', ')],
    ['Suites', suites.join(', ') || '–'],
    ...steps.map((step, i): Row => [i === 0 ? 'Method' : '', step]),
    ...expectations.map(({ name, measure, modes, ...bound }, i): Row => {
      const where = modes === undefined ? '' : ` (${modes.join(', ')})`;
      return [
        i === 0 ? 'Expected' : '',
        `${name}: ${measure} ${formatBound(measure, boundOf(bound))}${where}`,
      ];
    }),
    ['Run it', `${programName} run ${name}`],
  ];
}

/** The defaults of a library. `--set` takes its names and those of the Java client. */
function detailSettings(role: string, settings: LibrarySettings): Row[] {
  return Object.entries(settings).map(([key, [name, value]], i) => [
    i === 0 ? role : '',
    `${name} = ${value}${name === key ? '' : ` (${key} in Java)`}`,
  ]);
}

function detailParameters({ shape }: z.ZodObject): Row[] {
  return Object.entries(shape).map(([name, schema]) => {
    const { default: value } = z.toJSONSchema(schema as z.ZodType, { io: 'input' });
    const usual = value === undefined ? '' : ` (default: ${JSON.stringify(value)})`;
    return [name, `${(schema as z.ZodType).description ?? ''}${usual}`.trim() || '–'];
  });
}

/** The shortest of some steps, as an experiment file has it. */
function findExample(steps: readonly object[]): Row[] {
  return steps
    .map((step): Row => ['Example', inspect(step, { depth: null, breakLength: Infinity })])
    .sort(([, a], [, b]) => a.length - b.length)
    .slice(0, 1);
}

const toStep = ({ fault, target, with: parameters }: CheckedUse) => ({
  do: 'inject',
  fault,
  ...(target !== undefined && { target }),
  ...(Object.keys(parameters).length > 0 && { with: parameters }),
});

/** Which faults work in a cluster, and why the others do not. */
export function formatPossibleFaults(cluster: Cluster): string {
  const { possible, impossible } = listPossibleFaults(cluster);
  const others = impossible.map(
    ([reason, kinds], i): Row => [i === 0 ? 'Not possible' : '', `${kinds}: ${reason}`],
  );
  return formatRows([['Possible', possible.join(', ')], ...others], width);
}

const width = 80;

export const list: Command<'list'> = async ({ name = 'experiments', cluster }) => {
  if (cluster !== undefined) {
    if (name !== 'faults')
      throw new UsageError('--cluster needs the list of faults: list faults --cluster FILE');
    process.stdout.write(`${formatPossibleFaults(await previewCluster(readClusterFile(cluster)))}\n`);
    return exitStatus.passed;
  }
  if (listNames.includes(name)) {
    process.stdout.write(`${formatList(await lists[name]!())}\n\n${hint(name)}\n`);
    return exitStatus.passed;
  }
  const entries = (await Promise.all(Object.values(lists).map((load) => load()))).flat();
  const entry = entries.find((each) => each.name === name);
  if (entry === undefined) {
    const names = [...listNames, ...entries.map((each) => each.name)];
    throw new UsageError(
      `there is no "${name}" to list; ${suggestNames(name, names) || `"${programName} list" shows all names`}`,
    );
  }
  const { summary, details = () => [] } = entry;
  process.stdout.write(`${name}\n\n${formatRows([['Summary', summary], ...details()], width)}\n`);
  return exitStatus.passed;
};

function formatList(entries: readonly Entry[]): string {
  const groups = [...Map.groupBy(entries, ({ group }) => group)];
  return groups
    .sort(([a = ''], [b = '']) => a.localeCompare(b, 'en'))
    .map(([group, members]) => {
      const nameWidth = Math.max(...members.map(({ name }) => name.length));
      const rows = members.map(
        ({ name, summary, details }): Row => [
          name,
          details === undefined ? summary : shorten(summary, width - nameWidth - 4),
        ],
      );
      return `${group === undefined ? '' : `${group}\n`}${formatRows(rows, width)}`;
    })
    .join('\n\n');
}

/** The first sentence of a text, or as much of it as fits, if possible up to a comma. */
function shorten(text: string, maxLength: number): string {
  const [sentence] = text.split(/(?<=\.) |; /) as [string];
  if (sentence.length <= maxLength) return sentence;
  const start = sentence.slice(0, maxLength);
  // Not within a list of numbers.
  const comma = [...sentence.slice(0, maxLength + 1).matchAll(/, (?=\D)/g)].at(-1)?.index ?? -1;
  return comma > maxLength / 2 ? start.slice(0, comma) : `${start.replace(/[\s,:;]*\S*$/, '')}…`;
}

function hint(shown: string): string {
  const others = listNames.filter((each) => each !== shown).join(', ');
  return `"${programName} list NAME" shows one of them in full.\n${wrapText(`Other lists: ${others}`, width).join('\n')}`;
}
