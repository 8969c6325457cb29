import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import type { PartitionState, TopicState } from '../../../../src/kafka/requests/admin.ts';
import { mergeLeadership } from '../../../../src/kafka/requests/merge-leadership.ts';
import { observeLeadership } from '../../../../src/kafka/workloads/observers/partitions.ts';
import { createEmit, startClock } from '../../../../src/model/history/clock.ts';
import type { Event } from '../../../../src/model/history/entry.ts';

const replicas = [2, 3, 1];
const led = (leader: number | null, leaderEpoch: number, isr = replicas, partition = 0): PartitionState => ({
  partition,
  leader,
  leaderEpoch,
  replicas,
  isr,
});

const topic = (partitions: PartitionState[], topicId = 'first'): TopicState => ({
  topicId,
  brokers: [],
  partitions,
});

/** The reports that were news, in order. */
function changesIn(
  ...reports: [broker: string, state: PartitionState, topicId?: string][]
): PartitionState[] {
  const findChanges = mergeLeadership();
  return reports.flatMap(([broker, state, topicId]) => findChanges(broker, topic([state], topicId)));
}

describe('mergeLeadership', () => {
  test('returns each state once', () => {
    const state = led(2, 0);
    expect(changesIn(['a', state], ['b', state], ['a', state], ['b', state])).toEqual([state]);
  });

  test('ignores brokers that still report the old leader', () => {
    const [old, next] = [led(2, 4), led(3, 5, [3, 1])];
    expect(changesIn(['a', old], ['cut off', old], ['a', next], ['cut off', old], ['a', next])).toEqual([
      old,
      next,
    ]);
  });

  test('returns changes of the ISR and the replicas, but not of their order', () => {
    const [all, two] = [led(2, 0), led(2, 0, [2, 3])];
    const moved = { ...two, replicas: [2, 3, 4] };
    expect(changesIn(['a', all], ['a', led(2, 0, [1, 2, 3])], ['a', two], ['a', moved])).toEqual([
      ...[all, two, moved],
    ]);
  });

  test('ignores late reports of the same epoch', () => {
    const [all, two] = [led(2, 0), led(2, 0, [2, 3])];
    expect(
      changesIn(
        ['a', all],
        ['b', all],
        ['a', two],
        ['b', all],
        ['a', all],
        ['b', two],
        ['b', all],
        ['a', all],
      ),
    ).toEqual([all, two, all]);
  });

  test('accepts news from another broker if the first is silent', () => {
    const [all, two] = [led(2, 0), led(2, 0, [2, 3])];
    expect(changesIn(['a', all], ['b', all], ['a', two], ['b', two], ['b', all])).toEqual([all, two, all]);
  });

  test('tracks partitions separately', () => {
    const [one, other] = [led(2, 7), led(3, 1, replicas, 1)];
    expect(changesIn(['a', one], ['a', other])).toEqual([one, other]);
  });

  test('starts again with a recreated topic, and ignores the old one', () => {
    const [old, next] = [led(2, 7), led(3, 0)];
    expect(
      changesIn(['a', old], ['b', old], ['a', next, 'second'], ['b', old], ['b', next, 'second'], ['a', old]),
    ).toEqual([old, next]);
  });

  test('ignores brokers that do not know the topic', () => {
    const findChanges = mergeLeadership();
    expect(findChanges('a', topic([led(2, 0)]))).toEqual([led(2, 0)]);
    expect(findChanges('b', topic([], ''))).toEqual([]);
    expect(findChanges('b', topic([led(2, 1)]))).toEqual([led(2, 1)]);
  });

  test('returns every change once and in order, with brokers of any delay', async () => {
    const step = fc.record({ newEpoch: fc.boolean(), isr: fc.subarray(replicas, { minLength: 1 }) });
    await fc.assert(
      fc.property(
        fc.array(step, { minLength: 1, maxLength: 12 }),
        fc.array(fc.nat(2), { maxLength: 60 }),
        (steps, polled) => {
          let epoch = 0;
          const happened = [led(1, epoch)];
          for (const { newEpoch, isr } of steps) {
            const last = happened.at(-1)!;
            if (newEpoch) epoch++;
            if (newEpoch || String(isr) !== String(last.isr)) happened.push(led(1, epoch, isr));
          }
          // Every poll shows the next state of a broker.
          const at = [-1, -1, -1];
          const reports = polled.map((broker): [string, PartitionState] => {
            at[broker] = Math.min(at[broker]! + 1, happened.length - 1);
            return [String(broker), happened[at[broker]]!];
          });
          expect(changesIn(...reports)).toEqual(happened.slice(0, Math.max(...at) + 1));
        },
      ),
    );
  });
});

describe('observeLeadership', () => {
  const clock = startClock();

  /** Watches fake brokers until `check` has passed. */
  async function watch(
    brokers: Record<string, () => Promise<PartitionState[]>>,
    check: (events: Event[]) => Promise<void>,
  ): Promise<{ closed: string[] }> {
    const [events, closed]: [Event[], string[]] = [[], []];
    const end = new AbortController();
    const watching = observeLeadership(
      { bootstrapServers: Object.keys(brokers) },
      't',
      { clock, emit: createEmit(clock, (event) => events.push(event)), signal: end.signal },
      ({ bootstrapServers: [server] }) => ({
        topicState: async () => topic(await brokers[server!]!()),
        close: async () => void closed.push(server!),
      }),
    );
    try {
      await check(events);
    } finally {
      end.abort();
      await watching;
    }
    return { closed };
  }

  test('reports the new leader although an isolated broker reports the old one', async () => {
    const old = led(2, 0);
    let now = old;
    const brokers = { 'cut:1': async () => [old], 'b:2': async () => [now] };
    const { closed } = await watch(brokers, async (events) => {
      await vi.waitFor(() => expect(events).toHaveLength(1));
      now = led(3, 1, [3, 1]);
      await vi.waitFor(() => expect(events).toHaveLength(2));
      await sleep(250);
      expect(events).toMatchObject([
        { type: 'event', kind: 'leadership', ...old },
        { type: 'event', kind: 'leadership', ...now },
      ]);
    });
    expect(closed.toSorted()).toEqual(['b:2', 'cut:1']);
  });

  test('does not wait for a silent broker, and uses its response when it arrives', async () => {
    const { promise: silence, resolve: answer } = Promise.withResolvers<PartitionState[]>();
    let requests = 0;
    const frozen = async () => {
      requests++;
      return await silence;
    };
    await watch({ 'frozen:1': frozen, 'b:2': async () => [led(2, 0)] }, async (events) => {
      // The silent broker has not answered yet.
      await vi.waitFor(() => expect(events).toHaveLength(1), 10_000);
      await sleep(300);
      expect(requests).toBe(1);
      const answeredNs = clock.now();
      answer([led(3, 1, [3, 1])]);
      await vi.waitFor(() => expect(events).toHaveLength(2), 10_000);
      expect(events[1]).toMatchObject({ leader: 3 });
      expect(events[1]!.timeNs).toBeGreaterThanOrEqual(answeredNs);
    });
  });

  test('continues if a broker refuses connections', async () => {
    let refusals = 0;
    const dead = async () => {
      refusals++;
      throw new Error('ECONNREFUSED');
    };
    await watch({ 'dead:1': dead, 'b:2': async () => [led(2, 0)] }, async (events) => {
      await vi.waitFor(() => expect(refusals).toBeGreaterThan(1));
      expect(events).toMatchObject([{ leader: 2, isr: replicas, replicas }]);
    });
  });
});
