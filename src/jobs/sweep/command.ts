/**
 * `sweep`: compares settings, each combination on fresh clusters: how long an outage lasts with them, and how
 * often a healthy cluster fails over.
 */

import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { maskData } from '../../base/secrets/mask-data.ts';
import { placeholder } from '../../base/secrets/names.ts';
import { joinWithAnd, pluralize, wrapParagraph } from '../../base/text/words.ts';
import { leastRuns } from '../../judge/analysis/tradeoff/open-measurements.ts';
import { analyzeTradeoff, canRecommend, comparableSweep } from '../../judge/analysis/tradeoff/recommend.ts';
import type { Result, Results, Sweep } from '../../judge/formats/suite-json.ts';
import { readMeasure } from '../../judge/numbers/measures.ts';
import { getFinalResults } from '../../judge/verdicts/outcomes.ts';
import { type Mode, modeNames, standingModes } from '../../model/cluster/mode.ts';
import { parseSettings, rejectReservedSettings, rejectUnreadSettings } from '../../model/cluster/settings.ts';
import { formatImpact } from '../../reports/impact/table.ts';
import { explainIncomparable } from '../../reports/tradeoff/sentences.ts';
import { formatTradeoff } from '../../reports/tradeoff/text.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { removeDuplicates } from '../../runner/experiment/load.ts';
import { refuseUnmeasured } from '../../runner/experiment/unmeasured.ts';
import { estimateNight } from '../../runner/suite/estimate.ts';
import type { Planned } from '../../runner/suite/plan.ts';
import { execute } from '../../session/execute.ts';
import { loadExperiments } from '../../session/options/arguments.ts';
import { requireOneMode } from '../../session/options/cluster.ts';
import type { CommandOf, RequestOf, Terminal } from '../../session/options/command.ts';
import { chooseSeed } from '../../session/options/values.ts';
import { printTotals } from '../../session/print-results.ts';
import { findCompletedRuns, readEarlierResults } from '../../session/resume.ts';
import { describeSession, type Session } from '../../session/session.ts';
import { chooseModes, isOfOtherMode } from '../../session/team-cluster.ts';
import { resolveSetup, type TeamSetup } from '../../session/team-setup.ts';
import { chooseTestCluster } from '../../session/test-cluster.ts';
import { sweepCommand } from './definition.ts';
import { type Axis, type Combination, grid, gridSize, readAxes, sample } from './grid.ts';
import { findSkipReason, planSweep, refuseUnprovenSettings, trackNeededRuns } from './plan-sweep.ts';
import { loadStudy, type Study, studySchema } from './study.ts';

/** Without `--points`, a larger grid is sampled. */
const maxPoints = 32;

export const sweep: CommandOf<typeof sweepCommand> = async (flags, terminal) => {
  const { say, handleSignals, project } = terminal;
  const signal = handleSignals();
  const { out, parallel, retry } = flags;
  const before = readEarlierResults(out);
  const requested = await readSweep(flags, terminal, before?.results[0]);
  const { what, axes, speed, steadiness, repeat, mode, setup } = requested;
  const cluster = await chooseTestCluster(
    { ...flags, mode: [mode], set: [...(project?.set ?? [])] },
    setup,
    [mode],
    { say, signal },
  );
  const seed = chooseSeed(flags.seed ?? before?.seed);
  const points = selectPoints(axes, flags.points ?? maxPoints, seed);
  const planned = planSweep(removeDuplicates([...speed, ...steadiness]), cluster, {
    axes,
    points,
    repeat,
    seed,
    say,
  });
  refuseUnprovenSettings(planned, axes, requested.measure);
  const selectRuns = (experiments: readonly Experiment[]) =>
    planned.filter(({ experiment }) => experiments.some(({ name }) => name === experiment.name));
  refuseUnmeasured(requested.measure, selectRuns(speed), cluster);
  for (const alarm of requested.alarms) refuseUnmeasured(alarm, selectRuns(steadiness), cluster);
  // The results name one seed, which must repeat all of their runs.
  const resumable = seed === before?.seed ? planned : [];
  const completed =
    before && findCompletedRuns(resumable, cluster.kafkaVersion, { ...before, folder: out!, kind: 'sweep' });
  const wanted = { what, out, seed, isResumed: before !== undefined, planned, cluster };
  const about = { sweep: maskData(describeSweep(requested, points)), startedAt: before?.startedAt };
  const isAdaptive = flags.repeat === undefined && repeat > leastRuns && canRecommend(about.sweep);
  const stages = isAdaptive ? [planned.filter(({ n }) => n <= leastRuns), planned] : [planned];
  const extent = describeExtent(
    requested,
    points,
    stages,
    (runs) => estimateNight(runs, seed, { parallel }).greenMs,
  );
  if (flags.dryRun) {
    const { text, status } = await describeSession(wanted, say, signal);
    process.stdout.write(`${extent}\n${text}`);
    return status;
  }

  const onOpen = ({ howToResume }: Session): void => {
    say(extent);
    say(
      completed === undefined
        ? `to resume ${howToResume}`
        : `resuming: ${completed.length} of ${planned.length} runs are complete`,
    );
    if (completed?.some(({ set }) => set?.join().includes(placeholder)))
      say(`the values shown as ${placeholder} were not stored; pass the same ones, in the same order`);
  };
  const choices = { findSkipReason, ...(isAdaptive && { isNeeded: trackNeededRuns(about.sweep) }) };
  const execution = { ...wanted, ...about, ...choices, parallel, retry, completed, onOpen };
  const ended = await execute(execution, say, signal);
  const leftOut = planned.length - getFinalResults(ended.suite.results).length;
  if (isAdaptive && leftOut > 0)
    say(`${leftOut} of ${planned.length} runs were not needed; to add them, resume with --repeat ${repeat}`);
  process.stdout.write(formatSweep(ended.suite));
  printTotals(ended);
  return ended.status;
};

interface SweepRequest extends Pick<Study, 'repeat' | 'defaults' | 'measure' | 'alarms'> {
  what: string;
  mode: Mode;
  setup: TeamSetup;
  axes: Axis[];
  speed: Experiment[];
  steadiness: Experiment[];
}

/**
 * Reads the study that the flags name, or makes one of the flags. Other flags override a named study.
 * @param begun the first run of the sweep that is resumed. The defaults may have changed since then.
 */
async function readSweep(
  flags: RequestOf<typeof sweepCommand>,
  terminal: Terminal,
  begun: Result | undefined,
): Promise<SweepRequest> {
  const { experiment: names, set = [], against = [] } = flags;
  if (flags.study !== undefined && names.length + set.length + against.length > 0) {
    throw new UsageError('specify either --study, or experiments with --set, not both');
  }
  const study = flags.study === undefined ? createStudy(names, set, against) : await loadStudy(flags.study);
  const options = {
    client: study.clients.join(',') || undefined,
    ...flags,
    kafka: flags.kafka ?? begun?.kafkaVersion,
    set: [...(terminal.project?.set ?? []), ...set],
  };
  const setup = await resolveSetup(sweepCommand.setup, options, terminal);
  const fixedMode = study.mode ?? standingModes.find((each) => each === begun?.mode);
  const modes = flags.mode ?? (fixedMode ? [fixedMode] : [...chooseModes(setup.cluster)]);
  const mode = requireOneMode({ modes }, 'sweep works with one mode at a time');
  const settings = parseSettings(study.set);
  rejectReservedSettings(settings);
  rejectUnreadSettings(mode, settings);
  const unread = Object.keys(settings.broker ?? {}).find((key) => isOfOtherMode(key, mode));
  if (unread !== undefined)
    throw new UsageError(
      `${unread} has no effect in ${modeNames[mode]} mode; compare its values with another --mode`,
    );
  const [speed, steadiness] = [await loadExperiments(study.speed), await loadExperiments(study.steadiness)];
  return {
    what:
      flags.study === undefined
        ? `sweep of ${speed.map(({ name }) => name).join(', ')}`
        : `study ${study.name}`,
    mode,
    setup,
    axes: readAxes(study.set),
    speed: speed.flatMap((each) => setup.equipForEachService(each, [])),
    steadiness: steadiness.flatMap((each) => setup.equipForEachService(each, [])),
    repeat: flags.repeat ?? study.repeat,
    defaults: study.defaults,
    measure: readMeasure(flags.measure ?? study.measure),
    alarms: study.alarms,
  };
}

function createStudy(speed: readonly string[], set: readonly string[], steadiness: readonly string[]): Study {
  if (speed.length === 0) {
    throw new UsageError(
      `specify an experiment or --study; "${programName} list studies" shows the predefined sweeps`,
    );
  }
  if (set.length === 0) {
    throw new UsageError(
      'specify the setting and the values to compare, such as --set controller:broker.session.timeout.ms=4000,9000',
    );
  }
  return studySchema.parse({
    name: 'sweep',
    shows: 'a sweep defined on the command line',
    speed,
    set,
    steadiness,
  });
}

function selectPoints(axes: readonly Axis[], most: number, seed: number): Combination[] {
  return gridSize(axes) <= most ? grid(axes) : sample(axes, most, seed);
}

function describeSweep(
  { axes, speed, measure, steadiness, alarms, defaults }: SweepRequest,
  points: readonly Combination[],
): Sweep {
  const all = gridSize(axes);
  return {
    axes,
    ...(points.length < all && { gridSize: all }),
    speed: speed.map(({ name }) => name),
    measure,
    steadiness: steadiness.map(({ name }) => name),
    alarms,
    ...(defaults && { defaults }),
  };
}

/**
 * "4 combinations × 3 experiments × 2 to 5 times in zk: 24 to 60 runs, roughly 25 to 62 minutes".
 * @param stages the runs of the least and of the most rounds; only one list if all runs take place
 */
function describeExtent(
  { axes, mode }: SweepRequest,
  points: readonly Combination[],
  stages: readonly Planned[][],
  estimateMs: (runs: readonly Planned[]) => number,
): string {
  const experiments = new Set(stages[0]!.map(({ experiment }) => experiment.name)).size;
  const sampled =
    points.length < gridSize(axes)
      ? ` (an evenly spread sample of all ${gridSize(axes)} combinations; raise --points to measure more)`
      : '';
  const formatSpan = (noun: string, count: (runs: Planned[]) => number): string =>
    stages
      .map((runs, i) => (i < stages.length - 1 ? count(runs) : pluralize(count(runs), noun)))
      .join(' to ');
  const times = formatSpan('time', (runs) => runs.at(-1)!.n);
  const minutes = formatSpan('minute', (runs) => Math.ceil(estimateMs(runs) / 60_000));
  return `${pluralize(points.length, 'combination')}${sampled} × ${pluralize(experiments, 'experiment')} × ${times} in ${mode}:\n${formatSpan('run', (runs) => runs.length)}, roughly ${minutes}`;
}

function formatSweep(results: Results): string {
  const sweep = comparableSweep(results);
  const tradeoff =
    sweep === undefined
      ? `No recommendation: ${explainIncomparable(results)}.`
      : formatTradeoff(results.what, analyzeTradeoff(results, sweep));
  // An experiment without a fault has no outage to recover from.
  const broken = results.results.filter(({ experiment }) => results.sweep?.speed.includes(experiment));
  const title = wrapParagraph(`By ${joinWithAnd(results.sweep?.axes.map(({ setting }) => setting) ?? [])}:`);
  const impact = broken.some(({ run }) => run) ? `${title}\n\n${formatImpact(broken)}\n\n` : '';
  return `\n${impact}${tradeoff}\n\n`;
}
