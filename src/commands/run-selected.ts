/** Runs the experiments that a request selects, in one or several modes: for `run`, and for the commands that are based on it. */

import { exitStatus, UsageError } from '../base/errors.ts';
import { programName } from '../base/program-name.ts';
import type { Say } from '../base/say.ts';
import type { Driver, RuleFile } from '../cluster/driver.ts';
import { modeNames } from '../cluster/mode.ts';
import { formatSettings } from '../cluster/settings.ts';
import { formatAlerts } from '../reports/alerts.ts';
import { formatResults } from '../reports/terminal.ts';
import { loadExperiments } from '../request/arguments.ts';
import { readClusterFlags } from '../request/cluster.ts';
import { chooseSeed } from '../request/values.ts';
import { readWorkloadFlags } from '../request/workload.ts';
import type { Result } from '../results/results.ts';
import { adaptToRun, readRuleFiles } from '../runner/alerts/rule-files.ts';
import type { Experiment } from '../runner/experiment.ts';
import { loadAllExperiments, removeDuplicates } from '../runner/load.ts';
import { listVersions } from '../runner/method.ts';
import { type Planned, plan, readShard, selectShard } from '../runner/suite/plan.ts';
import { planSharing, type Sharing } from '../runner/suite/share-clusters.ts';
import { type Suite, suites } from '../runner/suites.ts';
import { leaveOutUnfitClients } from '../runner/unfit-clients.ts';
import {
  type ChosenCluster,
  readRunningCluster,
  requireConsent,
  selectFit,
} from '../session/running-cluster.ts';
import { describeSession, openSession, type Session } from '../session/session.ts';
import { pluralize } from '../text/words.ts';
import type { Terminal } from './definitions/definition.ts';
import type { Request } from './definitions/index.ts';
import { addRepeatCommands } from './repeat-command.ts';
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

/** @returns the exit status, and the results; a dry run has none */
export async function runSelected(
  request: Request<'run'>,
  { say, handleSignals, typed }: Terminal,
  variation: Variation = {},
): Promise<{ status: number; results: readonly Result[] }> {
  const signal = handleSignals();
  const { out, yes, parallel, retry = true, keep = false, verbose, json } = request;
  const selection = await selectExperiments(request.experiment, request.suite);
  const cluster = await chooseCluster(request, selection.experiments, say);
  const { runs, shard } = await planRuns(request, selection, cluster, say, variation);
  const rules = readAlerts(request);
  const wanted = { what: selection.what, out, seed: chooseSeed(request.seed) };
  if (request.dryRun) {
    process.stdout.write(describeSession(wanted, runs, cluster));
    return { status: exitStatus.passed, results: [] };
  }

  const experiments = [...new Set(runs.map(({ experiment }) => experiment))];
  if (cluster.running !== undefined) await requireConsent(experiments, cluster.running, { yes, say });
  await using session = await openSession(wanted, say, signal);
  say(`${pluralize(runs.length, 'run')} on Kafka ${cluster.kafkaVersion}`);
  const sharing = request.clusters !== 'fresh' && rules === undefined ? planSharing(runs) : undefined;
  const driver = await chooseDriver(session, cluster, rules, sharing);
  const planned = await addRepeatCommands(
    sharing?.planned ?? runs,
    typed,
    { ...request, seed: wanted.seed },
    cluster,
  );
  const ended = await session.run(planned, driver, {
    parallel,
    shard,
    retry: retry && !keep,
    keep,
  });

  const { results, ...about } = ended.suite;
  const { format = formatResults } = variation;
  if (json) process.stdout.write(`${JSON.stringify({ ...about, folder: ended.folder, results }, null, 2)}\n`);
  else process.stdout.write(format(results, { verbose }) + formatAlerts(results));
  printTotals(ended, json ? process.stderr : process.stdout);
  return { status: ended.status, results };
}

async function chooseCluster(
  request: Request<'run'>,
  experiments: readonly Experiment[],
  say: Say,
): Promise<ChosenCluster> {
  if (request.cluster !== undefined) return await readRunningCluster(request.cluster, request);
  if (!experiments.some((each) => needsZooKeeper(each) || isUpgrade(each)))
    return readClusterFlags(request, ['kraft']);
  const cluster = readClusterFlags(request, defaultModes);
  if (request.mode === undefined && !cluster.modes.includes('zk'))
    say(`Kafka ${cluster.kafkaVersion} has no ZooKeeper mode, so it runs in ${modeNames.kraft} only`);
  return cluster;
}

/** Whether the experiment has a run with ZooKeeper if no mode is requested. */
const needsZooKeeper = ({ modes }: Experiment): boolean =>
  modes.includes('zk') || (modes.includes('zk-to-kraft') && !modes.includes('kraft'));

/** An upgrade cannot begin with the newest version. */
const isUpgrade = ({ method }: Experiment): boolean => listVersions(method).length > 0;

/** @throws UsageError if options contradict each other, or leave no run */
async function planRuns(
  request: Request<'run'>,
  { what, ...selected }: Selection,
  cluster: ChosenCluster,
  say: Say,
  { only, change = (experiment) => experiment }: Variation,
) {
  const { suite, repeat, parallel = 1 } = request;
  const { running, modes } = cluster;
  const changeWorkload = await readWorkloadFlags(request);
  const changed = selected.experiments.map((each) => change(changeWorkload(each)));
  const experiments = running === undefined ? changed : selectFit(changed, running, { suite, say });
  const fitting = plan(experiments, cluster, {
    useOwnModes: request.mode === undefined,
    repeat,
    set: formatSettings(cluster.settings),
    skipUnfit: suite !== undefined || only !== undefined,
    say,
  }).filter(only ?? (() => true));
  const whole = leaveOutUnfitClients(fitting, cluster.kafkaVersion, say);
  const shard = request.shard === undefined ? undefined : readShard(request.shard);
  const runs = shard === undefined ? whole : selectShard(whole, shard);
  if (whole.length === 0) throw new UsageError(`none of these experiments runs in mode ${modes.join(', ')}`);
  if (runs.length === 0) throw new UsageError(`this shard is empty: ${what} has only ${whole.length} runs`);
  if (request.keep && runs.length > 1) {
    say(`--keep keeps only the cluster of the last of ${runs.length} runs; choose one with --mode`);
  }
  if (request.app !== undefined && parallel > 1) {
    throw new UsageError('--app has one address, so its runs cannot be parallel; remove --parallel');
  }
  return { runs, shard };
}

function readAlerts({ alerts, cluster, clusters }: Request<'run'>): RuleFile[] | undefined {
  if (alerts === undefined) return undefined;
  const rules = readRuleFiles(alerts);
  if (cluster !== undefined) {
    throw new UsageError('--alerts: Prometheus can read only the nodes that kafka-chaos has started');
  }
  if (clusters === 'shared') {
    throw new UsageError('--clusters shared: Prometheus needs a cluster for each run; remove --alerts');
  }
  return rules;
}

async function chooseDriver(
  session: Session,
  cluster: ChosenCluster,
  rules: readonly RuleFile[] | undefined,
  sharing: Sharing | undefined,
): Promise<Driver> {
  if (cluster.file !== undefined) return await session.attach(cluster.file);
  const driver = await session.boot(cluster);
  if (rules !== undefined) await driver.addMonitoring(rules, rules.map(adaptToRun), session.say);
  return sharing === undefined ? driver : session.share(driver, sharing);
}

interface Selection {
  experiments: Experiment[];
  /** A title for them. */
  what: string;
}

/** The experiments that are named, or those of a suite. */
async function selectExperiments(names: readonly string[], suite: Suite | undefined): Promise<Selection> {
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
