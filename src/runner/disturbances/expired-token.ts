/**
 * Without a valid token, every broker looks dead, and the run would blame Kafka for an outage of the login
 * service. So the run ends shortly before its last token expires.
 */
import { EnvironmentError } from '../../base/errors.ts';
import { formatDuration } from '../../base/text/words.ts';
import type { Access } from '../../model/cluster/access.ts';

interface TokenObserver {
  /** Aborts with an EnvironmentError that says why there is no new token. */
  expiring: AbortSignal;
  /** Renews the token until the result is disposed of. */
  follow(note: (what: string) => void): Disposable | undefined;
}

export function observeTokens({ tokenLogin }: Access): TokenObserver {
  const expiry = new AbortController();
  return {
    expiring: expiry.signal,
    follow: (note) =>
      tokenLogin?.keepRenewing({
        onFailure: ({ message }, remainingMs) =>
          note(
            `the token could not be renewed, because ${message}; the current token can be used for another ${formatDuration(remainingMs)}`,
          ),
        onRecovery: () => note('the token was renewed'),
        onExpiry: ({ message }) =>
          expiry.abort(
            new EnvironmentError(
              `${message}, so kafka-chaos stopped measuring before its token expired; this is not an outage of Kafka`,
            ),
          ),
      }),
  };
}
