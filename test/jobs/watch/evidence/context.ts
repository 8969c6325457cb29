/** A cluster as plain data, for the observers of a watch. */

import type { StoredOffset, WatchFacts } from '../../../../src/jobs/watch/events.ts';
import type { Finding } from '../../../../src/jobs/watch/evidence/finding.ts';
import { trackEvidence } from '../../../../src/jobs/watch/evidence/index.ts';
import type { Restrictions, Traffic } from '../../../../src/jobs/watch/evidence/restrictions.ts';
import { listEventFindings } from '../../../../src/jobs/watch/evidence/simple-findings.ts';
import type { Truncation } from '../../../../src/jobs/watch/evidence/truncation.ts';
import { matchAllowed } from '../../../../src/jobs/watch/names.ts';
import type { SeenPartition, Snapshot } from '../../../../src/jobs/watch/observers/context.ts';
import { observeOffsets } from '../../../../src/jobs/watch/observers/offsets.ts';
import { recordEnds } from '../../../../src/jobs/watch/observers/samples.ts';
import { recordRestrictions } from '../../../../src/jobs/watch/observers/settings.ts';
import type { Snapshots } from '../../../../src/jobs/watch/observers/snapshots.ts';
import type { BrokerConnections } from '../../../../src/kafka/requests/broker-connections.ts';
import { getTopic, type Partition } from '../../../../src/model/cluster/partitions.ts';
import { encodeClusterStates } from '../../../../src/model/history/cluster-state.ts';
import type { EventBody } from '../../../../src/model/history/entry.ts';

export function createContext(allowed: string[] = [], connections = {} as BrokerConnections) {
  const findings: Finding[] = [];
  const events: EventBody[] = [];
  const time = { second: 0 };
  const context = {
    connections,
    clock: { startedAt: new Date(), now: () => time.second * 1e9, at: () => 0 },
    emit: (event: EventBody) => void events.push(event),
    signal: new AbortController().signal,
    isAllowed: matchAllowed(allowed),
    isWaived: (word: string) => allowed.includes(word),
    report: (finding: Finding) => void findings.push(finding),
  };
  const said = () => say([...findings, ...events.flatMap(listEventFindings)]);

  return { context, time, events, said };
}

/** By default it has replicas on brokers 1 to 3, all in sync, and the first one in the ISR leads it. */
export function partition(name: string, fields: Partial<SeenPartition> = {}): SeenPartition {
  const { replicas = [1, 2, 3], isr = replicas } = fields;
  const topic = getTopic(name);
  const ids = { name, topic, topicId: topic, index: Number(name.slice(topic.length + 1)), isInternal: false };
  return { ...ids, leader: isr[0] ?? null, leaderEpoch: 0, replicas, isr, movedNs: -Infinity, ...fields };
}

export const snapshot = (second: number, partitions: SeenPartition[], brokers = [1, 2, 3]): Snapshot => ({
  askedNs: second * 1e9,
  brokers: new Map(brokers.map((id) => [id, `b:${id}`])),
  partitions: new Map(partitions.map((each) => [each.name, each])),
});

/** Brokers that last answered at this second, which was noticed half a second later. */
export const silence = (second: number, ...brokers: number[]) =>
  new Map(
    brokers.map((id) => [
      id,
      { sinceNs: second * 1e9, noticedNs: (second + 0.5) * 1e9, isClosed: true, hasJoinedIsr: false },
    ]),
  );

/** Records the offsets of a cluster, and judges the events after a round trip through JSON. */
export function observeLogs(
  connections: BrokerConnections,
  getSnapshot: () => Snapshot,
  facts: Partial<WatchFacts> = {},
) {
  const { context, events } = createContext([...(facts.allowed ?? [])], connections);
  const all = {
    topic: 'kafka-chaos',
    kafkaVersion: '4.0',
    allowed: [],
    limitMs: null,
    visible: { allTopics: true, allGroups: true },
    unsupported: {},
    ...facts,
  };
  const encode = encodeClusterStates();
  const evidence = trackEvidence(all, { type: 'event', timeNs: 0, ...encode(getSnapshot(), 0) });
  context.emit = (body) => {
    events.push(body);
    evidence.add(JSON.parse(JSON.stringify({ type: 'event', timeNs: 0, ...body })));
  };
  const snapshots = { latest: getSnapshot, hurry() {} } as Snapshots;
  return {
    context,
    events,
    start: () => observeOffsets(context, snapshots, evidence, true),
    said: (statement?: string) =>
      say(evidence.listFindings().filter((each) => each.statement === (statement ?? each.statement))),
  };
}

/** The findings that have a text, each after its state. */
export const say = (findings: Finding[]) =>
  findings.filter(({ text }) => text !== '').map(({ state, text }) => `${state}: ${text}`);

/** One sample of the high watermarks. @returns the partitions without an answer */
export async function sampleEnds(
  context: ReturnType<typeof createContext>['context'],
  truncation: Truncation,
  cluster: Snapshot,
) {
  let unanswered: Partition[] = [];
  const toOffsets = (stored: [string, StoredOffset][]) =>
    new Map(stored.map(([name, [offset, leaderEpoch]]) => [name, { offset, leaderEpoch }]));
  const emit = (event: EventBody) => {
    if (event.kind === 'log-ends')
      unanswered = truncation.addEnds(cluster, toOffsets(event.ends.set), toOffsets(event.epochEnds));
  };
  await recordEnds({ ...context, emit }, () => cluster, truncation.findSuspects)();
  return unanswered;
}

export const recordInto = (
  restrictions: Restrictions,
  context: ReturnType<typeof createContext>['context'],
  traffic: Traffic[],
) =>
  recordRestrictions(
    {
      ...context,
      emit: (event) =>
        event.kind === 'restrictions' &&
        restrictions.add(event.source, event.found, event.askedNs, context.clock.now()),
    },
    () => traffic,
  );
