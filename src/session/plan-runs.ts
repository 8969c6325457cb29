/** Plans the runs of `run`. A suite skips the experiments that do not fit, so that the others can run. */

import { UsageError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import { splitAttackName } from '../judge/formats/attack-name.ts';
import type { Results } from '../judge/formats/suite-json.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { changePauses } from '../runner/experiment/fault-duration.ts';
import { explainUnfit } from '../runner/experiment/fits.ts';
import { loadExperiment } from '../runner/experiment/load.ts';
import { suites } from '../runner/experiment/suites.ts';
import { type Planned, type PlanOptions, plan, readShard, selectShard } from '../runner/suite/plan.ts';
import { sessionExtensions } from './installed.ts';
import { wrapForTerminal } from './layout.ts';
import type { Terminal } from './options/command.ts';
import type { RunRequest } from './options/run-command.ts';
import { assignRisks } from './risks/assign-risks.ts';
import { type ChosenCluster, selectFit } from './running-cluster.ts';
import { explainUnsuitable, type Selection } from './select-experiments.ts';
import type { TeamSetup } from './team-setup.ts';
import { listNamingSettings } from './test-cluster.ts';
import { planForEngine } from './try-engine.ts';

export interface PlanVariation {
  /** Selects runs of the plan. Experiments that fit no mode are then left out instead of refused. */
  only?: ((planned: Planned) => boolean) | undefined;
  /** The same for whole experiments. The others are not planned, and not reported as skipped. */
  names?: readonly string[] | undefined;
  change?: ((experiment: Experiment) => Experiment) | undefined;
}

type Skipped = NonNullable<Results['skipped']>;

/** @throws UsageError if options contradict each other, or leave no run */
export async function planRuns(
  request: RunRequest,
  { what, experiments: selected }: Selection,
  { cluster, setup, signal }: { cluster: ChosenCluster; setup: TeamSetup; signal: AbortSignal },
  terminal: Terminal,
  { only, names, change = (experiment) => experiment }: PlanVariation,
): Promise<{ runs: Planned[]; whole: Planned[]; shard: Results['shard']; skipped: Skipped }> {
  const { suite, repeat, longestPause, dryRun } = request;
  const { say, project } = terminal;
  const { running, modes } = cluster;
  const attacks = names?.map(splitAttackName) ?? (await listTypedAttacks(request.experiment));
  const listServices = ({ name }: Experiment): string[] =>
    attacks.flatMap(({ experiment, service }) => (experiment === name && service) || []);
  const wanted = selected.filter(
    ({ name }) => !names || attacks.some(({ experiment }) => experiment === name),
  );
  const skipped =
    suite === undefined ? [] : listSkipped(wanted, (each) => explainUnsuitable(each, request, setup));
  const changed = wanted
    .filter(({ name }) => skipped.every(({ experiment }) => experiment !== name))
    .map((each) => (longestPause ? { ...each, method: changePauses(each.method, longestPause) } : each))
    .flatMap((each) => setup.equipForEachService(each, listServices(each)))
    .map((each) => change(each));
  const checked = {
    flags: request,
    selected: names === undefined ? changed : selected,
    wanted: changed,
    setup: setup.assessment?.setup,
  };
  for (const each of sessionExtensions) each.checkSelection?.(checked, terminal);
  const isAttached = running !== undefined && changed.length > 0;
  const hasFixedModes =
    (request.mode ?? (suite && request.brokerConfig)) !== undefined || suite === 'essentials';
  const fit = isAttached ? selectFit(changed, running, { suite, say }) : changed;
  const options: PlanOptions = {
    useOwnModes: !hasFixedModes,
    repeat,
    set: listNamingSettings(cluster, project),
    skipUnfit: (suite ?? only ?? names) !== undefined,
    keepSetup: suites.some((each) => each === suite),
    onSkip: (experiment, reason) => skipped.push({ experiment, reason }),
    say,
  };
  // The check before the session refuses an experiment that was named.
  const planned = options.skipUnfit
    ? await planForEngine(fit, cluster, options, { say, signal, dryRun })
    : plan(fit, cluster, options);
  const whole = assignRisks(planned.filter(only ?? (() => true)), setup.assessment);
  reportSkipped(skipped, say);
  if (whole.length === 0) {
    throw new UsageError(
      skipped.length > 0
        ? `no experiment of the ${what} can run with these options`
        : `none of these experiments can run in mode ${modes.join(', ')}`,
    );
  }
  if (isAttached) skipped.push(...listSkipped(changed, (each) => explainUnfit(each, running)));

  const shard = request.shard === undefined ? undefined : readShard(request.shard);
  const runs = shard === undefined ? whole : selectShard(whole, shard);
  if (runs.length === 0)
    throw new UsageError(
      `this shard is empty: there are more shards than runs (${whole.length} for ${what})`,
    );
  if (request.keep && runs.length > 1) {
    say(
      `there are ${runs.length} runs, and --keep keeps only the cluster of the last run; use --mode to select a single run`,
    );
  }
  return { runs: suite === undefined ? runs : runs.toSorted(byPriority), whole, shard, skipped };
}

/** The experiments that the user has typed with a service, by their names instead of their paths. */
const listTypedAttacks = (typed: readonly string[]): Promise<ReturnType<typeof splitAttackName>[]> =>
  Array.fromAsync(
    typed.map(splitAttackName).filter(({ service }) => service !== undefined),
    async ({ experiment, service }) => ({ experiment: (await loadExperiment(experiment)).name, service }),
  );

const byPriority = (a: Planned, b: Planned): number =>
  (b.experiment.priority ?? 0) - (a.experiment.priority ?? 0);

const listSkipped = (
  experiments: readonly Experiment[],
  explain: (experiment: Experiment) => string | undefined,
): Skipped =>
  experiments.flatMap((each) => {
    const reason = explain(each);
    return reason === undefined ? [] : { experiment: each.name, reason };
  });

function reportSkipped(skipped: Skipped, say: Say): void {
  for (const [reason, same] of Map.groupBy(skipped, (each) => each.reason))
    say(wrapForTerminal(`skipped ${same.map(({ experiment }) => experiment).join(', ')}, because ${reason}`));
}
