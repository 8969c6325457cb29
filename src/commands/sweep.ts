/**
 * `sweep`: compares settings, each combination on fresh clusters: how long an outage lasts with them, and how often a healthy cluster
 * fails over.
 */

import { analyzeTradeoff, comparableSweep, explainIncomparable } from '../analysis/tradeoff/recommend.ts';
import { readMeasure } from '../analysis/trend/series.ts';
import { exitStatus, UsageError } from '../base/errors.ts';
import { programName } from '../base/program-name.ts';
import type { Say } from '../base/say.ts';
import { rejectUnsupportedCluster } from '../cluster/cluster-settings.ts';
import type { Mode } from '../cluster/mode.ts';
import { parseSettings, rejectReservedSettings, rejectUnreadSettings } from '../cluster/settings.ts';
import { formatTradeoff } from '../reports/tradeoff-text.ts';
import { readClusterFlags } from '../request/cluster.ts';
import { chooseSeed } from '../request/values.ts';
import { readWorkloadFlags } from '../request/workload.ts';
import { readResults } from '../results/read-results.ts';
import type { Results, Sweep } from '../results/results.ts';
import type { Experiment } from '../runner/experiment.ts';
import { removeDuplicates } from '../runner/experiment-files.ts';
import { type Axis, grid, gridSize, type Point, readAxes, sample } from '../runner/sweep/grid.ts';
import { findCompletedRuns, findSkipReason, planSweep } from '../runner/sweep/plan-sweep.ts';
import { loadStudy, type Study, studySchema } from '../runner/sweep/study.ts';
import { hasResults, shortenPath } from '../session/results-folder.ts';
import { describeSession, openSession } from '../session/session.ts';
import { pluralize } from '../text/words.ts';
import { loadExperiments } from './arguments.ts';
import type { SweepFlags } from './definitions/experiments.ts';
import { printTotals } from './report.ts';

/** Without `--points`, a larger grid is sampled. */
const maxPoints = 32;

/** @returns the exit status */
export async function sweep(
  names: readonly string[],
  flags: SweepFlags,
  say: Say,
  signal: AbortSignal,
): Promise<number> {
  const requested = await readSweep(names, flags);
  const before = hasResults(flags.out) ? { folder: flags.out, ...readResults(flags.out) } : undefined;
  // The default version may have changed since the sweep began.
  const kafka = flags.kafka ?? before?.results[0]?.kafkaVersion;
  const request = readClusterFlags(
    { ...flags, mode: [requested.mode], set: [], ...(kafka !== undefined && { kafka }) },
    [requested.mode],
  );
  const seed = flags.seed === undefined && before !== undefined ? before.seed : chooseSeed(flags.seed);
  const points = selectPoints(requested.axes, flags.points ?? maxPoints, seed);
  const { speed, steadiness, repeat, mode } = requested;
  for (const point of points) rejectUnsupportedCluster(mode, request.kafkaVersion, parseSettings(point));
  const experiments = removeDuplicates([...speed, ...steadiness]);
  const planned = planSweep({ points, experiments, mode, sizes: request.sizes, repeat, seed });
  const completed = before === undefined ? undefined : findCompletedRuns(planned, request, before);
  const wanted = { what: requested.what, out: flags.out, isResumed: before !== undefined };
  const extent = describeExtent(requested, points);
  if (flags.dryRun) {
    process.stdout.write(`${extent}\n${describeSession(wanted, planned, { ...request, seed })}`);
    return exitStatus.passed;
  }

  await using session = await openSession(wanted, say, signal);
  say(extent);
  say(
    completed === undefined
      ? `to resume after an interruption, run the same command with --out ${shortenPath(session.folder)}`
      : `resuming: ${completed.length} of ${planned.length} runs are complete`,
  );
  const { suite, hasReports, status } = await session.run({
    planned,
    cluster: request,
    driver: await session.boot(request),
    seed,
    parallel: flags.parallel ?? 1,
    sweep: describeSweep(requested, points),
    ...(before && { startedAt: before.startedAt }),
    retry: flags.retry,
    completed,
    findSkipReason,
  });
  process.stdout.write(formatSweep(suite));
  printTotals(suite, session.folder, hasReports);
  return status;
}

interface SweepRequest extends Pick<Study, 'repeat' | 'defaults' | 'measure' | 'alarms'> {
  what: string;
  mode: Mode;
  axes: Axis[];
  speed: Experiment[];
  steadiness: Experiment[];
}

/** Reads the study that the flags name, or makes one of the flags. Other flags override a named study. */
async function readSweep(names: readonly string[], flags: SweepFlags): Promise<SweepRequest> {
  const { set = [], against = [] } = flags;
  if (flags.study !== undefined && names.length + set.length + against.length > 0) {
    throw new UsageError('name a study, or experiments and settings, not both');
  }
  const study = flags.study === undefined ? createStudy(names, set, against) : await loadStudy(flags.study);
  const mode = readSingleMode(flags.mode ?? [study.mode]);
  const settings = parseSettings(study.set);
  rejectReservedSettings(settings);
  rejectUnreadSettings(mode, settings);
  const changeWorkload = readWorkloadFlags({ client: study.clients.join(',') || undefined, ...flags });
  const [speed, steadiness] = [await loadExperiments(study.speed), await loadExperiments(study.steadiness)];
  return {
    what:
      flags.study === undefined
        ? `sweep of ${speed.map(({ name }) => name).join(', ')}`
        : `study ${study.name}`,
    mode,
    axes: readAxes(study.set),
    speed: speed.map(changeWorkload),
    steadiness: steadiness.map(changeWorkload),
    repeat: flags.repeat ?? study.repeat,
    defaults: study.defaults,
    measure: readMeasure(flags.measure ?? study.measure),
    alarms: study.alarms,
  };
}

function createStudy(speed: readonly string[], set: readonly string[], steadiness: readonly string[]): Study {
  if (speed.length === 0) {
    throw new UsageError(
      `which experiment, or which --study? "${programName} list studies" shows sweeps that are ready to run`,
    );
  }
  if (set.length === 0) {
    throw new UsageError(
      'which settings? Add --set with their values: --set controller:broker.session.timeout.ms=4000,9000',
    );
  }
  return studySchema.parse({
    name: 'sweep',
    shows: 'a sweep of the command line',
    mode: 'kraft',
    speed,
    set,
    steadiness,
  });
}

/** Only points of one mode can be compared. */
function readSingleMode(mode: Mode[]): Mode {
  if (mode.length > 1) throw new UsageError(`--mode ${mode}: a sweep is of one mode`);
  return readClusterFlags({ mode }, []).modes[0]!;
}

function selectPoints(axes: readonly Axis[], most: number, seed: number): Point[] {
  return gridSize(axes) <= most ? grid(axes) : sample(axes, most, seed);
}

function describeSweep(
  { axes, speed, measure, steadiness, alarms, defaults }: SweepRequest,
  points: readonly Point[],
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

/** "4 combinations × 3 experiments × 5 times in zk: 60 runs of about a minute". */
function describeExtent(
  { axes, speed, steadiness, repeat, mode }: SweepRequest,
  points: readonly Point[],
): string {
  const experiments = new Set([...speed, ...steadiness].map(({ name }) => name)).size;
  const sampled =
    points.length < gridSize(axes)
      ? ` (a Latin hypercube sample of ${gridSize(axes)}; --points n for more)`
      : '';
  const runs = points.length * experiments * repeat;
  return `${pluralize(points.length, 'combination')}${sampled} × ${pluralize(experiments, 'experiment')} × ${pluralize(repeat, 'time')} in ${mode}: ${pluralize(runs, 'run')} of about a minute`;
}

function formatSweep(results: Results): string {
  const sweep = comparableSweep(results);
  const tradeoff =
    sweep === undefined
      ? `No recommendation: ${explainIncomparable(results)}.`
      : formatTradeoff(results.what, analyzeTradeoff(results, sweep));
  return `\n${tradeoff}\n\n`;
}
