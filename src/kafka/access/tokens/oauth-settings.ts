/**
 * Reads the settings of an OAuth client as Kafka's Java client, Strimzi's OAuth client and librdkafka spell
 * them.
 */

import { UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { readTextFile } from '../../../base/text/read-text-file.ts';
import type { Tls } from '../../../model/cluster/access.ts';
import { TokenError } from '../../../model/cluster/token-login.ts';
import { formatJaas, type JaasOptions } from '../jaas.ts';
import type { PropertiesFile } from '../properties-file.ts';
import { readTls } from '../tls.ts';
import { type ClientCredentials, clientCredentialsSource } from './client-credentials.ts';
import { commandSetting } from './command.ts';
import { parseToken, type TokenSource } from './token.ts';

/**
 * The names of each value in the order of precedence: Java since 4.1, Java's JAAS option, Strimzi's JAAS
 * option, and librdkafka.
 */
const spellings = {
  'token endpoint': ['sasl.oauthbearer.token.endpoint.url', 'oauth.token.endpoint.uri'],
  'client id': [
    'sasl.oauthbearer.client.credentials.client.id',
    'clientId',
    'oauth.client.id',
    'sasl.oauthbearer.client.id',
  ],
  'client secret': [
    'sasl.oauthbearer.client.credentials.client.secret',
    'clientSecret',
    'oauth.client.secret',
    'sasl.oauthbearer.client.secret',
  ],
};

/** With one of these, the client of the file does not log in with a client secret. */
const otherGrants = [
  'sasl.oauthbearer.assertion.file',
  'sasl.oauthbearer.assertion.private.key.file',
  'sasl.oauthbearer.assertion.private.key.pem',
  'sasl.oauthbearer.metadata.authentication.type',
  'oauth.access.token',
  'oauth.refresh.token',
  'oauth.refresh.token.location',
  'oauth.password.grant.username',
  'oauth.client.assertion',
  'oauth.client.assertion.location',
];

const useCommand = `set ${commandSetting} to a command that prints a token`;

type Find = (name: string) => string | undefined;

/** @throws UsageError if a setting is missing, or the file asks for another kind of OAuth login */
export async function readOauthSource(
  settings: PropertiesFile,
  jaas: JaasOptions,
  say: Say,
): Promise<TokenSource> {
  const isStrimzi = settings.get('sasl.login.callback.handler.class')?.startsWith('io.strimzi.');
  const find: Find = (name) => {
    if (name.startsWith('sasl.')) return settings.get(name) || undefined;
    // Strimzi's client prefers the environment: OAUTH_CLIENT_SECRET for oauth.client.secret.
    const variable = isStrimzi && name.startsWith('oauth.') && name.toUpperCase().replaceAll('.', '_');
    const value = (variable && process.env[variable]) || jaas[name];
    // Here an empty value means something: it turns the check of the host name off.
    return name.endsWith('ssl.endpoint.identification.algorithm') ? value : value || undefined;
  };
  const requireValue = (what: keyof typeof spellings) => {
    const value = spellings[what].map(find).find((each) => each !== undefined);
    if (value !== undefined) return value.trim();
    const handler = settings.get('sasl.login.callback.handler.class');
    if (handler && !/^(org\.apache\.kafka|io\.strimzi)\./.test(handler))
      throw new UsageError(
        `kafka-chaos cannot run the class in sasl.login.callback.handler.class; ${useCommand}`,
      );
    throw new UsageError(
      `the ${what} for OAUTHBEARER is missing; set ${spellings[what][0]}, or ${useCommand}`,
    );
  };

  const tokenFile = find('oauth.access.token.location');
  if (tokenFile) return fileSource(settings.findFile('oauth.access.token.location', tokenFile));
  const otherGrant = otherGrants.find((name) => (find(name) ?? 'none') !== 'none');
  if (otherGrant) throw new UsageError(`kafka-chaos does not support ${otherGrant}; ${useCommand}`);
  const endpoint = URL.parse(requireValue('token endpoint'));
  if (endpoint?.protocol === 'file:')
    return fileSource(settings.findFile('the token endpoint', decodeURIComponent(endpoint.pathname)));
  if (endpoint?.protocol !== 'https:' && endpoint?.protocol !== 'http:')
    throw new UsageError('the token endpoint must be a URL that begins with https://, http:// or file:');

  const isEncoded = /^true$/i.test(find('sasl.oauthbearer.header.urlencode') ?? '');
  const encode = isEncoded ? encodeURIComponent : String;
  const credentials: ClientCredentials = {
    endpoint,
    clientId: encode(requireValue('client id')),
    clientSecret: encode(requireValue('client secret')),
    parameters: readParameters(find, encode),
    tls: endpoint.protocol === 'https:' ? await readServiceTls(settings, find, say) : undefined,
  };
  const extensions = readExtensions(settings, jaas);
  return {
    ...clientCredentialsSource(credentials),
    settings: translate(credentials, extensions, settings),
  };
}

function readParameters(find: Find, encode: (text: string) => string): URLSearchParams {
  // Java and librdkafka put the scope into the request as it is, so some files have it URL-encoded.
  const scope = find('sasl.oauthbearer.scope') ?? find('scope');
  const parameters = new URLSearchParams(scope && `scope=${encode(scope)}`);
  for (const name of ['scope', 'audience']) {
    const ofStrimzi = find(`oauth.${name}`);
    if (ofStrimzi !== undefined) parameters.set(name, ofStrimzi);
  }
  return parameters;
}

/** @throws UsageError if a name or a value is not allowed (RFC 7628) */
export function readExtensions(settings: PropertiesFile, jaas: JaasOptions): Record<string, string> {
  const ofJava = Object.entries(jaas).flatMap(([option, value]) => {
    const [, name] = /^(?:extension_|oauth\.sasl\.extension\.)(.*)/.exec(option) ?? [];
    return name === undefined ? [] : [[name, value]];
  });
  const pairs =
    settings
      .get('sasl.oauthbearer.extensions')
      ?.split(/(?<!\\),/)
      .filter(Boolean) ?? [];
  const extensions = [
    ...ofJava,
    ...pairs.map((pair) => pair.trim().replaceAll('\\,', ',').split(/=(.*)/s, 2)),
  ];
  if (extensions.every(([name = '', value = '']) => /^[a-z]+$/i.test(name) && /^[ -~]+$/.test(value)))
    return Object.fromEntries(extensions);
  throw new UsageError(
    'a SASL extension must have a name of letters and a value, such as logicalCluster=lkc-abc123',
  );
}

const librdkafkaTlsNames: Readonly<Record<string, string>> = {
  'ssl.ca.location': 'https.ca.location',
  'ssl.ca.pem': 'https.ca.pem',
};

/**
 * The login service has its own TLS settings, under the names of the brokers' settings: in the JAAS line, or
 * with another prefix.
 */
async function readServiceTls(settings: PropertiesFile, find: Find, say: Say): Promise<Tls> {
  const get = (name: string) => {
    const ofLibrdkafka = librdkafkaTlsNames[name];
    if (ofLibrdkafka === undefined) return find(name) ?? find(`oauth.${name}`);
    // "probe" stands for the CAs of the machine.
    return settings.get(ofLibrdkafka)?.replace(/^probe$/, '');
  };
  const findFile = (name: string) => settings.findFile(librdkafkaTlsNames[name] ?? name, get(name));
  return await readTls({ ...settings, get, findFile }, say).catch((error) => {
    throw error instanceof UsageError ? new UsageError(`for the login service, ${error.message}`) : error;
  });
}

/** An application may use another client library than the file was written for. */
function translate(
  { endpoint, clientId, clientSecret, parameters, tls }: ClientCredentials,
  extensions: Record<string, string>,
  settings: PropertiesFile,
): NonNullable<TokenSource['settings']> {
  const scope = parameters.get('scope');
  const pairs = Object.entries(extensions);
  const module = 'org.apache.kafka.common.security.oauthbearer.OAuthBearerLogin';
  const url = { 'sasl.oauthbearer.token.endpoint.url': endpoint.href };
  const isForLibrdkafka = settings.get('sasl.oauthbearer.client.id') !== undefined;
  const hasOwnCa = Object.values(librdkafkaTlsNames).some(
    (name) => (settings.get(name) || 'probe') !== 'probe',
  );
  // A value in a JAAS line cannot have line breaks.
  const trustStore = tls !== undefined &&
    hasOwnCa && { 'ssl.truststore.type': 'PEM', 'ssl.truststore.certificates': tls.ca.replaceAll('\n', ' ') };
  return {
    java: isForLibrdkafka
      ? {
          ...url,
          'sasl.login.callback.handler.class': `${module}CallbackHandler`,
          'sasl.jaas.config': formatJaas(`${module}Module`, {
            clientId,
            clientSecret,
            ...(scope && { scope }),
            ...trustStore,
            ...Object.fromEntries(pairs.map(([name, value]) => [`extension_${name}`, value])),
          }),
        }
      : {},
    librdkafka: {
      ...url,
      'sasl.oauthbearer.method': 'oidc',
      'sasl.oauthbearer.client.id': clientId,
      'sasl.oauthbearer.client.secret': clientSecret,
      ...(scope && { 'sasl.oauthbearer.scope': scope }),
      ...(pairs.length > 0 && {
        'sasl.oauthbearer.extensions': pairs.map((pair) => pair.join('=').replaceAll(',', '\\,')).join(),
      }),
    },
  };
}

/** Tokens from a file that another program keeps up to date, as Kubernetes does for a service account. */
function fileSource(path: string): TokenSource {
  const name = `the token file ${path}`;
  const read = () => {
    try {
      return readTextFile(path);
    } catch {
      throw new TokenError(`${name} cannot be read`);
    }
  };
  return { name, fetchToken: async () => parseToken(read(), name) };
}
