import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../src/base/errors.ts';
import { type ClusterView, waitUntilComplete } from '../../../src/drivers/attached/wait-until-complete.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'performance'], fakeNodeBuiltins: true }));
afterEach(() => void vi.useRealTimers());

/** @param looks what the cluster looks like, second by second; the last one stays */
async function wait(looks: ClusterView<string>[]) {
  const said: string[] = [];
  const beganMs = performance.now();
  const look = async () =>
    looks[Math.min(Math.round((performance.now() - beganMs) / 1_000), looks.length - 1)]!;
  const ended = waitUntilComplete(look, (line) => said.push(line)).then(
    (found) => ({ found, seconds: (performance.now() - beganMs) / 1_000 }),
    ({ message }: Error) => ({ message, seconds: (performance.now() - beganMs) / 1_000 }),
  );
  await vi.runAllTimersAsync();
  return { ...(await ended), said };
}

const refused = new EnvironmentError('no broker answers');

test('an old cluster, and a wrong address, are answered at once', async () => {
  const old = { found: 'three brokers', missing: [], isYoung: false };
  expect(await wait([old])).toEqual({ found: 'three brokers', seconds: 0, said: [] });
  const wrong = { found: refused, missing: [], isYoung: false };
  expect(await wait([wrong])).toEqual({ message: 'no broker answers', seconds: 0, said: [] });
});

test('a young cluster has to stay the same, and what is missing is said once', async () => {
  const starting = { found: refused, missing: ['kafka1', 'kafka2'], isYoung: true };
  const half = { found: 'one broker', missing: ['kafka2'], isYoung: true };
  const unregistered = { found: 'one broker', missing: [], isYoung: true };
  const whole = { found: 'two brokers', missing: [], isYoung: true };
  expect(await wait([starting, starting, half, unregistered, unregistered, whole])).toEqual({
    found: 'two brokers',
    seconds: 10,
    said: ['waiting for kafka1, kafka2', 'waiting for kafka2'],
  });
});

test('gives up with the names of the nodes that did not come', async () => {
  const ended = await wait([{ found: 'one broker', missing: ['kafka2'], isYoung: true }]);
  expect(ended).toMatchObject({
    message: 'kafka2 did not start within 120 s; check the node logs, then run "attach" again',
    seconds: 120,
  });
});

const halfCombined = { found: 'two brokers', missing: [], possibleBrokers: [3], isYoung: true };

test('waits for a controller that may be a combined node', async () => {
  const whole = { found: 'three brokers', missing: [], isYoung: true };
  expect(await wait([...Array(20).fill(halfCombined), whole])).toEqual({
    found: 'three brokers',
    seconds: 25,
    said: ['waiting for node 3 to register as a broker'],
  });
});

test('accepts a dedicated controller beside combined nodes, and says so', async () => {
  const doubt = expect.stringMatching(/^assuming that node 3 has only the controller role\./);
  expect(await wait([halfCombined])).toMatchObject({ seconds: 30, said: [expect.any(String), doubt] });
  expect(await wait([{ ...halfCombined, isYoung: false }])).toMatchObject({ seconds: 0, said: [doubt] });
});
