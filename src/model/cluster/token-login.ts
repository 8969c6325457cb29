/** A login with tokens that expire (SASL/OAUTHBEARER). Where the tokens come from is in access/tokens/. */
import { EnvironmentError } from '../../base/errors.ts';

/** Its secrets are in no field, so printing it shows none. */
export interface TokenLogin {
  /**
   * Returns a valid token. Call it for every login: it keeps the token, and renews it in time.
   * @throws Error if there is no valid token, and no new one can be had
   */
  getToken(): Promise<string>;
  /** The SASL extensions to send with the token, such as `logicalCluster` for Confluent Cloud. */
  extensions: Readonly<Record<string, string>>;
  /** Renews the token even while nobody asks for it, until the result is disposed of. */
  keepRenewing(listener: RenewalListener): Disposable;
  /** The settings with which other programs get tokens of their own. They can contain secrets. */
  getClientSettings(client: 'java' | 'librdkafka'): Record<string, string>;
}

export interface RenewalListener {
  /** The token could not be renewed, but is still valid. Further failures in a row are not reported. */
  onFailure(error: Error, remainingMs: number): void;
  /** The token was renewed after a failure. */
  onRecovery(): void;
  /** The token is about to expire, and could not be renewed. This is the last call. */
  onExpiry(error: Error): void;
}

/** No token could be had. This is never Kafka's fault. The message contains no secret. */
export class TokenError extends EnvironmentError {
  /** The name of the error in a history. */
  readonly code = 'NO_TOKEN';
}

/** The login service works, and has refused the client. */
export class TokenRefusedError extends TokenError {}
