/** The tables of docs/reference/track-record.md. The stored runs decide whether a bug counts as found. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { readFolder, reference } from '../findings/stored-runs.ts';
import type { Bug } from '../live/track-record/bug.ts';
import { frameworks } from '../live/track-record/bugs/frameworks.ts';
import { further } from '../live/track-record/bugs/further.ts';
import { bugs } from '../live/track-record/bugs/index.ts';
import { formatNames, formatTable } from './markdown.ts';

function readRuns(name: string): Run[] {
  const folder = join('track-record', name);
  return existsSync(join(reference, folder)) ? readFolder(folder).flatMap(({ run }) => run ?? []) : [];
}

const listCauses = (run: Run | undefined): string[] => run?.service?.causes.map(({ kind }) => kind) ?? [];

const shows = (run: Run | undefined, { causes }: Bug): boolean =>
  run?.outcome === 'failed' && causes.some((kind) => listCauses(run).includes(kind));

const isFound = (bug: Bug, attempt: number): boolean => shows(readRuns(`${bug.id}/${attempt}`)[0], bug);

const isProved = (bug: Bug): boolean =>
  isFound(bug, 1) && isFound(bug, 2) && readRuns(`${bug.id}/fixed`)[0]?.outcome === 'passed';

function describeFix({ fix: { version, program, producer, consumer } }: Bug): string {
  // A class is recognizable without its package.
  const [setting] = Object.entries({ ...producer, ...consumer }).map(
    ([name, value]) => `${name}=${value.replace(/^org\..*\./, '')}`,
  );
  return version ?? formatNames([setting ?? program!]);
}

const describeBug = ({ id, report, library, version, symptom, experiment }: Bug): string[] => [
  `[${id}](${report})`,
  `${library} ${version}`,
  symptom,
  formatNames([experiment]),
];
const heads = ['id and report', 'affected', 'symptom', 'experiment'];

const describeCauses = ({ id }: Bug): string => formatNames(listCauses(readRuns(`${id}/1`)[0]));

function describeAttempt(bug: Bug): string {
  if (isFound(bug, 1) === (bug.miss !== undefined)) throw new Error(`${bug.id} contradicts its stored run`);
  if (bug.miss !== undefined) return `Missed. ${bug.miss}`;
  const runs = [1, 2, 3].flatMap((attempt) => readRuns(`${bug.id}/${attempt}`));
  return `Found in ${runs.filter((run) => shows(run, bug)).length} of ${runs.length} runs: ${describeCauses(bug)}`;
}

const formatAttempts = (some: readonly Bug[]): string =>
  formatTable(
    [...heads, 'kind', 'result'],
    some.map((bug) => [...describeBug(bug), bug.kind ?? 'defect', describeAttempt(bug)]),
  );

const isFalseCause = (kind: string, { causes, otherCauses = [] }: Bug): boolean =>
  [...causes, ...otherCauses].every((each) => each !== kind);

function describeFirstTry(bug: Bug): string {
  const [first, second] = [1, 2].map((attempt) => readRuns(`${bug.id}/${attempt}`)[0]);
  const describe = (run: Run): string => {
    const broken = run.service!.guarantees!.flatMap(({ id, state }) => (state === 'broken' ? id : []));
    const causes = listCauses(run).map((kind) => `\`${kind}\`${isFalseCause(kind, bug) ? ' (false)' : ''}`);
    return `${formatNames(broken)}; ${causes.join(', ') || 'no cause'}`;
  };
  return first!.outcome === 'failed'
    ? describe(first!)
    : `The race did not occur. Second run: ${describe(second!)}`;
}

function describeFrameworks(): string[] {
  const firstRuns = frameworks.map((bug) => ({ bug, run: readRuns(`${bug.id}/1`)[0]! }));
  const failed = firstRuns.filter(({ run }) => run.outcome === 'failed');
  const misled = failed.filter(({ bug, run }) => listCauses(run).some((kind) => isFalseCause(kind, bug)));
  return [
    '## First tries: frameworks',
    `**At the first try, ${failed.length} of these ${frameworks.length} failed their run, and ${misled.length} of those also got a false cause.** A model chose them without reading how a service is judged. The false causes have been corrected since.`,
    formatTable(
      ['id and report', 'symptom', 'experiment', 'broken guarantees; causes'],
      frameworks.map((bug) => [
        `[${bug.id}](${bug.report})`,
        bug.symptom,
        formatNames([bug.experiment]),
        describeFirstTry(bug),
      ]),
    ),
  ];
}

const isDefect = ({ kind }: Bug): boolean => kind === undefined;

function describeLibraries(): string[] {
  const countFound = (some: readonly Bug[]): string =>
    `${some.filter((bug) => isFound(bug, 1)).length} of ${some.length}`;
  return [
    '## First tries: client libraries',
    `**At the first try, kafka-chaos found ${countFound(further.filter(isDefect))} defects, and ${countFound(further.filter((bug) => !isDefect(bug)))} risky defaults and misuses.** A model chose nine of these reports before it had read the experiments, and one afterwards.`,
    'The one defect is a race, which most runs miss: it appeared in only one of six further runs, which are not stored. So a single run without a failure does not prove its fix.',
    formatAttempts(further),
  ];
}

/** They were written with reports like these in mind. */
const addedExperiments = [
  'all-brokers-crash',
  'coordinator-is-slow',
  'leaders-move-during-backlog',
  'offsets-are-out-of-range',
  'partitions-are-added',
  'service-starts-without-kafka',
];

const formatProved = (some: readonly Bug[]): string =>
  formatTable(
    [...heads, 'cause', 'fix'],
    some.map((bug) => [...describeBug(bug), describeCauses(bug), describeFix(bug)]),
  );

function describeChosen(): string[] {
  const chosen = bugs.filter((bug) => !further.includes(bug));
  const proved = chosen.filter(isProved);
  const [defects, defaults] = [proved.filter(isDefect), proved.filter(({ kind }) => kind === 'default')];
  const tailored = proved.filter(({ experiment }) => addedExperiments.includes(experiment));
  return [
    '## Reports that were chosen to fit',
    `**kafka-chaos reproduces ${defects.length} defects and ${defaults.length} risky defaults of client libraries.** This is not a detection rate: the reports were chosen to fit our faults, and ${tailored.length} of the ${proved.length} need experiments that we added for such bugs. Each failed two of two runs with the cause below, and passed one run with its fix. All of these experiments are part of the night.`,
    '### Defects',
    formatProved(defects),
    '### Risky defaults',
    formatProved(defaults),
    '### Missed',
    'These ran once, and without their fix.',
    formatAttempts(chosen.filter((bug) => !proved.includes(bug))),
  ];
}

export const describeTrackRecord = (): string[] => [
  ...describeLibraries(),
  ...describeFrameworks(),
  ...describeChosen(),
];
