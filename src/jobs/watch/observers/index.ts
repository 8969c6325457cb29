/**
 * Collects the evidence for the statements of a verdict, such as "no topic lost records". Each check has a
 * file in this folder, and reports findings. A statement without a finding counts as not checked: see
 * results/checks/findings.ts.
 */

import { waitUntil } from '../../../base/promises.ts';
import { findLimit } from '../../../judge/verdicts/objectives/find-limit.ts';
import { brokerConnections } from '../../../kafka/requests/broker-connections.ts';
import { canFetchFromFollowers } from '../../../kafka/requests/log-requests.ts';
import { explainUnsupported } from '../../../kafka/requests/needed-requests.ts';
import type { Observation } from '../../../kafka/workloads/observers/observation.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { Witness } from '../../../runner/change.ts';
import { matchAllowed, type Waiver } from '../allowed.ts';
import type { Finding, StatementName } from '../evidence/finding.ts';
import { trackLatency } from '../evidence/latency.ts';
import { observePermissions } from '../evidence/permissions.ts';
import { observeSettings, Restrictions } from '../evidence/restrictions.ts';
import { trackTruncation } from '../evidence/truncation.ts';
import type { WatchPlan } from '../plan.ts';
import { vacateDrainedBrokers } from '../vacate-brokers.ts';
import { readAccessAgain, tryNewClient } from './new-client.ts';
import { observeOffsets } from './offsets.ts';
import { observePartitions } from './partitions.ts';
import { takeSnapshots } from './snapshots.ts';

/** The metadata of a large cluster takes long. */
const metadataTimeoutMs = 10_000;
const offsetsTimeoutMs = 5_000;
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
  { clock, emit, signal: runSignal }: Observation,
): Promise<Witness> {
  await using cleanUp = new AsyncDisposableStack();
  const end = new AbortController();
  const signal = AbortSignal.any([runSignal, end.signal]);
  const report = (finding: Finding) => emit({ kind: 'finding', ...finding });
  const isWaived = (word: Waiver) => plan.allowed.includes(word);
  const scene = { clock, emit, signal, report, isAllowed: matchAllowed(plan.allowed), isWaived };
  // Separate connections, so that a frozen broker's offsets do not hold up the metadata.
  const connect = (clientId: string, requestTimeoutMs: number) => {
    const connections = brokerConnections(access, { clientId, requestTimeoutMs, priority: 'urgent' });
    cleanUp.defer(connections.close);
    return { ...scene, connections };
  };
  const forMetadata = connect('kafka-chaos-topics-observer', metadataTimeoutMs);
  const forOffsets = connect('kafka-chaos-offsets-observer', offsetsTimeoutMs);

  const snapshots = await takeSnapshots(forMetadata);
  const truncation = trackTruncation(forOffsets, explainUnsupported(plan.cluster.offer, 'leaderEpochs'));
  const latency = trackLatency(scene);
  const restrictions = new Restrictions();
  const settings = await observeSettings(forOffsets, snapshots.latest, restrictions);
  const offsets = await observeOffsets(forOffsets, snapshots, truncation, restrictions);
  let intervalMs = Infinity;
  const parts = { plan, access, snapshots, truncation, latency, getIntervalMs: () => intervalMs };
  const partitions = await observePartitions(forOffsets, parts);
  const permissions = await observePermissions(
    forOffsets,
    restrictions,
    explainUnsupported(plan.cluster.offer, 'acls'),
  );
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

  const change = { beganNs: 0, endedNs: 0 };
  const resources = cleanUp.move();
  return {
    notice(entry) {
      snapshots.notice(entry);
      partitions.notice(entry);
      if (entry.type !== 'event') return;
      if (entry.kind === 'change-began') {
        change.beganNs = entry.timeNs;
        latency.rememberBaseline();
        offsets.noticeChange();
      }
      if (entry.kind === 'change-ended') change.endedNs = entry.timeNs;
    },
    noticeInterval(ms) {
      intervalMs = ms;
    },
    async conclude(isHealthy, say) {
      const waitMs = isHealthy ? plan.experiment.healAtMostMs : 0;
      report(await tryNewClient(() => readAccessAgain(plan, access), isHealthy, signal));
      // In a large cluster, a short change can fall between two polls.
      if (isHealthy) await Promise.all([settings.sample(), permissions.sample()]);
      if (latency.isTooSlow() && isHealthy) say('waiting until writes are as fast as before');
      await Promise.all([
        offsets.conclude(change, waitMs, say),
        waitUntil(async () => !latency.isTooSlow(), {
          atMostMs: Math.min(waitMs, fastAgainWithinMs),
          pollMs: 500,
          signal,
        }),
      ]);
      latency.conclude();
      partitions.conclude();
      permissions.conclude(findLimit(plan.objectives ?? {}, 'watch', 'kafka') ?? Infinity);
      for (const finding of listUnchecked(plan)) report(finding);
      await resources.disposeAsync();
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

/** What the login or the brokers hide. Kafka leaves out what a login may not describe, without an error. */
function listUnchecked({ visible, cluster: { offer } }: WatchPlan): Finding[] {
  const explainInvisible = (isVisible: boolean, what: string) =>
    isVisible ? undefined : `the Kafka user does not have Describe permission on all ${what}`;
  const gaps: [text: string, reason: string | undefined, ...statements: StatementName[]][] = [
    [
      'your topics',
      explainInvisible(visible.allTopics, 'topics'),
      'topic-records',
      'unread-records',
      'writes-resume',
    ],
    [
      'your consumer groups',
      explainUnsupported(offer, 'groups') ?? explainInvisible(visible.allGroups, 'groups'),
      'groups-resume',
      'unread-records',
    ],
    [
      'the test records on followers',
      canFetchFromFollowers(offer) ? undefined : 'the brokers serve only the partitions that they lead',
      'topic-records',
    ],
  ];
  return gaps.flatMap(([text, reason, ...statements]) =>
    reason === undefined
      ? []
      : statements.map((statement): Finding => ({ statement, state: 'not-checked', text, reason })),
  );
}
