/** TLS and login as each client library wants them. */
import { isIP, connect as openTcp, type Socket } from 'node:net';
import { connect as openTls } from 'node:tls';
import type { ConnectionOptions } from '@platformatic/kafka';
import type { ISocketFactory, KafkaConfig, SASLOptions } from 'kafkajs';
import type { Access } from '../../model/cluster/access.ts';
import { tlsOptions } from '../../model/cluster/tls-options.ts';
import type { TokenLogin } from '../../model/cluster/token-login.ts';
import { platformatic } from './libraries.ts';

/**
 * The library sends the host name of each connection as the server name (SNI), unless it is an IP address.
 */
export function platformaticSecurity({
  tls,
  login,
  tokenLogin,
}: Access): Pick<ConnectionOptions, 'tls' | 'sasl'> {
  return {
    ...(tls !== undefined && { tls: tlsOptions(tls) }),
    ...(login !== undefined && { sasl: login }),
    ...(tokenLogin !== undefined && { sasl: platformaticTokenLogin(tokenLogin) }),
  };
}

/** A session lasts as long as its token, which can be a year. A timer of more than 24 days fires at once. */
const longestSessionMs = 24n * 24n * 3_600_000n;

function platformaticTokenLogin({
  getToken,
  extensions,
}: TokenLogin): NonNullable<ConnectionOptions['sasl']> {
  return {
    mechanism: 'OAUTHBEARER',
    authenticate(_mechanism, connection, send, _username, _password, _token, done) {
      platformatic.saslOAuthBearer.authenticate(send, connection, getToken, extensions, (error, response) => {
        if (response !== undefined && response.sessionLifetimeMs > longestSessionMs)
          response.sessionLifetimeMs = longestSessionMs;
        done(error, response);
      });
    },
    // A broker rejects a token with a challenge instead of an error code (RFC 7628), which the library would
    // take for a success.
    authBytesValidator(challenge, done) {
      if (!challenge.includes('"status"')) return done(null, challenge);
      done(Object.assign(new Error('the token was rejected'), { code: 'SASL_AUTHENTICATION_FAILED' }));
    },
  };
}

/**
 * How long before the end of its session kafkajs logs in again. With the default of 10 s, it would do so
 * before every request of a shorter session, and a broker closes a connection that logs in twice within a
 * second.
 */
const reauthenticationThresholdMs = 3_000;

/** The options with which kafkajs finds the brokers, and gets in. */
export function kafkajsAccess({ bootstrapServers, tls, login, tokenLogin }: Access): KafkaConfig {
  return {
    brokers: [...bootstrapServers],
    reauthenticationThreshold: reauthenticationThresholdMs,
    ...(tls !== undefined && { ssl: tlsOptions(tls) }),
    ...(login !== undefined && {
      sasl: { ...login, mechanism: login.mechanism.toLowerCase() } as SASLOptions,
    }),
    ...(tokenLogin !== undefined && {
      sasl: {
        mechanism: 'oauthbearer',
        oauthBearerProvider: async () => ({
          value: await tokenLogin.getToken(),
          extensions: tokenLogin.extensions,
        }),
      },
    }),
  };
}

const keepAliveDelayMs = 60_000;

/** Opens a socket for kafkajs, as its own factory does. */
export function openSocket({ host, port, ssl, onConnect }: Parameters<ISocketFactory>[0]): Socket {
  const socket = ssl
    ? openTls({ host, port, ...(isIP(host) === 0 && { servername: host }), ...ssl }, onConnect)
    : openTcp({ host, port }, onConnect);
  return socket.setKeepAlive(true, keepAliveDelayMs);
}
