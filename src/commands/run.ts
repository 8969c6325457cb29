/** `run`: experiments in one or several modes. */

import { exitStatus, UsageError } from '../base/errors.ts';
import { programName } from '../base/program-name.ts';
import type { Say } from '../base/say.ts';
import type { Driver } from '../cluster/driver.ts';
import { formatSettings } from '../cluster/settings.ts';
import { findGateObstacle, findUnnoticed, formatAlerts } from '../reports/alerts.ts';
import { formatResults } from '../reports/terminal.ts';
import { readClusterFlags } from '../request/cluster.ts';
import { chooseSeed } from '../request/values.ts';
import { readWorkloadFlags } from '../request/workload.ts';
import type { Result } from '../results/results.ts';
import { adaptToRun, readRuleFiles } from '../runner/alerts/rule-files.ts';
import type { Experiment } from '../runner/experiment.ts';
import { loadAllExperiments, removeDuplicates } from '../runner/experiment-files.ts';
import { loadRecord } from '../runner/pipeline.ts';
import { type Planned, plan, readShard, selectShard } from '../runner/suite/plan.ts';
import { planSharing, type Sharing } from '../runner/suite/share-clusters.ts';
import { type Suite, suites } from '../runner/suites.ts';
import { leaveOutUnfitClients } from '../runner/unfit-clients.ts';
import {
  describeRequest,
  readRunningCluster,
  requireConsent,
  selectFit,
} from '../session/running-cluster.ts';
import { describeSession, openSession, type Session } from '../session/session.ts';
import { pluralize } from '../text/words.ts';
import { loadExperiments } from './arguments.ts';
import type { RunFlags } from './definitions/experiments.ts';
import { printTotals } from './report.ts';

/** Without `--mode`. An experiment that fits neither runs in its own modes. */
export const defaultModes = ['zk', 'kraft'] as const;

/** How a command that is based on `run` differs from it. */
interface Variation {
  /** Selects runs of the plan. Experiments that fit no mode are then left out instead of refused. */
  only?: ((planned: Planned) => boolean) | undefined;
  change?: ((experiment: Experiment) => Experiment) | undefined;
  format?: typeof formatResults;
}

/** @returns the exit status */
export async function run(
  names: readonly string[],
  flags: RunFlags,
  say: Say,
  signal: AbortSignal,
  { only, change, format = formatResults }: Variation = {},
): Promise<number> {
  const planned = await planRuns(names, flags, say, { only, change });
  if (!flags.dryRun) return await executeRuns(planned, flags, say, signal, format);
  const { runs, request, seed, running } = planned;
  process.stdout.write(
    describeSession({ out: flags.out }, runs, { ...request, seed, running: running?.cluster.topology }),
  );
  return exitStatus.passed;
}

/** @throws UsageError if options contradict each other, or leave no run */
async function planRuns(
  names: readonly string[],
  flags: RunFlags,
  say: Say,
  { only, change = (experiment) => experiment }: Omit<Variation, 'format'>,
) {
  const running = flags.cluster === undefined ? undefined : await readRunningCluster(flags.cluster, flags);
  const flagged = readClusterFlags(flags, defaultModes);
  const request = running === undefined ? flagged : describeRequest(running.cluster, flagged);
  if (request.leftOut !== undefined) say(request.leftOut);
  const changeWorkload = readWorkloadFlags(flags);
  const selected = await selectExperiments(names, flags.suite);
  const changed = selected.experiments.map((each) => change(changeWorkload(each)));
  const { what } = selected;
  const { suite } = flags;
  const experiments = running === undefined ? changed : selectFit(changed, running.cluster, { suite, say });
  const fitting = plan(experiments, {
    ...request,
    useOwnModes: flags.mode === undefined,
    repeat: flags.repeat ?? 1,
    set: formatSettings(request.settings),
    running: running?.cluster.topology,
    skipUnfit: suite !== undefined || only !== undefined,
  }).filter(only ?? (() => true));
  const whole = leaveOutUnfitClients(fitting, request.kafkaVersion, say);
  const shard = flags.shard === undefined ? undefined : readShard(flags.shard);
  const runs = shard === undefined ? whole : selectShard(whole, shard);
  if (whole.length === 0)
    throw new UsageError(`none of these experiments runs in mode ${request.modes.join(', ')}`);
  if (runs.length === 0) {
    throw new UsageError(`this shard is empty: ${what} has only ${whole.length} runs`);
  }
  const parallel = flags.parallel ?? 1;
  if (flags.keep && runs.length > 1) {
    say(`--keep keeps only the cluster of the last of ${runs.length} runs; choose one with --mode`);
  }
  if (flags.record !== undefined) await loadRecord(flags.record);
  if (flags.app !== undefined && parallel > 1) {
    throw new UsageError('--app has one address, so its runs cannot be parallel; remove --parallel');
  }
  const rules = flags.alerts && readRuleFiles(flags.alerts);
  if (rules !== undefined && running !== undefined) {
    throw new UsageError('--alerts: Prometheus can read only the nodes that kafka-chaos has started');
  }
  const areShared = (flags.clusters ?? (rules === undefined ? 'shared' : 'fresh')) === 'shared';
  if (areShared && rules !== undefined) {
    throw new UsageError('--clusters shared: Prometheus needs a cluster for each run; remove --alerts');
  }
  return { runs, what, request, running, shard, parallel, seed: chooseSeed(flags.seed), rules, areShared };
}

type RunPlan = Awaited<ReturnType<typeof planRuns>>;

async function executeRuns(
  planned: RunPlan,
  { yes, out, retry = true, keep = false, verbose, json = false, gate }: RunFlags,
  say: Say,
  signal: AbortSignal,
  format: typeof formatResults,
): Promise<number> {
  const { runs, what, request, running, shard, parallel, seed, areShared } = planned;
  const experiments = [...new Set(runs.map(({ experiment }) => experiment))];
  if (running !== undefined) await requireConsent(experiments, running.cluster, { yes, say });
  await using session = await openSession({ what, out }, say, signal);
  const { folder } = session;
  say(`${pluralize(runs.length, 'run')} on Kafka ${request.kafkaVersion}`);
  const sharing = areShared ? planSharing(runs, request) : undefined;
  const { suite, hasReports, status } = await session.run({
    planned: sharing?.planned ?? runs,
    cluster: request,
    driver: await chooseDriver(session, planned, sharing),
    seed,
    parallel,
    ...(shard && { shard }),
    retry: retry && !keep,
    keep,
  });
  const { results, ...about } = suite;
  process.stdout.write(
    json ? `${JSON.stringify({ ...about, folder, results }, null, 2)}\n` : format(results, { verbose }),
  );
  if (!json) process.stdout.write(formatAlerts(results));
  printTotals(suite, folder, hasReports, json ? process.stderr : process.stdout);
  return gate ? checkGate(results, status, say) : status;
}

async function chooseDriver(
  session: Session,
  { request, running, rules }: RunPlan,
  sharing: Sharing | undefined,
): Promise<Driver> {
  if (running !== undefined) return await session.attach(running.file);
  const driver = await session.boot(request);
  if (rules !== undefined) await driver.addMonitoring(rules, rules.map(adaptToRun), session.say);
  return sharing === undefined ? driver : session.share(driver, sharing);
}

/** A failed suite fails even if the gate cannot decide. */
function checkGate(results: readonly Result[], status: number, say: Say): number {
  if (findUnnoticed(results).length > 0) return exitStatus.failed;
  const obstacle = findGateObstacle(results);
  if (obstacle !== undefined) say(obstacle);
  return obstacle === undefined || status !== exitStatus.passed ? status : exitStatus.inconclusive;
}

/** The experiments that are named, or those of a suite, and a title for them. */
async function selectExperiments(
  names: readonly string[],
  suite: Suite | undefined,
): Promise<{ experiments: Experiment[]; what: string }> {
  if (suite !== undefined) {
    if (names.length > 0) throw new UsageError('name experiments or a suite, not both');
    const experiments = (await loadAllExperiments()).filter(({ suites }) => suites.includes(suite));
    return { experiments: removeDuplicates(experiments), what: `suite ${suite}` };
  }
  if (names.length === 0) {
    throw new UsageError(
      `which experiment? Try "${programName} run kill-leader"; "${programName} list" shows them all`,
    );
  }
  const named = suites.find((each) => names.includes(each));
  if (named !== undefined) throw new UsageError(`${named} is a suite; write --suite ${named}`);
  const experiments = await loadExperiments(names);
  return { experiments, what: experiments.map(({ name }) => name).join(', ') };
}
