import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { renewTokens } from '../../../src/kafka/access/tokens/renewal.ts';
import { TokenError } from '../../../src/model/cluster/token-login.ts';
import { observeTokens } from '../../../src/runner/disturbances/expired-token.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const advanceTo = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1_000 - Date.now());

/** A token is the number of the request that got it. */
function createLogin(lifetimeMs = 60_000) {
  const service = { state: 'up' as 'up' | 'down' | 'frozen' | 'stale', requests: 0 };
  const login = renewTokens({
    name: 'the service',
    async fetchToken() {
      service.requests++;
      if (service.state === 'frozen') await new Promise(() => {});
      if (service.state === 'down') throw new TokenError('the service is down');
      if (service.state === 'stale') return { value: '1', expiresAtMs: lifetimeMs };
      return { value: String(service.requests), expiresAtMs: Date.now() + lifetimeMs };
    },
  });
  return { service, ...login, extensions: {}, getClientSettings: () => ({}) };
}

/** As a run does it. */
async function follow() {
  const tokenLogin = createLogin();
  await tokenLogin.getToken();
  const { expiring, follow } = observeTokens({ bootstrapServers: [], tokenLogin });
  const notes: string[] = [];
  const following = follow((note) => notes.push(note))!;
  onTestFinished(() => following[Symbol.dispose]());
  return { ...tokenLogin, expiring, notes };
}

test('connections share a token, and do not wait for its renewal', async () => {
  const { getToken } = createLogin();
  expect(await Promise.all([getToken(), getToken()])).toEqual(['1', '1']);
  await advanceTo(30);
  expect(await getToken()).toBe('1');
  await advanceTo(31);
  expect(await getToken()).toBe('2');
});

test('a login waits for a new token if the old one is about to expire', async () => {
  const { getToken } = createLogin();
  await getToken();
  await advanceTo(59);
  expect(await getToken()).toBe('2');
  expect(vi.getTimerCount()).toBe(0);
});

test('a token that has already expired is not used', async () => {
  await expect(createLogin(-1).getToken()).rejects.toThrow('expired by the clock of this machine');
});

test('a service that is down is not asked for every login', async () => {
  const { service, getToken } = createLogin();
  service.state = 'down';
  for (let i = 0; i < 5; i++) await expect(getToken()).rejects.toThrow('the service is down');
  expect(service.requests).toBe(1);
});

test('a run of hours renews its token after each half of a lifetime', async () => {
  const { service, expiring, notes } = await follow();
  await advanceTo(7_200);
  expect([service.requests, expiring.aborted, notes]).toEqual([241, false, []]);
});

test('a run goes on if the service is back in time', async () => {
  const { service, expiring, notes } = await follow();
  service.state = 'down';
  await advanceTo(40);
  service.state = 'up';
  await advanceTo(100);
  expect(expiring.aborted).toBe(false);
  expect(notes).toEqual([expect.stringContaining('because the service is down'), 'the token was renewed']);
});

test.each([
  ['down', 'the service is down'],
  ['stale', 'the service keeps returning the old token'],
  ['frozen', 'the service did not respond within 15 s'],
] as const)('a run ends while it can still clean up if the service is %s', async (state, reason) => {
  const { service, expiring, getToken } = await follow();
  service.state = state;
  await advanceTo(44);
  expect(expiring.aborted).toBe(false);
  await advanceTo(47);
  expect(expiring.reason.message).toMatch(new RegExp(`^${reason}, so kafka-chaos stopped measuring`));
  expect(await getToken()).toBe('1');
});
