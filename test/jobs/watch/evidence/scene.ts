/** A cluster as plain data, for the observers of a watch. */

import { matchAllowed } from '../../../../src/jobs/watch/allowed.ts';
import type { Finding } from '../../../../src/jobs/watch/evidence/finding.ts';
import type { SeenPartition, Snapshot } from '../../../../src/jobs/watch/evidence/scene.ts';
import type { BrokerConnections } from '../../../../src/kafka/requests/broker-connections.ts';
import { getTopic } from '../../../../src/model/cluster/partitions.ts';
import type { EventBody } from '../../../../src/model/history/entry.ts';

export function createScene(allowed: string[] = [], connections = {} as BrokerConnections) {
  const findings: Finding[] = [];
  const events: EventBody[] = [];
  const time = { second: 0 };
  const scene = {
    connections,
    clock: { startedAt: new Date(), now: () => time.second * 1e9, at: () => 0 },
    emit: (event: EventBody) => void events.push(event),
    signal: new AbortController().signal,
    isAllowed: matchAllowed(allowed),
    isWaived: (word: string) => allowed.includes(word),
    report: (finding: Finding) => void findings.push(finding),
  };
  /** The findings that have a text, each after its state. */
  const said = () => findings.filter(({ text }) => text !== '').map(({ state, text }) => `${state}: ${text}`);
  return { scene, time, events, said };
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
