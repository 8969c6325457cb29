/**
 * Runs the experiments that a request selects, in one or several modes: for `run`, and for the commands that
 * are based on it.
 */

import { formatRows } from '../base/document/terminal.ts';
import { exitStatus, UsageError } from '../base/errors.ts';
import { describeGap } from '../base/gap.ts';
import type { Say } from '../base/say.ts';
import { shortenPath } from '../base/shorten-path.ts';
import { pluralize, wrapParagraph } from '../base/text/words.ts';
import { diagnose } from '../judge/diagnosis/diagnose.ts';
import { findFaultDurationMs, formatDurationSetting } from '../judge/formats/fault-duration.ts';
import { listMissedRisks } from '../judge/formats/risks.ts';
import type { Result } from '../judge/formats/suite-json.ts';
import { getFinalResults, isSingleExperiment } from '../judge/verdicts/outcomes.ts';
import { modeNames } from '../model/cluster/mode.ts';
import { parseSettings } from '../model/cluster/settings.ts';
import { formatWorsened } from '../reports/compare/worsened.ts';
import { answerNight, type ObjectivesAnswer } from '../reports/objectives/answer.ts';
import { explainHowToContinue } from '../reports/objectives/next-steps.ts';
import { formatAnswer } from '../reports/objectives/text.ts';
import { formatRisks } from '../reports/risks.ts';
import { formatSuiteSections } from '../reports/sections.ts';
import { formatResults } from '../reports/terminal.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { describeUnchecked } from '../runner/experiment/fault-duration.ts';
import { listVersions } from '../runner/method.ts';
import { listDeclarations } from '../runner/participants/index.ts';
import type { Planned } from '../runner/suite/plan.ts';
import { planSharing } from '../runner/suite/share-clusters.ts';
import { readGate } from './gate-options.ts';
import { sessionExtensions } from './installed.ts';
import type { Terminal } from './options/command.ts';
import { type RunRequest, runCommand } from './options/run-command.ts';
import type { CommandUse } from './options/setup-use.ts';
import { chooseSeed } from './options/values.ts';
import { type PlanVariation, planRuns } from './plan-runs.ts';
import { checkAcceptedNames } from './project/known-experiments.ts';
import { addRepeatCommands, describeRepetition } from './repeat-command.ts';
import { addUntested } from './risks/assign-risks.ts';
import { addOutageRisks, findPlannedOutageRisks, listUnestimated } from './risks/outage-risks.ts';
import { writeRiskFiles } from './risks/risk-files.ts';
import type { EndedSuite } from './run-and-report.ts';
import { type ChosenCluster, readRunningCluster, requireConsent } from './running-cluster.ts';
import { selectExperiments } from './select-experiments.ts';
import { describeSession, openSession } from './session.ts';
import { formatSummaryEnd, outlineSuite, summarizeSuite } from './summarize-suite.ts';
import { resolveSetup, type TeamSetup } from './team-setup.ts';
import { chooseTestCluster } from './test-cluster.ts';

/** Without `--mode`. An experiment that fits neither runs in its own modes. */
export const defaultModes = ['zk', 'kraft'] as const;

/** How a command that is based on `run` differs from it. */
interface Variation extends PlanVariation {
  use?: CommandUse;
  format?: typeof formatResults;
}

/** @returns the exit status, and the results; a dry run has none */
export async function runSelected(
  flags: RunRequest,
  terminal: Terminal,
  variation: Variation = {},
): Promise<{ status: number; results: readonly Result[] }> {
  const { say, handleSignals, typed, project } = terminal;
  const signal = handleSignals();
  const request = addFaultDuration(flags);
  const { out, yes, parallel, retry = true, keep = false, verbose, json } = request;
  const attached =
    request.cluster === undefined ? undefined : await readRunningCluster(request.cluster, request);
  const setup = await resolveSetup(variation.use ?? runCommand.setup, request, terminal);
  const selection = await selectExperiments(request, project, setup.service);
  await checkAcceptedNames(project, selection.experiments);
  const cluster = attached ?? (await chooseCluster(request, setup, selection.experiments, say, signal));
  const { runs, whole, shard, skipped } = await planRuns(
    request,
    selection,
    { cluster, setup, signal },
    terminal,
    variation,
  );
  const ofFiles = setup.assessment && addUntested(setup.assessment, whole, cluster);
  const assessment = addOutageRisks(ofFiles, findPlannedOutageRisks(whole, request, setup.files));
  const addOns = sessionExtensions.map(({ addOn }) => addOn?.read(request));
  const gate = readGate(request, whole, say);
  const wanted = { what: selection.what, out, seed: chooseSeed(request.seed), planned: runs, cluster };
  const isFresh = request.clusters === 'fresh' || addOns.some(Boolean);
  if (request.dryRun) {
    const isBrief = request.suite !== undefined && !verbose;
    const describe = isBrief ? summarizeSuite : undefined;
    process.stdout.write(await describeSession(wanted, say, signal, describe));
    if (request.suite !== undefined)
      process.stdout.write(outlineSuite(runs, wanted.seed, { parallel, isFresh }));
    if (assessment !== undefined) process.stdout.write(`\n${formatRisks(assessment, [], { isBrief })}`);
    for (const gap of listUnestimated(whole)) process.stdout.write(`${wrapParagraph(describeGap(gap))}\n`);
    if (isBrief)
      process.stdout.write(`${assessment === undefined ? '\n' : ''}${formatSummaryEnd(wanted.seed)}`);
    return { status: exitStatus.passed, results: [] };
  }

  // A dry run does not wait for the code of the reports.
  const { printTotals } = await import('./print-totals.ts');
  const experiments = [...new Set(runs.map(({ experiment }) => experiment))];
  if (cluster.running !== undefined) await requireConsent(experiments, cluster.running, { yes, say });
  await using session = await openSession(wanted, say, signal);
  const riskFiles = ofFiles ? writeRiskFiles(session.folder, ofFiles).map(shortenPath) : [];
  say(`${pluralize(runs.length, 'run')} on Kafka ${cluster.kafkaVersion}`);
  const sharing = isFresh ? undefined : planSharing(runs);
  const driver =
    cluster.file === undefined ? { cluster, addOns, sharing } : await session.attach(cluster.file);
  const planned = await addRepeatCommands(
    sharing?.planned ?? runs,
    typed,
    { ...flags, seed: wanted.seed },
    cluster,
  );
  // A later command can select the runs of these results that have failed.
  const canRepeatFailed = typed?.known.includes('--last-failed');
  const ended = await session.run(planned, driver, {
    parallel,
    shard,
    gate,
    wholePlan: whole,
    selection: canRepeatFailed || request.suite !== undefined ? { suite: request.suite } : undefined,
    repetition:
      typed && canRepeatFailed ? describeRepetition(typed, flags.experiment, session.folder) : undefined,
    skipped,
    assessment,
    retry: retry && !keep,
    keep,
    hasSummary: true,
    patchSetup: {
      ...setup,
      paths: request,
      overrides: parseSettings(request.set ?? []),
      risks: ofFiles?.risks ?? [],
    },
  });

  const stream = json ? process.stderr : process.stdout;
  const answer = json ? undefined : answerNight(ended.suite, ended.compared);
  const risks =
    assessment === undefined || answer
      ? ''
      : formatRisks(assessment, riskFiles, { hasReport: ended.hasReports });
  // "No risk was found" must not be the last word about runs that did not pass.
  const areRisksFirst =
    risks !== '' && (listMissedRisks(assessment).length > 0 || ended.status !== exitStatus.passed);
  if (areRisksFirst) stream.write(`\n${risks.trimEnd()}\n`);

  if (json) process.stdout.write(formatJson(ended));
  else process.stdout.write(formatSuite(ended, answer, verbose, variation));
  if (!areRisksFirst) stream.write(risks);
  printUnchecked(runs, cluster.kafkaVersion, stream);
  if (ended.compared !== undefined && answer === undefined)
    stream.write(`${formatWorsened(ended.compared)}\n`);
  printTotals(ended, stream);
  return { status: ended.status, results: ended.suite.results };
}

/** The answer about objectives replaces the summaries of several experiments, except with --verbose. */
function formatSuite(
  { suite, folder }: EndedSuite,
  answer: ObjectivesAnswer | undefined,
  verbose = false,
  { format }: Variation,
): string {
  const ended = suite.results.filter(({ isInterrupted }) => !isInterrupted);
  // The totals count the runs that an interruption has prevented, so they need no summary each.
  const isShortened = format === undefined && suite.results.length - ended.length > 1;
  const summaries =
    answer === undefined || verbose || isSingleExperiment(suite)
      ? (format ?? formatResults)(isShortened ? ended : suite.results, { verbose, causes: answer?.causes })
      : '';
  const hint = isShortened ? `  ${explainHowToContinue(suite)}\n\n` : '';
  return (
    summaries +
    (answer === undefined
      ? hint
      : formatAnswer(answer, shortenPath(folder), getFinalResults(suite.results))) +
    formatSuiteSections(suite)
  );
}

/** `--fault-for` is the short form of a setting, which the results record. */
function addFaultDuration(request: RunRequest): RunRequest {
  const { faultFor, set = [] } = request;
  if (faultFor === undefined) return request;
  if (findFaultDurationMs(request) !== undefined)
    throw new UsageError('--fault-for and --set fault:forMs both set the fault duration; remove one of them');
  return { ...request, set: [...set, formatDurationSetting(faultFor)] };
}

/** With another fault duration, "passed" covers fewer expectations, and the reader has to know which. */
function printUnchecked(runs: readonly Planned[], kafkaVersion: string, stream: NodeJS.WritableStream): void {
  const notes = runs.flatMap((run) => {
    const unchecked = describeUnchecked(run, kafkaVersion);
    return unchecked === undefined ? [] : `${run.experiment.name}: ${unchecked}`;
  });
  // "Note" is padded to the width of the labels of the totals.
  for (const note of new Set(notes)) stream.write(`${formatRows([['Note  ', note]])}\n`);
}

async function chooseCluster(
  request: RunRequest,
  setup: TeamSetup,
  experiments: readonly Experiment[],
  say: Say,
  signal: AbortSignal,
): Promise<ChosenCluster> {
  const hasBothModes =
    request.suite !== 'essentials' && experiments.some((each) => needsZooKeeper(each) || isUpgrade(each));
  const cluster = await chooseTestCluster(request, setup, hasBothModes ? defaultModes : ['kraft'], {
    say,
    signal,
    reportsDifferences: setup.assessment !== undefined,
  });
  if (hasBothModes && setup.cluster.modes === undefined && !cluster.modes.includes('zk'))
    say(
      `Kafka ${cluster.kafkaVersion} has no ZooKeeper mode, so the experiments run only in ${modeNames.kraft} mode`,
    );
  return cluster;
}

/** Whether the experiment has a run with ZooKeeper if no mode is requested. */
function needsZooKeeper(experiment: Experiment): boolean {
  const { modes } = experiment;
  if (modes.includes('zk-to-kraft') && !modes.includes('kraft')) return true;
  return modes.includes('zk') && !listDeclarations(experiment).some(({ ignoresMode }) => ignoresMode);
}

/** An upgrade cannot begin with the newest version. */
const isUpgrade = ({ method }: Experiment): boolean => listVersions(method).length > 0;

function formatJson({ suite, folder, compared }: EndedSuite): string {
  const { results, ...about } = suite;
  return `${JSON.stringify({ ...about, folder, diagnosis: diagnose(suite, compared), results }, null, 2)}\n`;
}
