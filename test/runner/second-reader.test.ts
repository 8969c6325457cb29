/** test/live/faults/kafkajs-stalls.test.ts has a second reader that reaches the end. */
import { expect, test, vi } from 'vitest';
import { platformatic } from '../../src/kafka/clients/platformatic.ts';
import type { Scene } from '../../src/runner/loop/scene.ts';
import { readAgain } from '../../src/runner/participants/second-reader.ts';

type Read = NonNullable<typeof platformatic.read>;

const readUpTo =
  (offset: number): Read =>
  async ({ onPosition }) => {
    onPosition(0, offset);
    return { close: async () => {} };
  };

const confirmation = expect.objectContaining({ kind: 'note', confirmsUndelivered: true });

test.each<[string, Read, unknown[]]>([
  ['cannot join confirms', () => Promise.reject(new Error('cannot join')), [confirmation]],
  ['stops early confirms', readUpTo(50), [confirmation]],
  ['reaches the end does not confirm', readUpTo(100), []],
])('a second reader that %s that records are undelivered', async (_, read, expected) => {
  using _spy = vi.spyOn(platformatic, 'read').mockImplementation(read);
  const events: unknown[] = [];
  const scene = {
    cluster: {},
    topic: 'orders',
    group: 'group',
    clock: { now: () => 0 },
    emit: (event: unknown) => events.push(event),
    signal: new AbortController().signal,
    experiment: { workload: {}, catchUpAtMostMs: 1 },
  };
  await readAgain(scene as unknown as Scene, new Map([[0, 100]]));
  expect(events).toEqual(expected);
});
