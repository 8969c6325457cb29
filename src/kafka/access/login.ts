/** The login of a client: from a JAAS line, as Java has it, or from librdkafka's settings. */

import { UsageError } from '../../base/errors.ts';
import { type Login, type Mechanism, mechanisms } from '../../model/cluster/access.ts';
import { readJaasOptions } from './jaas.ts';
import type { PropertiesFile } from './properties-file.ts';
import { type TokenMechanism, tokenMechanisms } from './tokens/index.ts';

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
export function readMechanism({ get }: PropertiesFile): Mechanism | TokenMechanism {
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
