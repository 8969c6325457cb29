/** Records what happens in a watched cluster. Nothing here judges: evidence/ does that, from the history. */

import { waitUntil } from '../../../base/promises.ts';
import { findLimit } from '../../../judge/formats/find-limit.ts';
import { brokerConnections } from '../../../kafka/requests/broker-connections.ts';
import { canFetchFromFollowers } from '../../../kafka/requests/log-requests.ts';
import { explainUnsupported } from '../../../kafka/requests/needed-requests.ts';
import type { Observation } from '../../../kafka/workloads/observers/observation.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { Emit } from '../../../model/history/clock.ts';
import { encodeClusterStates } from '../../../model/history/cluster-state.ts';
import type { Witness } from '../../../runner/change.ts';
import type { WatchFacts } from '../events.ts';
import { type Evidence, trackEvidence } from '../evidence/index.ts';
import { matchAllowed } from '../names.ts';
import type { WatchPlan } from '../plan.ts';
import { vacateDrainedBrokers } from '../vacate-brokers.ts';
import { readAccessAgain, tryNewClient } from './new-client.ts';
import { observeOffsets } from './offsets.ts';
import { observePartitions } from './partitions.ts';
import { observePermissions } from './permissions.ts';
import { observeSettings, recordRestrictions } from './settings.ts';
import { takeSnapshots } from './snapshots.ts';

/** The metadata of a large cluster takes long. */
const metadataTimeoutMs = 10_000;
const offsetsTimeoutMs = 5_000;
const eventsOfRun = ['brokers', 'change-began', 'change-ended'];

/** How long restarted brokers may take to be as fast as before. */
const fastAgainWithinMs = 30_000;

/**
 * Returns when the state before the change is known.
 * @param access follows the brokers
 * @throws Error if no broker answers
 */
export async function collectEvidence(
  plan: WatchPlan,
  access: Access,
  { clock, emit: record, signal: runSignal }: Observation,
): Promise<Witness> {
  await using cleanUp = new AsyncDisposableStack();
  const end = new AbortController();
  const signal = AbortSignal.any([runSignal, end.signal]);
  let evidence: Evidence | undefined;
  const emit: Emit = (body, timeNs = clock.now()) => {
    record(body, timeNs);
    evidence?.add({ type: 'event', timeNs, ...body });
  };
  const context = { clock, emit, signal, isAllowed: matchAllowed(plan.allowed) };
  // Separate connections, so that a frozen broker's offsets do not hold up the metadata.
  const connect = (clientId: string, requestTimeoutMs: number) => {
    const connections = brokerConnections(access, { clientId, requestTimeoutMs, priority: 'urgent' });
    cleanUp.defer(connections.close);
    return { ...context, connections };
  };
  const forMetadata = connect('kafka-chaos-topics-observer', metadataTimeoutMs);
  const forOffsets = connect('kafka-chaos-offsets-observer', offsetsTimeoutMs);

  const snapshots = await takeSnapshots(forMetadata);
  const facts = describeWatch(plan);
  const encode = encodeClusterStates();
  const start = encode(snapshots.latest(), snapshots.latest().askedNs);
  emit({ kind: 'watch-began', ...facts });
  emit(start);
  evidence = trackEvidence(facts, { type: 'event', timeNs: clock.now(), ...start });
  const { truncation, traffic, latency } = evidence;
  const restrict = recordRestrictions(context, traffic.listTraffic);
  const settings = await observeSettings(forOffsets, snapshots.latest, restrict);
  const offsets = await observeOffsets(
    forOffsets,
    snapshots,
    evidence,
    facts.unsupported.leaderEpochs === undefined,
  );
  let intervalMs = Infinity;
  const partitions = await observePartitions(forOffsets, {
    plan,
    access,
    snapshots,
    isBusy: truncation.isBusy,
    record: (snapshot) => emit(encode(snapshot, snapshot.askedNs)),
    getIntervalMs: () => intervalMs,
  });
  const permissions = await observePermissions(forOffsets, restrict);
  const mark = (text: string): void => emit({ kind: 'mark', text });
  const following = [
    ...[partitions, offsets, permissions, settings].map((each) => each.follow()),
    vacateDrainedBrokers(plan, forOffsets.connections, snapshots.latest, mark, signal),
  ].map((observer) =>
    observer.catch(({ message }: Error) => {
      if (!signal.aborted) emit({ kind: 'trouble', what: `monitoring your topics failed: ${message}` });
    }),
  );
  cleanUp.defer(async () => {
    end.abort();
    await Promise.all(following);
  });

  const resources = cleanUp.move();
  return {
    notice(entry) {
      snapshots.notice(entry);
      partitions.notice(entry);
      // The events of these observers have reached it already.
      if (entry.type !== 'event' || eventsOfRun.includes(entry.kind)) evidence.add(entry);
    },
    noticeInterval(ms) {
      intervalMs = ms;
    },
    async conclude(isHealthy, say) {
      const waitMs = isHealthy ? plan.experiment.healAtMostMs : 0;
      emit({
        kind: 'new-client',
        ...(await tryNewClient(() => readAccessAgain(plan, access), isHealthy, signal)),
      });
      // In a large cluster, a short change can fall between two polls.
      if (isHealthy) await Promise.all([settings.sample(), permissions.sample()]);
      await offsets.conclude(waitMs, say);
      // This comes last, so that a short spike during another wait does not decide.
      if (latency.isTooSlow() && isHealthy) say('waiting until writes are as fast as before');
      await waitUntil(async () => !latency.isTooSlow(), {
        atMostMs: Math.min(waitMs, fastAgainWithinMs),
        pollMs: 500,
        signal,
      });
      partitions.conclude();
      emit({ kind: 'awaited', what: 'all', isHealthy, groupPauseMs: offsets.getGroupPauseMs() });
      await resources.disposeAsync();
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

function describeWatch({
  topic,
  cluster: { offer, release },
  allowed,
  visible,
  objectives,
}: WatchPlan): WatchFacts {
  return {
    topic: topic.name,
    kafkaVersion: release,
    allowed,
    limitMs: findLimit(objectives ?? {}, 'watch', 'kafka') ?? null,
    visible,
    unsupported: {
      leaderEpochs: explainUnsupported(offer, 'leaderEpochs'),
      groups: explainUnsupported(offer, 'groups'),
      acls: explainUnsupported(offer, 'acls'),
      followers: canFetchFromFollowers(offer)
        ? undefined
        : 'the brokers serve only the partitions that they lead',
    },
  };
}
