/** A real OpenID Connect server, and Kafka with its own validator for the tokens of that server. */
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import Provider from 'oidc-provider';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { findFreePort, host, type KafkaProcesses, type Settings, startKafka } from './kafka-process.ts';

export const client = { id: 'chaos', secret: 'made-up-client-s3cret', scope: 'kafka' };
export const oauthPackage = 'org.apache.kafka.common.security.oauthbearer';
const audience = 'urn:kafka';

export interface LoginService extends AsyncDisposable {
  /** Uses TLS, with a certificate of `ca`. */
  tokenEndpoint: string;
  ca: string;
  /** Applies to the tokens that are issued from now on. */
  tokens: { lifetimeSeconds: number; audience: string };
  /** Every token so far. */
  issued: string[];
  /** For brokers. */
  validatorSettings: Settings;
  stop(): Promise<void>;
  start(): Promise<void>;
}

export async function startLoginService(lifetimeSeconds: number): Promise<LoginService> {
  const [port, keysPort] = [await findFreePort(), await findFreePort()];
  const issuer = `https://${host}:${port}`;
  const tokens = { lifetimeSeconds, audience };
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const provider = new Provider(issuer, {
    jwks: { keys: [privateKey.export({ format: 'jwk' })] },
    scopes: [client.scope],
    clients: [
      {
        ...{ client_id: client.id, client_secret: client.secret },
        ...{ grant_types: ['client_credentials'], response_types: [], redirect_uris: [] },
      },
    ],
    ttl: { ClientCredentials: () => tokens.lifetimeSeconds },
    features: {
      devInteractions: { enabled: false },
      clientCredentials: { enabled: true },
      resourceIndicators: {
        defaultResource: () => audience,
        getResourceServerInfo: () => ({
          scope: client.scope,
          audience: tokens.audience,
          accessTokenFormat: 'jwt',
        }),
      },
    },
  });
  const issued: string[] = [];
  provider.on('grant.success', ({ body }) => issued.push((body as { access_token: string }).access_token));

  const authority = await createAuthority();
  const { certificate: cert, key } = await authority.issue('login', [host]);
  // The brokers get the public keys without TLS, so that they need no trust store.
  const servers = new Map<number, Server>([
    [port, createTlsServer({ cert, key }, provider.callback())],
    [keysPort, createServer(provider.callback())],
  ]);
  const start = async () => {
    for (const [port, server] of servers)
      if (!server.listening) await once(server.listen(port, host), 'listening');
  };
  const stop = async () => {
    for (const server of servers.values()) if (server.listening) await server[Symbol.asyncDispose]();
  };
  await start();
  const listener = 'listener.name.client.oauthbearer';
  return {
    ...{ tokenEndpoint: `${issuer}/token`, ca: authority.certificate, tokens, issued, start, stop },
    validatorSettings: {
      'listener.name.client.sasl.enabled.mechanisms': 'OAUTHBEARER',
      [`${listener}.sasl.jaas.config`]: `${oauthPackage}.OAuthBearerLoginModule required;`,
      [`${listener}.sasl.server.callback.handler.class`]: `${oauthPackage}.OAuthBearerValidatorCallbackHandler`,
      'sasl.oauthbearer.jwks.endpoint.url': `http://${host}:${keysPort}/jwks`,
      'sasl.oauthbearer.expected.issuer': issuer,
      'sasl.oauthbearer.expected.audience': audience,
      // By default, a broker accepts a token for 30 s after it has expired.
      'sasl.oauthbearer.clock.skew.seconds': 0,
    },
    [Symbol.asyncDispose]: stop,
  };
}

/** Clients log in at the listener CLIENT. */
export const startOauthKafka = (
  service: LoginService,
  brokers: number,
  settings: Settings,
): Promise<KafkaProcesses> =>
  startKafka({
    version: '3.9.2',
    brokers,
    listeners: { CLIENT: 'SASL_PLAINTEXT' },
    settings: { ...service.validatorSettings, ...settings },
  });
