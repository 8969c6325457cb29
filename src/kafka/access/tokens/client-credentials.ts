import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { http, https } from '../../../base/http.ts';
import type { Tls } from '../../../model/cluster/access.ts';
import { tlsOptions } from '../../../model/cluster/tls-options.ts';
import { TokenError, TokenRefusedError } from '../../../model/cluster/token-login.ts';
import { parseJson, parseToken, type TokenSource } from './token.ts';

export interface ClientCredentials {
  endpoint: URL;
  clientId: string;
  clientSecret: string;
  /** The parameters of the request beside the grant type, such as the scope. */
  parameters: URLSearchParams;
  /** Undefined if the endpoint does not use TLS. */
  tls: Tls | undefined;
}

/** By the code of Node's error. */
const connectionProblems: readonly [RegExp, string][] = [
  [/^ECONNREFUSED$/, 'is down: the connection was refused'],
  [/^(ENOTFOUND|EAI_AGAIN)$/, 'cannot be reached: its host name could not be resolved'],
  [/^ERR_TLS_CERT_ALTNAME_INVALID$/, 'has a certificate that is not valid for this host name'],
  [/^CERT_HAS_EXPIRED$/, 'has an expired certificate'],
  [
    /SELF_SIGNED|^UNABLE_TO_(GET_ISSUER|VERIFY)/,
    'has a certificate signed by a CA that is not trusted (add the CA with ssl.truststore.location in sasl.jaas.config, with oauth.ssl.truststore.location for Strimzi, or with https.ca.location for librdkafka)',
  ],
];

/** Tokens from an OAuth 2.0 login service, for a client id and its secret (RFC 6749, section 4.4). */
export function clientCredentialsSource(credentials: ClientCredentials): TokenSource {
  // The other parts of a URL can contain secrets.
  const name = `the login service at ${credentials.endpoint.origin}`;
  return {
    name,
    async fetchToken(signal) {
      const { status, body } = await requestToken(credentials, signal).catch(({ code }) => {
        const [, problem] = connectionProblems.find(([pattern]) => pattern.test(code)) ?? [];
        throw new TokenError(`${name} ${problem ?? `cannot be reached (${code})`}`);
      });
      if (status === 200) return parseToken(JSON.stringify(parseJson(body) ?? {}), name, { isFresh: true });
      // Only the error code is shown, because a description can repeat the request.
      const code = /^[a-z]+(_[a-z]+)+$/.exec(String(parseJson(body)?.error))?.[0];
      const details = `HTTP status ${status}${code === undefined ? '' : `, ${code}`}`;
      if (status === 401 || code === 'invalid_client')
        throw new TokenRefusedError(`${name} rejected the client id or the client secret (${details})`);
      if (status === 400 || status === 403)
        throw new TokenRefusedError(`${name} refused to issue a token to this client (${details})`);
      if (status >= 300 && status < 400)
        throw new TokenError(
          `${name} redirects the request (${details}); configure the final URL of the token endpoint`,
        );
      const isDown = status >= 500 || status === 429;
      throw new TokenError(
        `${name} ${isDown ? 'is unavailable' : 'has no token endpoint at the configured path'} (${details})`,
      );
    },
  };
}

/** `fetch` cannot be given a CA. */
async function requestToken(
  { endpoint, clientId, clientSecret, parameters, tls }: ClientCredentials,
  signal: AbortSignal,
): Promise<{ status: number; body: string }> {
  const request = (tls === undefined ? http : https).request(endpoint, {
    method: 'POST',
    auth: `${clientId}:${clientSecret}`,
    headers: { accept: 'application/json', 'content-type': 'application/x-www-form-urlencoded' },
    agent: false,
    signal,
    ...(tls !== undefined && tlsOptions(tls)),
  });
  // An error after the headers also ends the body, and is reported from there.
  request.on('error', () => {});
  request.end(String(new URLSearchParams([['grant_type', 'client_credentials'], ...parameters])));
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return { status: response.statusCode!, body: await text(response) };
}
