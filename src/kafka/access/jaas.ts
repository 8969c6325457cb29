/** The value of `sasl.jaas.config`: a login module with its options. */

import type { Login } from '../../model/cluster/access.ts';

export type JaasOptions = Readonly<Record<string, string>>;

const escapes: Record<string, string> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** Up to the first semicolon outside of quotes: comments may follow, with an earlier password. */
const firstEntry = /^(?:[^;"']|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')*/s;

/**
 * Reads `module required name="value" …;` with the quotes and escapes of Java's StreamTokenizer.
 * A no-break space is a letter there: it is the second byte of "à" in UTF-8.
 */
export function readJaasOptions(jaas: string): JaasOptions {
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

export function formatJaas(module: string, options: JaasOptions): string {
  const quote = (text: string) => `"${text.replaceAll(/["\\]/g, '\\$&')}"`;
  const pairs = Object.entries(options).map(([name, value]) => `${name}=${quote(value)}`);
  return `${module} required ${pairs.join(' ')};`;
}

/** @param others further options of the login module */
export function formatLogin({ mechanism, username, password }: Login, others: JaasOptions = {}): string {
  const module = mechanism === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule';
  return formatJaas(`org.apache.kafka.common.security.${module}`, { username, password, ...others });
}
