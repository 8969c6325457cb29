/**
 * The data of report.html: everything that the page shows and nothing else, so that a whole night stays one
 * small file.
 */

import type { Block, Content, Row, Shape, Table } from '../../base/document/blocks.ts';
import { programName } from '../../base/program-name.ts';
import {
  type ComparedFolders,
  compareFolders,
  mapWorseRuns,
  selectRegressions,
} from '../../judge/analysis/compare/compare.ts';
import { getGateOutcome } from '../../judge/analysis/gate/gate.ts';
import { analyzeTradeoff, comparableSweep } from '../../judge/analysis/tradeoff/recommend.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { AboutExperiment, Result, Results } from '../../judge/formats/suite-json.ts';
import { getFinalResults } from '../../judge/verdicts/outcomes.ts';
import { hasClients, showClients } from '../clients.ts';
import { listWorsened } from '../compare/worsened.ts';
import { countErrorsPerRun, formatErrors, listRemarks } from '../impact/figures.ts';
import { explainTable, type ImpactTable, tabulateImpact } from '../impact/table.ts';
import { listVariants, selectProbed, type Variant } from '../impact/variants.ts';
import { answerNight, type ObjectivesAnswer } from '../objectives/answer.ts';
import type { WordedCause } from '../objectives/causes.ts';
import { listCausesOfRun } from '../objectives/omit-repeated.ts';
import { answerRisks, showRisks } from '../risks.ts';
import { nameFault } from '../run/fault-rows.ts';
import { listMeasures } from '../run/measures.ts';
import { listReasonTexts } from '../run/summary.ts';
import { findOnlyVerdict, nameResult } from '../run/verdict-word.ts';
import { listSuiteSections } from '../sections.ts';
import { addUpTime } from '../suite/time-spent.ts';
import { tradeoffChart } from '../tradeoff/chart.ts';
import { lossTable } from '../tradeoff/pauses.ts';
import {
  type ConfigLines,
  describeMissingPoints,
  describeRecommendation,
  describeSweep,
  listRecommendedLines,
} from '../tradeoff/sentences.ts';
import { detailTables, type HeatMap, heatMapsOf, tradeoffTable } from '../tradeoff/tables.ts';
import type { NodeLogExcerpt } from './log-excerpts.ts';
import { type DrawnTimeline, type RunView, viewRun } from './run-view.ts';

type Settings = Record<string, string | null>;

/**
 * The configuration of a run's nodes, as differences from a base, because most settings are the same in all
 * runs.
 */
interface PageConfig {
  /** Index in `PageData.configs`. */
  base: number;
  /** Different settings by node; null where the node does not have the setting. */
  nodes: Record<string, Settings>;
}

export type PageRun = Omit<Run, 'cluster' | 'faults'> & {
  faults: (Run['faults'][number] & { text: string })[];
  cluster: Omit<Run['cluster'], 'effectiveConfig'>;
  view: RunView;
};

export interface PageResult extends Omit<Result, 'run'> {
  run?: PageRun | undefined;
  timeline?: DrawnTimeline | undefined;
  config?: PageConfig | undefined;
  /** "No-go" for a watch or an upgrade, "failed" for an experiment. */
  word: string;
  /** Why the run did not pass. */
  reasons: string[];
  /** All measures, by part of run.json. */
  measures?: Row[] | undefined;
  nodeLogs?: NodeLogExcerpt[] | undefined;
  /** What got worse since the earlier results, as `compare` judges. */
  worse?: string[] | undefined;
  /** The folder under experiments/ that has the experiment; missing for the user's own experiments. */
  subject?: string | undefined;
}

/** A result of an earlier suite. */
type PagePrevious = Pick<Result, 'experiment' | 'mode' | 'kafkaVersion' | 'n' | 'set' | 'outcome'>;

/** The recommendation of a sweep. */
export interface PageTradeoff {
  extent: string[];
  recommendation: string[];
  lines: ConfigLines[];
  /** What clients lose with each value, if the sweep paused brokers. */
  losses?: Table<string> | undefined;
  trade: Table<string>;
  /** The measurements of each experiment. */
  details: Table<string>[];
  undecided: string[];
  /** The same chart for a wide and for a narrow page; null if there is nothing to draw. */
  charts: { wide: Shape; narrow: Shape } | null;
  heatMaps: HeatMap[];
}

/** What is different since an earlier suite. */
export interface Change {
  text: string;
  isWorse: boolean;
}

interface PreviousSuite {
  startedAt: string;
  results: PagePrevious[];
  /** The answer of the gate, and its reasons. */
  lines: string[];
  outcome: Run['outcome'];
}

/** A row of the terminal's table. */
export type ImpactRow = ImpactTable['rows'][number] &
  Pick<Variant, 'name' | 'index'> & { remarks: string[]; errors: string };

export interface PageData extends Omit<Results, 'results'> {
  results: PageResult[];
  configs: Settings[];
  /** By name; missing for experiments that are not known. */
  experiments: Record<string, Pick<AboutExperiment, 'shows'>>;
  previous: PreviousSuite | null;
  /** How long the runs spent on each activity, in ms, and how many runs these are. */
  timeSpent: { runs: number; parts: { name: string; ms: number }[] };
  /** `clients` compares the libraries, if that is what all runs are about. */
  impact: { heads: string[]; rows: ImpactRow[]; legend: string; clients: Block[] };
  tradeoff?: PageTradeoff | undefined;
  objectives?: ObjectivesAnswer | undefined;
  /** Open risks come before everything else. */
  risks?: { isOpen: boolean; blocks: Content } | undefined;
  /** Those of features and jobs. */
  sections: { before: Block[]; after: Block[] };
  /** Of a report that has only one watch or upgrade. */
  verdict: string | undefined;
  /** How the reader starts kafka-chaos. */
  program: string;
  /** What was omitted to keep the file small. */
  leftOut: string[];
}

export interface PageOptions {
  /** Earlier results: the report marks what has changed since. */
  previous?: Results | undefined;
  /** Descriptions of the experiments, by name. */
  experiments?: ReadonlyMap<string, AboutExperiment> | undefined;
  /** Whether a path from the folder of the report exists. The page links to no other file. */
  hasFile?: (path: string) => boolean;
}

export function pageData(results: Results, options: PageOptions = {}): PageData {
  const { previous, experiments = new Map<string, AboutExperiment>(), hasFile = () => false } = options;
  const configs: Settings[] = [];
  const names = new Set(results.results.map(({ experiment }) => experiment));
  const known = [...experiments].filter(([name]) => names.has(name));
  const compared = previous && compareFolders(previous, results);
  const worse = mapWorseRuns(compared && selectRegressions(compared));
  const objectives = answerNight(results, compared, hasFile);
  const risks = objectives ? undefined : results.assessment && answerRisks(results.assessment);
  return {
    ...results,
    results: results.results.map((result) => ({
      ...pageResult(result, configs, listCausesOfRun(objectives, result)),
      subject: experiments.get(result.experiment)?.subject,
      worse: result.run && worse.get(result.run),
    })),
    configs,
    experiments: Object.fromEntries(known.map(([name, { shows }]) => [name, { shows }])),
    previous: previous === undefined ? null : describePrevious(previous, compared!),
    timeSpent: addUpTime(results.results),
    impact: pageImpact(results.results),
    tradeoff: pageTradeoff(results),
    objectives,
    risks: risks && { isOpen: risks.state === 'open', blocks: showRisks(risks, 'html') },
    sections: listSuiteSections(results, 'html'),
    verdict: findOnlyVerdict(results.results),
    program: programName,
    leftOut: [],
  };
}

function pageImpact(results: readonly Result[]): PageData['impact'] {
  const variants = listVariants(results);
  const { heads, rows } = tabulateImpact(variants);
  return {
    heads,
    rows: variants.map(({ name, index, runs }, i) => {
      const probed = selectProbed({ runs });
      const errors = formatErrors(countErrorsPerRun(probed), 2);
      return { ...rows[i]!, name, index, remarks: listRemarks(runs, probed), errors };
    }),
    legend: explainTable(variants),
    clients: results.every(({ run }) => !run || hasClients(run)) ? showClients(results) : [],
  };
}

/** @param configs gets the configuration of the run, unless it has a similar one */
export const pageResult = (
  { run, ...result }: Result,
  configs: Settings[] = [],
  causes: readonly WordedCause[] = [],
): PageResult => ({
  ...result,
  word: nameResult({ ...result, run }),
  reasons: result.reason === undefined ? [] : [result.reason],
  ...(run !== undefined && runParts(run, configs, causes)),
});

function runParts(run: Run, configs: Settings[], causes: readonly WordedCause[]): Partial<PageResult> {
  const { effectiveConfig, ...cluster } = run.cluster;
  return {
    run: {
      ...run,
      cluster,
      faults: run.faults.map((each) => ({ ...each, text: nameFault(each) })),
      view: viewRun(run, causes),
    },
    config: pageConfig(Object.entries(effectiveConfig), configs),
    reasons: listReasonTexts(run),
    measures: listMeasures(run),
  };
}

function describePrevious({ startedAt, results }: Results, compared: ComparedFolders): PreviousSuite {
  return {
    startedAt,
    results: getFinalResults(results).map(previousResult),
    lines: listWorsened(compared),
    outcome: getGateOutcome(compared),
  };
}

function previousResult({ experiment, mode, kafkaVersion, n, set, outcome }: Result): PagePrevious {
  return { experiment, mode, kafkaVersion, n, set, outcome };
}

/** Adds to `configs` if no base there is similar enough. */
function pageConfig(nodes: [name: string, Settings][], configs: Settings[]): PageConfig | undefined {
  if (nodes.length === 0) return undefined;
  const [, first] = nodes[0]!;
  const distances = configs.map((config) => Object.keys(difference(config, first)).length);
  let base = distances.indexOf(Math.min(...distances));
  // A base that differs in every fifth setting saves nothing: it belongs to another mode or version.
  if (base < 0 || distances[base]! > Object.keys(first).length / 5) base = configs.push(first) - 1;
  return {
    base,
    nodes: Object.fromEntries(nodes.map(([name, settings]) => [name, difference(configs[base]!, settings)])),
  };
}

/** The settings of `other` that differ from `base`; null for settings that only `base` has. */
function difference(base: Settings, other: Settings): Settings {
  const changed = Object.entries(other).filter(([name, value]) => base[name] !== value);
  const missing = Object.keys(base).filter((name) => !(name in other));
  return Object.fromEntries([...changed, ...missing.map((name) => [name, null] as const)]);
}

const wideSize: [number, number] = [760, 420];
const narrowSize: [number, number] = [360, 340];

/** Undefined unless the results are those of a sweep. */
export function pageTradeoff(results: Results): PageTradeoff | undefined {
  const sweep = comparableSweep(results);
  if (sweep === undefined) return undefined;
  const tradeoff = analyzeTradeoff(results, sweep);
  const [wide, narrow] = [wideSize, narrowSize].map((size) => tradeoffChart(tradeoff, results.what, size));
  return {
    extent: describeSweep(tradeoff),
    recommendation: describeRecommendation(tradeoff),
    lines: listRecommendedLines(tradeoff),
    losses: lossTable(tradeoff),
    trade: tradeoffTable(tradeoff, 'page'),
    details: detailTables(tradeoff),
    undecided: describeMissingPoints(tradeoff),
    charts: wide === undefined || narrow === undefined ? null : { wide, narrow },
    heatMaps: heatMapsOf(tradeoff),
  };
}
