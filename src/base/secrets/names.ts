/** What the name of an option, a variable or a setting tells about its value. */

/** Stands in place of a secret. */
export const placeholder = '***';

/** Each secret name has one of these words. The pattern needs the flag `i`. */
export const tellingWord = `(?:${[
  'pass(?:words?|wd|phrase)|(?<!by|com)pass|[_.-](?:pwd?|pat|pin)',
  'secrets?(?:[_.-]id)?|tokens?|jwt|credentials?|creds|bearer|cookie',
  '(?:api|access|account|secret|private|license|master|encryption|signing|keystore)[.-]?key|key[_.]pem',
  '(?<!cache|project|partition|record|message|routing|public)_key',
  '(?<!client[_.])auth|authorization|jaas[_.]config|user[_.]info',
  // On their own, these are ordinary names: PWD is the working directory.
  String.raw`\b(?:pwd?|pat|pin|key)(?=_)`,
].join('|')})`;

/** As the last word of a name, these say that the value is a fact about a secret, and not the secret. */
const describingWord = `(?:${[
  'ms|millis|sec(?:ond)?s?|minutes|hours|days|ttl|timeout|interval|lifetime|expiry|expiration|age',
  'bytes|size|length|count|iterations|retries|rate|total|min|max',
  'enabled?|required|type|mode|method|mechanisms?|schemes?|protocols?|algorithm|format|policy|strategy',
  'source|version|class|provider|handler|(?:de)?serializer|serde|converter|separator',
  'file|path|dir|location|key.store|sock|stdin|command|login.config',
  'ur[il]|endpoint|host|port|domain|listeners?',
  'id|(?:user)?name|ref|prefix|header|topics?|group|issuer|audience|scopes?|realm',
  // Kafka's errors, such as TOPIC_AUTHORIZATION_FAILED.
  'exception|errors?|failed|disabled|expired|found|allowed|mismatch',
].join('|')})`;

const camelCaseGap = '(?-i:(?<=[a-z])(?=[A-Z]))';

/** These name a mechanism, a topic, or settings of ZooKeeper: TOPIC_PASSWORD_RESET, `authProvider.1`. */
const furtherWords = [
  String.raw`(?<!oauth(?:bearer)?|topics?_[a-z]{1,20}|quorum.auth)(?!provider)(?:(?=[\d_.-])|${camelCaseGap})`,
  String.raw`[\w.-]{1,80}(?![\w.-])`,
  `(?<!(?:[_.-]|${camelCaseGap})${describingWord})`,
].join('');

/**
 * A secret name from its telling word to its end: that of `DB_PASSWORD` and `DB_PASSWORD_PROD`, but not that
 * of `--password-file` or `delegation.token.max.lifetime.ms`. The pattern needs the flag `i`.
 */
export const secretEnding = `${tellingWord}(?:${furtherWords})?`;

const secretName = new RegExp(`${secretEnding}$`, 'i');

export const isSecretName = (name: string): boolean => secretName.test(name);
