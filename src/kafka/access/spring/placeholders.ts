/**
 * Resolves `${NAME}` and `${NAME:default}` as Spring does: from the environment, then from the file, then
 * with the default.
 */
import { UsageError } from '../../../base/errors.ts';
import { relaxName, type SpringDocument } from './config-files.ts';

/**
 * Values that another system provides: Kafka's config providers, secret managers, Jasypt, Spring Cloud
 * Config, Maven and templates.
 */
const external = /\$\{(file|directory|sm|vault)[:@]|^ENC\(.*\)$|^\{cipher\}|^@[\w.-]+@$|\{\{ .* \}\}/;

/**
 * @param subject the name of the property, for messages
 * @throws UsageError if a placeholder has no value
 */
export function resolvePlaceholders(
  text: string,
  subject: string,
  properties: SpringDocument,
  resolving: readonly string[] = [],
): string {
  if (external.test(text)) {
    const remedy =
      subject === 'spring.profiles.active'
        ? 'set SPRING_PROFILES_ACTIVE to the profile of production'
        : `replace it with the actual value, or with \${AN_ENVIRONMENT_VARIABLE}`;
    throw new UsageError(
      `${subject} is encrypted or is filled in by another tool, so kafka-chaos cannot read it; ${remedy}`,
    );
  }
  const start = text.indexOf('${');
  const end = start === -1 ? -1 : findOutsideBraces(text, '}', start + 2);
  if (end === -1) return text;
  const resolve = (inner: string, ...names: string[]) =>
    resolvePlaceholders(inner, subject, properties, [...resolving, ...names]);
  if (text[start - 1] === '\\')
    return text.slice(0, start - 1) + text.slice(start, end + 1) + resolve(text.slice(end + 1));
  const content = text.slice(start + 2, end);
  const colon = findOutsideBraces(content, ':');
  const name = resolve(colon === -1 ? content : content.slice(0, colon));
  const fallback = colon === -1 ? undefined : content.slice(colon + 1);
  // `password: ${password}` does not refer to itself, but to the environment.
  const inFile = resolving.includes(name) ? undefined : properties.get(relaxName(name))?.value;
  const written = inFile ?? fallback;
  const value =
    readVariable(name) ??
    (written === undefined ? undefined : resolve(written, ...(inFile === undefined ? [] : [name])));
  if (value !== undefined) return text.slice(0, start) + value + resolve(text.slice(end + 1));
  // A name that another placeholder has filled in could contain a secret.
  const variable = /^[\w.-]+$/.test(content) ? ` ${toVariable(name)}` : '';
  throw new UsageError(
    `${subject} has a placeholder without a value; set the environment variable${variable}, or write the value into the file`,
  );
}

const toVariable = (name: string) => name.toUpperCase().replaceAll(/[.-]/g, '_');

const readVariable = (name: string): string | undefined =>
  process.env[name] ?? process.env[toVariable(name)] ?? process.env[toVariable(name.replaceAll('-', ''))];

/** Both a name and a default can contain other placeholders. */
function findOutsideBraces(text: string, character: string, from = 0): number {
  let depth = 0;
  for (let index = from; index < text.length; index++) {
    if (text[index] === character && depth === 0) return index;
    if (text[index] === '{') depth++;
    if (text[index] === '}') depth--;
  }
  return -1;
}
