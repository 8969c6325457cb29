/** The secrets that this process was given. They are found anywhere, such as in the output of a program. */
import { existsSync } from 'node:fs';
import { replaceSecretForms } from './forms.ts';
import { isSecretName, placeholder } from './names.ts';

/** The longest first, because one secret can contain another. */
const known: string[] = [];

const wordOrNumber = /^(?:[A-Z]?[a-z._ -]+(?:-\d+)?|[A-Z_]+|[\d.]+)$/;

/** Replacing every `kafka` or `1` would ruin a text, and the gaps would give the password away. */
const isDistinctive = (value: string): boolean =>
  value.length >= 12 || (value.length >= 6 && !wordOrNumber.test(value));

/**
 * Variables such as SSH_KEY and KAFKA_AUTH often name a file or a kind of login. Base64 can look like a path,
 * too.
 */
const isFileOrMechanism = (value: string): boolean =>
  /^(?:SCRAM-SHA-\d+|SASL_PLAINTEXT)$/i.test(value) || (value.includes('/') && existsSync(value));

export function rememberSecret(secret: string): void {
  if (isFileOrMechanism(secret)) return;
  // Logs are masked line by line.
  for (const line of secret.split('\n').map((each) => each.trim())) {
    if (known.includes(line) || !isDistinctive(line) || line.includes(placeholder)) continue;
    known.push(
      ...new Set([line, encodeURIComponent(line.toWellFormed()), JSON.stringify(line).slice(1, -1)]),
    );
    known.sort((a, b) => b.length - a.length);
  }
}

/** Remembers the secrets that a command, a URL or a JAAS line has in one of the usual forms. */
export function rememberSecretsIn(text: string): void {
  replaceSecretForms(text, (secret) => {
    rememberSecret(secret);
    // In the lists of Helm and kafka-configs.sh, the secret ends earlier: `[password=X,iterations=8192]`.
    rememberSecret(secret.split(/,[\w.-]+=|\]/)[0]!);
    return placeholder;
  });
}

/** @param values environment variables, or the settings of a file */
export function rememberNamedSecrets(values: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== 'string') continue;
    if (isSecretName(name)) rememberSecret(value);
    rememberSecretsIn(value);
  }
}

/** For another process of kafka-chaos, which has to mask them, too. */
export const listSecrets = (): readonly string[] => known;

export function maskKnownSecrets(text: string): string {
  return known.reduce((masked, secret) => masked.replaceAll(secret, placeholder), text);
}
