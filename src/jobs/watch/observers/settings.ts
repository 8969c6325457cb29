/** Polls the settings and quotas that can stop a client. */

import { once } from '../../../base/memoize.ts';
import { type Config, fetchConfigs } from '../../../kafka/requests/configuration.ts';
import { fetchQuotas } from '../../../kafka/requests/quotas.ts';
import { fetchSettings } from '../../../kafka/requests/topic-limits.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import { type Changes, trackChanges } from '../../../model/history/changes.ts';
import type { StoredRestriction } from '../events.ts';
import { nameTraffic, type Traffic } from '../evidence/restrictions.ts';
import { isJudgedTopic } from '../names.ts';
import { type ConnectedContext, listTopics, type ObserverContext, type Snapshot } from './context.ts';
import { compareQuotas, compareSettings, type Restriction, recordChecks } from './restriction-rules.ts';

/** @param found all that one source has now, compared with the start of the watch */
export type RecordRestrictions = (source: string, found: readonly Restriction[], askedNs: number) => void;

export function recordRestrictions(
  { emit }: ObserverContext,
  listTraffic: () => Traffic[],
): RecordRestrictions {
  const sources = new Map<string, (state: [string, StoredRestriction][]) => Changes<StoredRestriction>>();
  const known = new Map<string, string[]>();
  return (source, found, askedNs) => {
    const getTraffic = once(listTraffic);
    const stored = found.map(({ text, kind, isTargeted, canStop }): [string, StoredRestriction] => {
      // A topic can override a setting of the brokers later. A sync of ACLs can change thousands of rules.
      if (kind === 'setting' || !known.has(text))
        known.set(text, getTraffic().filter(canStop).map(nameTraffic));
      return [text, { kind, isTargeted, stops: known.get(text)! }];
    });
    emit({
      kind: 'restrictions',
      source,
      askedNs,
      found: sources.getOrInsertComputed(source, trackChanges)(stored),
    });
  };
}

export interface SettingsObserver {
  /** Returns when the signal has aborted. */
  follow(): Promise<void>;
  sample(): Promise<void>;
}

/** These keep the responses below 15 KB/s, and the requests for brokers at five per second. */
const pausesMs = { shortest: 2_000, perTopic: 20, perQuota: 20, perBroker: 200 };

/** What cannot be read at the start is not asked for again, because brokers log each denied request. */
export async function observeSettings(
  context: ConnectedContext,
  getSnapshot: () => Snapshot,
  record: RecordRestrictions,
): Promise<SettingsObserver> {
  const { connections, clock, signal, isAllowed } = context;
  const polls: { pauseMs: number; sample(): Promise<void> }[] = [];
  const addPoll = async <T>(
    source: string,
    read: () => Promise<T>,
    compare: (before: T, now: T) => Restriction[],
    choosePauseMs: (first: T) => number,
  ): Promise<void> => {
    const first = await read().catch(() => undefined);
    if (first === undefined) return;
    polls.push({
      pauseMs: Math.max(pausesMs.shortest, choosePauseMs(first)),
      async sample() {
        const askedNs = clock.now();
        const now = signal.aborted ? undefined : await read().catch(() => undefined);
        if (now !== undefined) record(source, compare(first, now), askedNs);
      },
    });
  };
  const listKeys = (level: 'topic' | 'broker'): string[] => recordChecks.map((check) => check[level]);

  let names: string[] | undefined;
  let ofTopics = new Map<string, Config>();
  const readTopics = async (): Promise<Map<string, Config>> => {
    const wanted = names ?? listTopics(getSnapshot()).filter((topic) => isJudgedTopic(topic, isAllowed));
    ofTopics = await fetchSettings(context, wanted, listKeys('topic'), (config) => config);
    names ??= [...ofTopics.keys()];
    return ofTopics;
  };
  const readBroker = async (broker: number): Promise<Config> => {
    const server = getSnapshot().brokers.get(broker);
    if (server === undefined) throw new Error(`${nameBroker(broker)} is not in the cluster`);
    return (
      await connections.send(server, (each) => fetchConfigs(each, [{ broker }], listKeys('broker')))
    )[0]!;
  };
  const isInherited = (topic: string, key: string): boolean => !ofTopics.get(topic)?.get(key)?.isOverridden;

  const { brokers } = getSnapshot();
  await Promise.all([
    addPoll(
      'topics',
      readTopics,
      (before, now) =>
        [...now].flatMap(([name, config]) =>
          compareSettings('topic', name, [before.get(name), config], (topic) => topic === name),
        ),
      ({ size }) => size * pausesMs.perTopic,
    ),
    addPoll(
      'quotas',
      () => connections.sendToAny(fetchQuotas),
      compareQuotas,
      (quotas) => Object.keys(quotas).length * pausesMs.perQuota,
    ),
    // Strimzi changes one broker after the other.
    ...brokers.keys().map((id) =>
      addPoll(
        nameBroker(id),
        () => readBroker(id),
        (before, now) => compareSettings('broker', nameBroker(id), [before, now], isInherited),
        () => brokers.size * pausesMs.perBroker,
      ),
    ),
  ]);
  return {
    async follow() {
      await Promise.all(
        polls.map(async ({ sample, pauseMs }) => {
          while (!signal.aborted) await pause(pauseMs, signal).then(sample);
        }),
      );
    },
    async sample() {
      await Promise.all(polls.map(({ sample }) => sample()));
    },
  };
}
