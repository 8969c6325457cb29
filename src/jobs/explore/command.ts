/** `explore`: looks for combinations of faults that break a guarantee. */

import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { range } from 'd3-array';
import { exitStatus } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { formatEstimate, pluralize } from '../../base/text/words.ts';
import { writeWholeFile } from '../../base/write-files.ts';
import { serviceRecords } from '../../features/service/options.ts';
import { listLogDirectories } from '../../model/cluster/cluster-settings.ts';
import { mergeSizes } from '../../model/cluster/mode.ts';
import { createTopology } from '../../model/cluster/topology.ts';
import { explainUnfit } from '../../runner/experiment/fits.ts';
import { rejectUnusedDefaults, topicSchema } from '../../runner/experiment/topic.ts';
import type { CheckedUse } from '../../runner/fault-use.ts';
import { plan } from '../../runner/suite/plan.ts';
import { requireOneMode } from '../../session/options/cluster.ts';
import type { CommandOf, RequestOf } from '../../session/options/command.ts';
import { chooseSeed } from '../../session/options/values.ts';
import { planParallelRuns } from '../../session/parallel/plan-parallel.ts';
import { omit } from '../../session/project/conflicts.ts';
import { type ChosenCluster, readRunningCluster, requireConsent } from '../../session/running-cluster.ts';
import { describeSession, openSession } from '../../session/session.ts';
import { resolveSetup } from '../../session/team-setup.ts';
import { chooseTestCluster } from '../../session/test-cluster.ts';
import { planForEngine } from '../../session/try-engine.ts';
import { createExperiment } from './create-experiment.ts';
import { exploreCommand } from './definition.ts';
import { listChoices, listStorageChoices } from './menu.ts';
import { clusterForMs, createSeeker } from './runs.ts';
import { continueSearch, makeUpFirst } from './search.ts';
import { createSearch, hasResult, hasSearch, readSearch } from './search-file.ts';
import { listServiceChoices } from './service-menu.ts';
import { summarizeSearch } from './summary.ts';

/** @returns the exit status: failed if a guarantee was broken */
export const explore: CommandOf<typeof exploreCommand> = async (given, { say, handleSignals, project }) => {
  const signal = handleSignals();
  const flags = project === undefined ? given : fitToStoredSearch(given, say);
  const { for: forMs = 60 * 60_000, seed, out, yes, dryRun, parallel, ...others } = flags;
  const attached = flags.cluster === undefined ? undefined : await readRunningCluster(flags.cluster, flags);
  const setup = await resolveSetup(exploreCommand.setup, flags, { project, say });
  const { equip } = setup;
  const hasService = setup.service?.hasRecords ?? false;
  const cluster: ChosenCluster =
    attached ?? (await chooseTestCluster(flags, setup, ['kraft'], { say, signal }));
  const { running, kafkaVersion, settings } = cluster;
  const mode = requireOneMode(cluster, 'explore works with one mode at a time');
  if (setup.service === undefined) rejectUnusedDefaults(topicSchema.parse({}), settings);
  // A past changes the settings of all brokers, so every run needs a new cluster.
  const subject = { hasService, hasPast: setup.service === undefined && running === undefined };
  const testOf = (use: CheckedUse) =>
    equip(createExperiment('explore', 'One fault.', [{ ...use, atMs: 0, forMs: 1 }], subject));
  const hasTls = settings.cluster?.security?.includes('SSL') === true;
  const topology = running?.topology ?? createTopology(mode, mergeSizes(cluster.sizes));
  const ofKafka = listChoices(topology, { hasTls });
  const { service } = testOf(ofKafka[0]!).workload;
  const ofStorage = subject.hasPast ? listStorageChoices(topology, listLogDirectories(settings).length) : [];
  const menu = service === undefined ? [...ofKafka, ...ofStorage] : listServiceChoices(service, ofKafka);
  // The planner knows which faults the engine supports, and which can reach this service.
  const tests = new Map(menu.map((use) => [use, testOf(use)]));
  const surroundings = { say, signal, dryRun };
  const fit = await planForEngine([...tests.values()], cluster, { skipUnfit: true }, surroundings);
  const possible = fit.map((run) => run.experiment.method);
  const choices = menu
    .filter((use) => possible.includes(tests.get(use)!.method))
    .filter((use) => running === undefined || explainUnfit(testOf(use), running) === undefined);

  const request = describeOptions({ ...others, kafka: kafkaVersion });
  const isResumed = out !== undefined && hasSearch(out);
  const search = isResumed
    ? readSearch(out, request)
    : createSearch({ seed: chooseSeed(seed), kafkaVersion, request, ...(hasService && { hasService }) });
  const first = createExperiment('explored-1', 'The first schedule.', makeUpFirst(search, choices), {
    optional: true,
    ...subject,
  });
  const planned = plan([equip(first)], cluster, { say });
  const wanted = { what: 'explore', out, seed: search.seed, isResumed, planned, cluster };
  if (dryRun) {
    const { text, status } = await describeSession(wanted, say, signal);
    process.stdout.write(text);
    return status;
  }
  if (running !== undefined) await requireConsent(choices.map(testOf), running, { yes, say });
  await using session = await openSession(wanted, say, signal);
  const { folder } = session;
  say(
    isResumed
      ? `resuming after ${pluralize(search.runs.length, 'schedule')}`
      : `to resume ${session.howToResume}`,
  );

  say(`the search ends after ${formatEstimate(forMs - search.spentMs)} (see --for)`);

  const source = { cluster, sharing: { forMs: clusterForMs } };
  const driver = await session.openDriver(source);
  // A search has no end, and its runs need about the same.
  const alike = { planned: Array(availableParallelism()).fill(planned[0]), parallel, seed: search.seed };
  const { parallel: clusters, openExecutor } = await planParallelRuns(driver, source, alike, say);
  await using workers = new AsyncDisposableStack();
  const executors = openExecutor && range(clusters).map(() => workers.use(openExecutor()));
  const saved = () =>
    writeWholeFile(join(folder, 'summary.md'), `${summarizeSearch(search, choices, service)}\n`);
  const seeker = createSeeker({ driver, executors, cluster, session, equip, saved, subject });
  try {
    await continueSearch(
      search,
      { choices, forMs, folder, clusters, hasPast: subject.hasPast },
      seeker,
      signal,
    );
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    process.stdout.write(`\n${summarizeSearch(search, choices, service)}\n\n`);
  }
  if (search.findings.length > 0) return exitStatus.failed;
  return signal.aborted || !hasResult(search) ? exitStatus.inconclusive : exitStatus.passed;
};

type Flags = RequestOf<typeof exploreCommand>;

/**
 * The options by which a stored search is recognized.
 * As the first searches have stored them: numbers and modes as text, and no defaults.
 */
function describeOptions({ mode, abortedInput, ...others }: Flags): string {
  const options = {
    ...(mode && { mode: mode.join() }),
    ...others,
    ...(abortedInput === false && { abortedInput }),
  };
  return JSON.stringify(options, (_, value) => (typeof value === 'number' ? `${value}` : value));
}

/** Earlier versions left out the service of a project file. Their searches continue as they began. */
function fitToStoredSearch(flags: Flags, say: Say): Flags {
  const { out, input, builtInService, serviceHealth } = flags;
  if ((input ?? builtInService) === undefined || out === undefined || !hasSearch(out)) return flags;
  if (readSearch(out).hasService) return flags;
  say(`the search in ${out} does not check the records of your service; to check them, choose a new folder`);
  return omit(flags, [...Object.keys(serviceRecords), ...(serviceHealth ? [] : ['serviceCommand'])]) as Flags;
}
