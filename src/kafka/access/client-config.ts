import { dirname, resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { type Access, type Login, type Mechanism, mechanisms } from '../../model/cluster/access.ts';
import { readJaasOptions } from './jaas.ts';
import { type PropertiesFile, readPropertiesFile } from './properties-file.ts';
import { readTls, type Trust } from './tls.ts';
import { readTokenLogin, type TokenMechanism, tokenMechanisms } from './tokens/index.ts';

/**
 * No message has a value that could be a secret, also not if the file is garbled.
 * @param say gets a warning if Java reads other characters than an editor shows
 * @param servers the addresses of brokers, from which a login with AWS IAM takes the region
 * @param defaultTrust for a file without a trust store
 * @throws UsageError with one sentence that names the setting
 */
export async function readClientConfig(
  path: string,
  say: Say,
  servers: readonly string[] = [],
  defaultTrust?: Trust,
): Promise<Omit<Access, 'bootstrapServers'>> {
  const settings = readPropertiesFile(path, say);
  try {
    const protocol = (settings.get('security.protocol') ?? 'PLAINTEXT').toUpperCase();
    const parts = /^(SASL_)?(?:(SSL)|PLAINTEXT)$/.exec(protocol);
    if (parts === null) {
      throw new UsageError(
        'security.protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, without quotes',
      );
    }
    const [, sasl, ssl] = parts;
    const jaas = 'sasl.jaas.config';
    if (sasl !== undefined && settings.get(jaas) !== settings.getAsJava(jaas)) {
      // The example is always the same: the real characters are perhaps those of the password.
      say(
        `${path}: kafka-chaos reads ${jaas} as ISO-8859-1, like Kafka's Java clients, so a UTF-8 character such as ä becomes Ã¤; if the broker rejects the login, write \\u00e4 instead of ä`,
      );
    }
    const warn: Say = (line) => say(`${path}: ${line}`);
    const encryption = ssl === undefined ? {} : { tls: await readTls(settings, warn, defaultTrust) };
    if (sasl === undefined) return encryption;
    const mechanism = readMechanism(settings);
    if (mechanism !== 'OAUTHBEARER' && mechanism !== 'AWS_MSK_IAM')
      return { ...encryption, login: readLogin(settings, mechanism) };
    const surroundings = { folder: dirname(resolve(path)), servers, say: warn };
    return { ...encryption, tokenLogin: await readTokenLogin(settings, mechanism, surroundings) };
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${path}: ${error.message}`) : error;
  }
}

/** @throws UsageError if the username or password is missing */
export function readLogin({ get, getAsJava }: PropertiesFile, mechanism: Mechanism): Login {
  // librdkafka does not know this setting, and sends the others as they are in the file.
  const jaas = getAsJava('sasl.jaas.config');
  const { username, password } = jaas
    ? readJaasOptions(jaas)
    : { username: get('sasl.username'), password: get('sasl.password') };
  if (username && password) return { mechanism, username, password };
  const missing = username ? 'password' : 'username';
  if (jaas) {
    throw new UsageError(
      `sasl.jaas.config has no ${missing}="…"; if the value spans several lines, end every line except the last with \\`,
    );
  }
  throw new UsageError(`${username || password ? `sasl.${missing}` : 'sasl.jaas.config'} is missing`);
}

/** @throws UsageError if the mechanism is not supported */
function readMechanism({ get }: PropertiesFile): Mechanism | TokenMechanism {
  const name = (get('sasl.mechanism') || get('sasl.mechanisms'))?.toUpperCase();
  const supported = [...mechanisms, ...tokenMechanisms];
  const mechanism = supported.find((each) => each === name);
  if (mechanism !== undefined) return mechanism;
  const list = supported.join(', ');
  // The message does not repeat the value: in a garbled file, it could be anything.
  if (name && name !== 'GSSAPI')
    throw new UsageError(`sasl.mechanism is unknown; kafka-chaos supports only ${list}`);
  throw new UsageError(
    `sasl.mechanism is ${name ? '' : 'not set, so it defaults to '}GSSAPI, but kafka-chaos does not support Kerberos; use a listener with a client certificate, or with one of ${list}`,
  );
}
