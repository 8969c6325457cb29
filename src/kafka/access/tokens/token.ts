import { z } from 'zod';
import { rememberSecret } from '../../../base/secrets/known-secrets.ts';
import { parseJsonIfValid } from '../../../base/text/parse-json.ts';
import { TokenError } from '../../../model/cluster/token-login.ts';

export interface Token {
  value: string;
  /** In ms since 1970. */
  expiresAtMs: number;
}

export interface TokenSource {
  /** The subject of a sentence, such as "the token command". */
  name: string;
  /**
   * Gets a new token.
   * @param signal aborts when the caller has given up
   * @throws TokenError
   */
  fetchToken(signal: AbortSignal): Promise<Token>;
  /** The same login for other programs, if their settings can express it. */
  settings?: Record<'java' | 'librdkafka', Record<string, string>>;
}

/** For a token that does not say when it expires. It is renewed after half of this time. */
const assumedLifetimeMs = 120_000;

/** The characters that RFC 7628 allows in a token. */
const tokenSchema = z.string().regex(/^[\w.~+/-]+=*$/);
const responseSchema = z.object({
  access_token: tokenSchema,
  // Microsoft Entra ID sends a string.
  expires_in: z.coerce.number().positive().optional().catch(undefined),
});

/**
 * @param text a token, or the JSON response of a token endpoint
 * @param source the name of the source
 * @param isFresh whether the token was issued just now; a file or a command can return a response that was
 *   saved long ago
 * @throws TokenError if the text is neither
 */
export function parseToken(text: string, source: string, { isFresh = false } = {}): Token {
  const { data } = responseSchema.safeParse(parseJson(text) ?? { access_token: text.trim() });
  if (data === undefined) {
    throw new TokenError(`${source} returned neither a token nor JSON with an access_token`);
  }
  const { access_token: value, expires_in: seconds } = data;
  // The user's programs can get the same token from the file or the command, and log it.
  if (!isFresh) rememberSecret(value);
  // Unlike the time in the token, a duration does not depend on the clock of this machine.
  const ofToken = isFresh && seconds !== undefined ? undefined : readJwtExpiry(value);
  const ofResponse = seconds === undefined ? undefined : Date.now() + seconds * 1_000;
  const known = [ofToken, ofResponse].filter((each) => each !== undefined);
  return { value, expiresAtMs: known.length > 0 ? Math.min(...known) : Date.now() + assumedLifetimeMs };
}

function readJwtExpiry(token: string): number | undefined {
  const [, claims = ''] = token.split('.');
  const expiry = parseJson(Buffer.from(claims, 'base64url').toString())?.exp;
  return typeof expiry === 'number' ? expiry * 1_000 : undefined;
}

/** @returns undefined if the text is no JSON object */
export const parseJson = (text: string): Record<string, unknown> | undefined =>
  z.looseObject({}).safeParse(parseJsonIfValid(text)).data;
