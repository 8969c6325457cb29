/**
 * Keeps one token for all connections, and renews it long before it expires, so that no login has to wait.
 */
import { unlessAborted } from '../../../base/promises.ts';
import { type RenewalListener, TokenError, type TokenLogin } from '../../../model/cluster/token-login.ts';
import type { Token, TokenSource } from './token.ts';

/** A broker ends a session when its token expires, so a login in the last moments of a token is of no use. */
const longestMarginMs = 15_000;
/** Lifetimes are given in whole seconds. */
const roundingMs = 2_000;
const timeoutsMs = { shortest: 5_000, longest: 30_000 };
const retryPausesMs = { shortest: 1_000, longest: 30_000 };
/** The expiry is a time of day, which a timer does not follow while the machine is suspended. */
const checkEveryMs = 500;

const clamp = (ms: number, { shortest, longest }: typeof timeoutsMs) =>
  Math.min(longest, Math.max(shortest, ms));

export function renewTokens(source: TokenSource): Pick<TokenLogin, 'getToken' | 'keepRenewing'> {
  let token: (Token & { usableUntilMs: number }) | undefined;
  /** Of the last attempt. */
  let failure: Error | undefined;
  let nextAttemptMs = 0;
  let attempt: Promise<void> | undefined;
  const getUsableMs = () => (token?.usableUntilMs ?? 0) - Date.now();
  const findValidToken = () => (token !== undefined && Date.now() < token.expiresAtMs ? token : undefined);

  const renew = async () => {
    try {
      // A source that hangs must be noticed while the old token is still valid.
      const fetched = await fetchWithin(
        source,
        clamp(findValidToken() ? getUsableMs() : Infinity, timeoutsMs),
      );
      const lifetimeMs = fetched.expiresAtMs - Date.now();
      // A source with a cache returns the same token until shortly before it expires.
      const isSame = fetched.value === token?.value && fetched.expiresAtMs < token.expiresAtMs + roundingMs;
      if (isSame && getUsableMs() <= 0) throw new TokenError(`${source.name} keeps returning the old token`);
      if (!isSame)
        token = {
          ...fetched,
          usableUntilMs: fetched.expiresAtMs - Math.min(longestMarginMs, lifetimeMs / 4),
        };
      failure = undefined;
      nextAttemptMs =
        Date.now() + Math.max(retryPausesMs.shortest, (isSame ? getUsableMs() : lifetimeMs) / 2);
    } catch (error) {
      failure = error as Error;
      nextAttemptMs = Date.now() + clamp(getUsableMs() / 10, retryPausesMs);
    }
    attempt = undefined;
  };
  const renewIfDue = () => {
    if (Date.now() >= nextAttemptMs) attempt ??= renew();
  };

  return {
    async getToken() {
      renewIfDue();
      // After a failure, the rest of the old token is better than another wait.
      if (findValidToken() === undefined || (getUsableMs() <= 0 && failure === undefined)) await attempt;
      const valid = findValidToken();
      if (valid === undefined) throw failure ?? describeExpired(source);
      return valid.value;
    },
    keepRenewing(listener: RenewalListener) {
      let isFailing = false;
      const timer = setInterval(() => {
        renewIfDue();
        if (failure !== undefined && getUsableMs() <= 0) {
          clearInterval(timer);
          return listener.onExpiry(failure);
        }
        if (failure !== undefined && !isFailing) listener.onFailure(failure, getUsableMs());
        if (failure === undefined && isFailing) listener.onRecovery();
        isFailing = failure !== undefined;
      }, checkEveryMs);
      return { [Symbol.dispose]: () => clearInterval(timer) };
    },
  };
}

/** @throws TokenError */
async function fetchWithin(source: TokenSource, timeoutMs: number): Promise<Token> {
  const timeout = new AbortController();
  const error = new TokenError(`${source.name} did not respond within ${Math.round(timeoutMs / 1_000)} s`);
  const timer = setTimeout(() => timeout.abort(error), timeoutMs);
  try {
    const token = await unlessAborted(source.fetchToken(timeout.signal), timeout.signal);
    if (token.expiresAtMs <= Date.now()) throw describeExpired(source);
    return token;
  } catch (thrown) {
    throw timeout.signal.aborted ? error : thrown;
  } finally {
    clearTimeout(timer);
  }
}

const describeExpired = ({ name }: TokenSource) =>
  new TokenError(`${name} returned a token that has expired by the clock of this machine`);
