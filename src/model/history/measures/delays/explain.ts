/**
 * Why was a client slower than Kafka? Divides the longest outage of each client that lasted noticeably longer
 * than the cluster's, and names the setting that made a part of it so long. Time without sufficient evidence
 * remains unexplained.
 *
 * - *detection* and *election*: until the cluster declared a broker dead, and until the partition was served
 *   again.
 * - *cluster*: the partition was not served, and its leader stayed. The time before and between such outages
 *   is the client's own.
 * - *cut*: the fault had cut off this client alone.
 * - *dns*: DNS was broken for all clients, including the probe, so the cluster may have been available.
 * - *session*, *rebalancing*: the group's coordinator logs when it waits for a lost member, and for the
 *   others.
 * - *metadata*: brokers answered the client that did not lead the partition any more. Only the brokers'
 *   request log shows it.
 * - *coordinator*: a broker died that did not lead the partition, and the group read nothing until the
 *   cluster had noticed it.
 * - *answer*: the client logged that a broker did not answer in time. If it does not log that: it was silent
 *   for as long. Or it came back together with a paused broker, before its timeout.
 * - An application or a client program logs what its client library waits for, and with which setting.
 *   *silence*: no request of it reached a broker.
 * - *quota*: a fault had proved that brokers throttled this producer, and no other fault let requests wait.
 * - *idle-fetch*: kafkajs asks a new leader only when its fetches to all brokers have ended, and read on just
 *   when an empty one did.
 * - *retries*: after a timeout, a pause that is no longer than the longest one between retries; otherwise at
 *   most two seconds.
 */

import { sum } from 'd3-array';
import { ceilMs, merge, nsPerMs, type Span } from '../time.ts';
import type { PartitionAvailability } from '../windows.ts';
import { divide } from './divide.ts';
import type { DelayEvidence } from './evidence.ts';
import { briefNs, type ClientOutages, noticeableNs } from './outage.ts';
import type { Delay } from './schema.ts';

/** @returns undefined if no outage of the client lasted noticeably longer than the cluster's */
export function explainDelay(outages: ClientOutages, evidence: DelayEvidence): Delay | undefined {
  const { client, does, felt, cluster, names } = outages;
  const windows = felt.partitions.flatMap(({ partition, windows }) =>
    windows.map((window) => ({ partition, window })),
  );
  const [longest] = windows.sort((a, b) => b.window.atMostMs - a.window.atMostMs);
  if (longest === undefined) return undefined;
  const { partition, window } = longest;
  const { fromMs, toMs, atMostMs } = window;
  const span = { fromNs: fromMs * nsPerMs, toNs: (fromMs + atMostMs) * nsPerMs };
  // A call of an application may need any partition.
  const isConcerned = (each: number) => does === 'serves' || each === partition;
  const unserved = findClusterOutages(
    span,
    cluster.partitions.filter((each) => isConcerned(each.partition)),
  );
  const isCutOff = client === 'kafkajs' && does === 'reads';
  const cut = isCutOff && evidence.cuts.find((each) => each.fromNs < span.toNs && each.toNs > span.fromNs);
  const reachableNs = cut ? Math.min(cut.toNs, span.toNs) : span.fromNs;
  const withoutDns = evidence.dnsFailures
    .map((each) => ({ ...each, toNs: Math.min(each.toNs, span.toNs) }))
    .filter((each) => each.toNs > Math.max(each.fromNs, span.fromNs));
  const excused = merge([...unserved, ...withoutDns]).map(({ fromNs, toNs }) => ({
    fromNs: fromNs - span.fromNs < briefNs ? span.fromNs : fromNs,
    toNs,
  }));
  const excusedNs = sumNs(merge([{ fromNs: span.fromNs, toNs: reachableNs }, ...excused]));
  if (span.toNs - span.fromNs - excusedNs < noticeableNs) return undefined;
  return {
    client,
    does,
    partition,
    fromMs,
    toMs,
    clusterMs: ceilMs(sumNs(unserved)),
    parts: divide({ ...outages, ...span, excused, isConcerned, reachableNs }, evidence).map((part) => ({
      ...part,
      setting: part.setting && (names[part.setting] ?? part.setting),
    })),
  };
}

const sumNs = (spans: readonly Span[]): number => sum(spans, ({ fromNs, toNs }) => toNs - fromNs);

/**
 * The cluster's outages during that of a client, in order. Brief ones count only at its start, where they can
 * have caused it.
 */
function findClusterOutages({ fromNs, toNs }: Span, partitions: readonly PartitionAvailability[]): Span[] {
  const prolonged = partitions
    .flatMap((each) => each.windows)
    .map((each) => ({
      fromNs: each.fromMs * nsPerMs,
      toNs: Math.min(toNs, (each.toMs ?? Infinity) * nsPerMs),
    }))
    .filter((each) => each.fromNs < toNs && each.toNs > fromNs)
    .map((each) => ({ ...each, toNs: each.toNs + briefNs }));
  return merge(prolonged)
    .map((each) => ({ ...each, toNs: each.toNs - briefNs }))
    .filter((each) => each.fromNs - fromNs < briefNs || each.toNs - each.fromNs >= briefNs);
}
