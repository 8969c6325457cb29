/** The login of a client: from a JAAS line, as Java has it, or from librdkafka's settings. */

import { UsageError } from '../base/errors.ts';
import { type Login, type Mechanism, mechanisms } from '../cluster/access.ts';
import type { PropertiesFile } from './properties-file.ts';

const escapes: Record<string, string> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** A message names no others: in a garbled file, the value could be anything. */
const otherMechanisms = /^(GSSAPI|OAUTHBEARER|AWS_MSK_IAM)$/i;

/** @throws UsageError if the mechanism is not supported, or the username or password is missing */
export function readLogin({ get, getAsJava }: PropertiesFile): Login {
  const mechanism = readMechanism(get('sasl.mechanism') || get('sasl.mechanisms'));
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

function readMechanism(name: string | undefined): Mechanism {
  const supported = mechanisms.find((mechanism) => mechanism === name?.toUpperCase());
  if (supported !== undefined) return supported;
  const problem = name
    ? `sasl.mechanism is ${otherMechanisms.test(name) ? name : 'unknown'}`
    : 'sasl.mechanism is not set, so it defaults to GSSAPI';
  throw new UsageError(`${problem}; kafka-chaos supports only ${mechanisms.join(', ')}`);
}

/** Up to the first semicolon outside of quotes: comments may follow, with an earlier password. */
const firstEntry = /^(?:[^;"']|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')*/s;

/**
 * Reads `module required name="value" …;` with the quotes and escapes of Java's StreamTokenizer.
 * A no-break space is a letter there: it is the second byte of "à" in UTF-8.
 */
function readJaasOptions(jaas: string): Record<string, string> {
  const options = firstEntry
    .exec(jaas)![0]
    .matchAll(/([\w.-]+)\s*=\s*(?:(["'])((?:\\.|(?!\2)[^\\])*)\2|((?:\u00a0|[^\s;"'])+))/gs);
  return Object.fromEntries(
    options.map(([, name, , quoted, word]) => [name!, quoted === undefined ? word! : resolveEscapes(quoted)]),
  );
}

const resolveEscapes = (text: string) =>
  text.replaceAll(/\\([0-3]?[0-7]{1,2}|.)/gs, (_, code: string) =>
    /^[0-7]/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : (escapes[code] ?? code),
  );
