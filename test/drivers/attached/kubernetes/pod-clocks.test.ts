import { expect, test, vi } from 'vitest';
import { followPodClocks } from '../../../../src/drivers/attached/kubernetes/pod-clocks.ts';
import type { PodContext } from '../../../../src/drivers/attached/kubernetes/pod-context.ts';

test('a pod that moves gets the clock of its new node, and only a large step of one node is a failure', async () => {
  vi.useFakeTimers();
  using _ = { [Symbol.dispose]: () => void vi.useRealTimers() };
  const aheadMs: Record<string, number> = { a: 3_000, b: -7_000 };
  const spec = { nodeName: 'a' };
  const place = { name: 'kafka-0', container: 'kafka' };
  const execute = () => {
    const onLine = vi.fn();
    const send = () => onLine.mock.lastCall![0](((Date.now() + aheadMs[spec.nodeName]!) / 1_000).toFixed(6));
    return { onLine, send, ended: new Promise(() => {}), end: async () => {} };
  };
  const fail = vi.fn();
  const context = {
    kubectl: { execute },
    pods: { get: () => ({ spec }) },
    places: new Map([['n', place]]),
    fail,
  };
  using clocks = followPodClocks(context as unknown as PodContext);
  expect((await clocks.find(place)).getAheadMs()).toBe(3_000);
  spec.nodeName = 'b';
  expect((await clocks.find(place)).getAheadMs()).toBe(-7_000);
  aheadMs.b = -7_400;
  await vi.advanceTimersByTimeAsync(50_000);
  expect((await clocks.find(place)).getAheadMs()).toBe(-7_400);
  expect(clocks.list().map((clock) => clock.listSteps().length)).toEqual([0, 1]);
  expect(fail).not.toHaveBeenCalled();
  aheadMs.b = 0;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(fail).toHaveBeenCalledWith(
    expect.stringMatching(/^the clock of the Kubernetes node b jumped forward by 7.4 s/),
  );
});
