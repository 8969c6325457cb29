/** Finds out when settings, ACLs and quotas became stricter. Times are in ns since the run began. */
import { type Config, fetchConfigs } from '../../../kafka/requests/configuration.ts';
import { fetchQuotas } from '../../../kafka/requests/quotas.ts';
import { fetchSettings } from '../../../kafka/requests/topic-limits.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { isOwn } from '../../../model/cluster/partitions.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import {
  compareQuotas,
  compareSettings,
  type Restriction,
  recordChecks,
  type Traffic,
} from './restriction-rules.ts';
import { type ConnectedScene, listTopics, type Snapshot } from './scene.ts';

export interface TimedRestriction extends Restriction {
  /** When it was last seen to be absent. */
  afterNs: number;
  seenNs: number;
  isLifted: boolean;
}

export class Restrictions {
  readonly #sources = new Map<string, { askedNs: number; inForce: Map<string, TimedRestriction> }>();
  readonly #all: TimedRestriction[] = [];

  /** @param found all that one source has now, compared with the start of the watch */
  add(source: string, found: readonly Restriction[], askedNs: number, seenNs: number): void {
    const last = this.#sources.get(source);
    const inForce = new Map<string, TimedRestriction>();
    for (const each of found) {
      const known = last?.inForce.get(each.text);
      const timed = known ?? { ...each, afterNs: last?.askedNs ?? 0, seenNs, isLifted: false };
      if (known === undefined) this.#all.push(timed);
      inForce.set(each.text, timed);
    }
    for (const [text, each] of last?.inForce ?? []) each.isLifted = !inForce.has(text);
    this.#sources.set(source, { askedNs, inForce });
  }

  /** The oldest first. */
  listFor(traffic: Traffic): TimedRestriction[] {
    return this.#all.filter(({ canStop }) => canStop(traffic));
  }
}

export interface SettingsObserver {
  /** Returns when the scene has ended. */
  follow(): Promise<void>;
  sample(): Promise<void>;
}

/** These keep the responses below 15 KB/s, and the requests for brokers at five per second. */
const pausesMs = { shortest: 2_000, perTopic: 20, perQuota: 20, perBroker: 200 };

/** What cannot be read at the start is not asked for again, because brokers log each denied request. */
export async function observeSettings(
  scene: ConnectedScene,
  getSnapshot: () => Snapshot,
  restrictions: Restrictions,
): Promise<SettingsObserver> {
  const { connections, clock, signal, isAllowed } = scene;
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
        if (now !== undefined) restrictions.add(source, compare(first, now), askedNs, clock.now());
      },
    });
  };
  const listKeys = (level: 'topic' | 'broker'): string[] => recordChecks.map((check) => check[level]);

  let names: string[] | undefined;
  let ofTopics = new Map<string, Config>();
  const readTopics = async (): Promise<Map<string, Config>> => {
    const wanted = names ?? listTopics(getSnapshot()).filter((topic) => !isOwn(topic) && !isAllowed(topic));
    ofTopics = await fetchSettings(scene, wanted, listKeys('topic'), (config) => config);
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
