import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { startWatch } from '../../../src/entry/library/watch.ts';

const options = { intervalMs: 20, timeoutMs: 300 };

beforeEach(() => {
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'hrtime'],
    fakeNodeBuiltins: true,
  });
  vi.setTimerTickMode('nextTimerAsync');
});
afterEach(() => {
  vi.useRealTimers();
});

describe('watch', () => {
  test('measures an outage with a lower and an upper bound, and counts the errors', async () => {
    let isBroken = false;
    const watch = startWatch(
      'service',
      () => {
        if (isBroken) throw new Error('no leader');
      },
      options,
    );
    await sleep(300);
    watch.faultBegins();
    isBroken = true;
    await sleep(1_500);
    isBroken = false;
    await sleep(300);
    const result = await watch.stop();
    expect(result.windows).toHaveLength(1);
    expect(result.windows[0]).toMatchObject({ ongoing: false });
    const { atLeastMs, atMostMs } = result.windows[0]!;
    // Each bound misses the true length by at most one interval at each end.
    expect(atLeastMs).toBeGreaterThanOrEqual(1_460);
    expect(atLeastMs).toBeLessThanOrEqual(1_500);
    expect(atMostMs).toBeGreaterThanOrEqual(1_500);
    expect(atMostMs).toBeLessThanOrEqual(1_540);
    expect(result.longestMs).toBe(atMostMs);
    expect(result.errors).toEqual({ 'no leader': result.failed });
    expect(result.ok).toBeGreaterThan(10);
  });

  test('a call without an answer is an outage, and its signal aborts', async () => {
    const aborted: boolean[] = [];
    await using watch = startWatch(
      'service',
      (signal) => new Promise(() => signal.addEventListener('abort', () => aborted.push(true))),
      options,
    );
    watch.faultBegins();
    await sleep(1_000);
    const { ok, errors, windows } = await watch.result();
    expect(windows).toMatchObject([{ ongoing: true }]);
    expect(ok).toBe(0);
    expect(Object.keys(errors)).toEqual(['no response within 300 ms']);
    expect(aborted.length).toBeGreaterThan(0);
  });

  test('an HTTP response with an error status is a failed call', async () => {
    vi.useRealTimers();
    const server = createServer((_, response) => response.writeHead(503).end('starting')).listen(
      0,
      '127.0.0.1',
    );
    const watch = startWatch(
      'service',
      () => fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`),
      { ...options, timeoutMs: 10_000 },
    );
    await vi.waitFor(async () => expect((await watch.result()).failed).toBeGreaterThan(0), 10_000);
    const { ok, errors } = await watch.stop();
    expect(ok).toBe(0);
    expect(Object.keys(errors)).toEqual(['HTTP 503']);
    server.close();
  });

  test('keeps the strings that calls returned, and returns the same result after its end', async () => {
    let number = 0;
    const watch = startWatch('service', async () => `order-${number++}`, options);
    await sleep(100);
    const result = await watch.stop();
    expect(watch.acknowledged).toHaveLength(result.ok);
    expect(watch.acknowledged[0]).toBe('order-0');
    await sleep(50);
    expect(await watch.result()).toEqual(result);
  });

  test('waits for a lasting recovery, and says what still fails', async () => {
    const beganMs = performance.now();
    await using service = startWatch(
      'service',
      () => {
        if (performance.now() - beganMs < 300) throw new Error('starting');
      },
      options,
    );
    await service.untilAvailable();
    expect(performance.now() - beganMs).toBeGreaterThan(3_300);
    await using broken = startWatch('checkout', () => Promise.reject(new Error('no leader')), options);
    await expect(broken.untilAvailable({ timeoutMs: 200 })).rejects.toThrow(
      'checkout is still unavailable after 200 ms; last error: no leader',
    );
  });
});
