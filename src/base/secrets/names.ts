/** What the name of an option, a variable or a setting tells about its value. */

/** Stands in place of a secret. */
export const placeholder = '***';

/** Only the end of a name counts: `--password-file` and `delegation.token.max.lifetime.ms` are no secrets. */
export const secretEnding = `(?:${[
  'pass(?:words?|wd|phrase)|(?<!by|com)pass|[_.-](?:pwd?|pat|pin)',
  'secret(?:[_.-]id)?|token|jwt|credentials?|creds|bearer|cookie',
  '(?:api|access|account|secret|private|license|master|encryption|signing|keystore)[.-]?key|key[_.]pem',
  '(?<!cache|project|partition|record|message|routing|public)_key',
  '(?<!client[_.])auth|authorization|jaas[_.]config|user[_.]info',
].join('|')})`;

const secretName = new RegExp(`${secretEnding}$`, 'i');

export const isSecretName = (name: string): boolean => secretName.test(name);
