/**
 * The loop that runs an experiment: nine steps from an empty machine to `run.json`.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeClientFiles } from '../access/client-files.ts';
import { causes } from '../base/errors.ts';
import { allSettledOrThrow, unlessAborted, waitUntil } from '../base/promises.ts';
import type { Driver, Report } from '../cluster/driver.ts';
import type { Mode, Sizes } from '../cluster/mode.ts';
import type { Settings } from '../cluster/settings.ts';
import { createTopology, type Link } from '../cluster/topology.ts';
import { createEmit, startClock } from '../history/clock.ts';
import type { Entry, Event, PhaseName } from '../history/entry.ts';
import { openJournal } from '../history/journal.ts';
import { openAdmin } from '../kafka/admin.ts';
import { endOffsets } from '../kafka/final-reader.ts';
import { isCoordinated } from '../kafka/group-offsets.ts';
import { nameResources } from '../kafka/own-resources.ts';
import { fetchMinIsr } from '../kafka/topic-limits.ts';
import type { Run } from '../results/run-json.ts';
import { writeResults } from '../results/write-results.ts';
import { startObservers } from '../workloads/observers/index.ts';
import { startPipeline } from '../workloads/pipeline/pipeline.ts';
import type { PartitionStatus } from '../workloads/probe.ts';
import { activeFaults } from './active-faults.ts';
import { recordMonitoring, startMonitoring } from './alerts/monitoring.ts';
import type { Change, Witness } from './change.ts';
import { requestCluster } from './cluster-request.ts';
import { createClusterView } from './cluster-view.ts';
import { confirmHealth, isWritable, waitForFullIsr, waitForHealth } from './conditions.ts';
import type { Experiment } from './experiment.ts';
import { readEffectiveConfig, runFacts } from './facts.ts';
import { describeUnchecked } from './fault-duration.ts';
import { changeFaults } from './fault-parameters.ts';
import { watchHelpers } from './helper-watch.ts';
import { watchKills } from './kill-watch.ts';
import { executeSteps, expandMethod, letsOthersEndNodes, listFaults, listSeededTopics } from './method.ts';
import { watchOtherClusters } from './neighbour-watch.ts';
import { transactionalId } from './optional-clients.ts';
import { preparePipeline } from './pipeline.ts';
import { createRandom } from './random.ts';
import { readBack } from './read-back.ts';
import { refuseUnknownClientSettings } from './refuse-client-settings.ts';
import { findTargetedLeaders, separateRoles } from './roles.ts';
import { startClients } from './start-clients.ts';
import { describeTopic } from './topic.ts';
import { requireFastWrites, warmUp } from './warm-up.ts';
import { countProbedPartitions, nameLibraries } from './workload.ts';

export interface RunPlan {
  experiment: Experiment;
  mode: Mode;
  sizes: Sizes;
  settings: Settings;
  seed: number;
  /** An empty folder for the results. */
  folder: string;
  /** Whether the cluster stays when the run has ended. */
  keep?: boolean | undefined;
  /** What happens instead of the experiment's method. */
  change?: Change | undefined;
}

/** Follows the progress of a run. */
export interface RunWatcher extends Report {
  /** An event that a reader of the run should see, such as a fault. */
  happened(event: Event): void;
  /** The state of the partitions, five times a second. */
  show(status: readonly PartitionStatus[], nowNs: number): void;
}

const phaseMessages: Partial<Record<PhaseName, string>> = {
  'warm-up': 'warming up',
  healing: 'healing the faults',
  recovery: 'measuring after the recovery',
  'final-read': 'reading all records',
};
const inSyncWithinMs = 120_000;
/** As long as the longest request timeout of a client library. */
const clientsRecoverWithinMs = 60_000;
const showEveryMs = 200;

/**
 * Runs an experiment, and writes `run.json`, the history and the logs of the nodes into the folder of the plan. However the run
 * ends, its faults are healed and its cluster is removed.
 * @throws EnvironmentError if the cluster does not boot
 * @throws UsageError for a setting that Kafka does not know
 */
export async function runExperiment(
  driver: Driver,
  plan: RunPlan,
  watcher: RunWatcher,
  interruption: AbortSignal,
): Promise<Run> {
  const experiment = changeFaults(plan.experiment, plan.settings);
  const { folder, change } = plan;
  const topology = driver.topology ?? createTopology(plan.mode, plan.sizes);
  const request = requestCluster(experiment, topology, plan.settings);
  await refuseUnknownClientSettings(driver, plan);
  const wanted =
    experiment.workload.pipeline && (await preparePipeline(experiment.workload.pipeline, watcher.say));
  await using cleanUp = new AsyncDisposableStack();

  // 1. Boot the cluster, or attach to one that runs.
  const provided = await driver.provide(request, watcher, interruption);
  const kills = watchKills(provided, { areExpected: letsOthersEndNodes(experiment.method) });
  const { cluster } = kills;
  let isHealthy = false;
  cleanUp.defer(async () => {
    const keep = plan.keep && !interruption.aborted;
    await cluster.release({ keep, isHealthy });
    const login = keep ? writeClientFiles(cluster.clientAccess, cluster.id).properties : null;
    if (login !== null) watcher.say(`the credentials for the cluster are in ${login}`);
  });
  const helpers = cleanUp.use(await watchHelpers(cluster, folder));
  const disturbed = AbortSignal.any([helpers.failed, kills.noticed, ...(change ? [change.cutShort] : [])]);
  // At once: collecting the numbers and removing the cluster can take ten seconds.
  disturbed.addEventListener('abort', () => watcher.progress(disturbed.reason.message));
  const signal = AbortSignal.any([interruption, disturbed]);

  // 2. Create the topics, and read the configuration that the brokers really use.
  const { watched } = cluster;
  const { topic, group } = watched ?? nameResources();
  const hasConsumer = experiment.workload.consumer ?? true;
  const admin = cleanUp.use(openAdmin(cluster.access, 'kafka-chaos'));
  const shape = describeTopic(experiment.topic, plan.settings);
  if (watched === undefined) await admin.createTopic({ name: topic, ...shape });
  // Kafka creates its topic for groups on the first request; without this one, the consumer would wait for it.
  if (hasConsumer) await isCoordinated(admin.connections, group, topic);
  if (watched === undefined) await waitForFullIsr(admin, topic, inSyncWithinMs, signal);
  const effectiveConfig = await readEffectiveConfig(cluster);
  const minIsr = (await fetchMinIsr(admin, [topic])).get(topic);

  // 3. Start the clock, the history and the observers.
  const clock = startClock();
  const journal = openJournal(join(folder, 'history.ndjson'));
  cleanUp.defer(() => journal.close());
  let witness: Witness | undefined;
  const record = (entry: Entry) => {
    journal.append(entry);
    witness?.notice(entry);
    kills.notice(entry);
    if (entry.type === 'event' && entry.kind === 'brokers') watcher.happened(entry);
  };
  const emitQuietly = createEmit(clock, record);
  const emit = createEmit(clock, (event) => {
    record(event);
    watcher.happened(event);
  });
  const enter = (name: PhaseName) => {
    emitQuietly({ kind: 'phase', name });
    if (phaseMessages[name] !== undefined) watcher.progress(phaseMessages[name]);
  };
  const observed = {
    topic,
    group: hasConsumer ? group : undefined,
    requests: experiment.workload.requestLog === true,
    seeded: listSeededTopics(experiment.method),
  };
  const logFolder = join(folder, 'nodes');
  cleanUp.use(startObservers(cluster, observed, logFolder, clock, record));
  witness = cleanUp.use(await change?.observe({ clock, emit: emitQuietly, signal }));

  // 4. Start the load. Meanwhile move leaders that will be targets away from brokers with another role.
  enter('warm-up');
  const base = { cluster, admin, topic, signal };
  const view = createClusterView(base, { group, transaction: transactionalId });
  let movedAtNs: number | undefined;
  const separate = async () => {
    const leaders = experiment.allowOtherRoles ? [] : findTargetedLeaders(listFaults(experiment.method));
    for (const partition of leaders) {
      const what = await separateRoles(partition, view, base);
      if (what === undefined) continue;
      emit({ kind: 'note', what });
      movedAtNs = clock.now();
    }
  };
  // First, because an application that starts slows the machine down.
  if (wanted !== undefined) watcher.progress('starting the pipeline');
  const logFileOf = (instance: number) => join(logFolder, `pipeline-${instance}.log`);
  const scene = { ...base, clock, record, logFileOf, shape: watched === undefined ? shape : undefined };
  const pipeline = wanted && cleanUp.use(await startPipeline({ ...scene, say: watcher.say }, wanted));
  const [load, prometheus] = await allSettledOrThrow([
    startClients({ ...base, group, logFolder, clock, record }, experiment, plan.settings, cleanUp),
    cluster.prometheus &&
      startMonitoring(cluster.prometheus, { admin, topic, group }).then((started) => cleanUp.use(started)),
    separate(),
  ]);
  const { probe, consumer } = load;
  const display = setInterval(() => watcher.show(probe.status(), clock.now()), showEveryMs);
  cleanUp.defer(() => clearInterval(display));

  // 5. Warm up, and watch the cluster without a fault.
  const note = (what: string, disturbs = false) =>
    emit({ kind: 'note', what, ...(disturbs && { disturbs }) });
  const unchecked = describeUnchecked(plan, cluster.kafkaVersion);
  if (unchecked !== undefined) note(unchecked);
  const { partitions } = experiment.topic;
  const probed = countProbedPartitions(partitions, topology);
  if (probed < partitions) note(`the probe uses ${probed} of ${partitions} partitions`);
  const lookForOtherClusters = watchOtherClusters(driver, note);
  await lookForOtherClusters();
  const isFixed = experiment.workload.intervalMs !== undefined;
  const isWarm = await warmUp(
    { probe, consumer, clock, atMostMs: experiment.warmUpAtMostMs, isFixed, movedAtNs },
    signal,
  );
  if (watched !== undefined) requireFastWrites(probe, isWarm);
  const intervalMs = probe.intervalMs();
  journal.begin({
    startedAt: clock.startedAt,
    experiment: experiment.name,
    facts: runFacts(cluster, effectiveConfig, intervalMs, plan, { ...shape, minIsr }),
  });
  watcher.progress(`probing each partition every ${intervalMs} ms`);
  enter('steady');

  try {
    await sleep(experiment.steadyMs, undefined, { signal });

    // 6. Inject faults, as the method says, or let somebody else change the cluster.
    const faults = activeFaults(emit, signal);
    cleanUp.defer(async () => {
      if (!helpers.failed.aborted) await faults.undo();
    });
    const random = createRandom(plan.seed);
    const onDamage = (links: readonly Link[]) =>
      emitQuietly({ kind: 'links-damaged', links: links.map(({ name }) => name) });
    const context = {
      ...base,
      ...(consumer && { consumerGate: consumer.gate }),
      pipeline,
      libraries: nameLibraries(experiment.workload),
      onDamage,
      view,
      random,
      probe,
      faults,
      clock,
      enter,
      emit,
    };
    await (change?.happen(context) ?? executeSteps(expandMethod(experiment.method, plan.seed), context));

    // 7. Heal the remaining faults, and wait until the cluster is healthy.
    if (faults.any()) enter('healing');
    await faults.heal();
    const health = await waitForHealth(base, experiment.healAtMostMs, watcher.progress);
    emit(health);
    enter('recovery');
    await sleep(experiment.recoveryMs, undefined, { signal });
    // Client libraries can need longer than the cluster.
    await waitUntil(async () => load.areApplicationsServed(), { atMostMs: clientsRecoverWithinMs, signal });
    if (health.kind === 'healed' && !load.isAppServed()) {
      const what = 'your application is still unavailable one minute after the cluster recovered';
      emit({ kind: 'trouble', what });
    }
    await witness?.conclude(health.kind === 'healed', watcher.progress);
    const relapse =
      watched !== undefined && health.kind === 'healed' && (await confirmHealth(watched, signal));
    if (relapse) emit(relapse);

    // 8. Stop the load, let the consumers catch up, and read all records.
    await lookForOtherClusters();
    if (prometheus !== undefined) await recordMonitoring(prometheus, clock, emitQuietly, watcher.say);
    enter('catch-up');
    // Others may leave a broker down, and records can be read without it.
    const isReadable = health.kind === 'healed' || (watched !== undefined && isWritable(probe, clock));
    clearInterval(display);
    await load.stopWriting();
    if (isReadable) {
      if (pipeline !== undefined) watcher.progress('waiting until the pipeline has caught up');
      await pipeline?.finish().catch(({ message }: Error) => {
        signal.throwIfAborted();
        emit({ kind: 'trouble', what: `the pipeline could not be checked: ${message}` });
      });
      if (change !== undefined) emit(await unlessAborted(change.compare(), signal));
      const { workload } = experiment;
      const ends = await unlessAborted(endOffsets(admin, topic, `read_${workload.isolation}`), signal);
      await waitUntil(async () => load.hasReadUpTo(ends), { atMostMs: experiment.catchUpAtMostMs, signal });
      enter('final-read');
      await load.stopReading();
      await unlessAborted(
        readBack({ admin, topic, clock, record, emit, firstOffsets: watched?.firstOffsets }, workload),
        signal,
      );
      isHealthy = health.kind === 'healed';
    }
  } catch (error) {
    // The run keeps what it measured until then, and is inconclusive.
    // A change cannot be repeated, so its results outlive any error.
    if (!disturbed.aborted && (change === undefined || interruption.aborted)) throw error;
    const { message: what } = (disturbed.reason ?? error) as Error;
    emit({ kind: 'trouble', ofMethod: true, task: 'environment', what });
  }
  enter('end');

  // 9. Measure and judge the history, while the cluster is removed.
  const history = await journal.finish();
  const [run] = await allSettledOrThrow([
    writeResults(history),
    // Errors are only printed, so that the run keeps its results.
    cleanUp.disposeAsync().catch((error) => {
      for (const { message } of causes(error)) watcher.say(message);
    }),
  ]);
  const compose = plan.mode === 'zk-to-kraft' ? undefined : driver.writeComposeFile?.(request);
  if (compose !== undefined) writeFileSync(join(folder, 'compose.yaml'), compose);
  return run;
}
