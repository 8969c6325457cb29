/** Resolves `${NAME}` and `${NAME:default}` as Spring does: from the environment, then from the file, then with the default. */
import { UsageError } from '../../base/errors.ts';
import { relaxName, type SpringDocument } from './config-files.ts';

/** Values that another system provides: Kafka's config providers, secret managers, Jasypt, Spring Cloud Config, Maven and templates. */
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
    throw new UsageError(
      `${subject} is encrypted or is filled in by another tool, so kafka-chaos cannot read it; replace it with the actual value, or with \${AN_ENVIRONMENT_VARIABLE}`,
    );
  }
  const start = text.indexOf('${');
  const end = start === -1 ? -1 : findClosingBrace(text, start + 1);
  if (end === -1) return text;
  const resolve = (inner: string, ...names: string[]) =>
    resolvePlaceholders(inner, subject, properties, [...resolving, ...names]);
  const [, name = '', fallback] = /^([^:]*)(?::(.*))?$/s.exec(text.slice(start + 2, end))!;
  // `password: ${password}` does not refer to itself, but to the environment.
  const inFile = resolving.includes(name) ? undefined : properties.get(relaxName(name))?.value;
  const written = inFile ?? fallback;
  const value =
    readVariable(name) ??
    (written === undefined ? undefined : resolve(written, ...(inFile === undefined ? [] : [name])));
  if (value !== undefined) return text.slice(0, start) + value + resolve(text.slice(end + 1));
  const variable = /^[\w.-]+$/.test(name) ? ` ${toVariable(name)}` : '';
  throw new UsageError(
    `${subject} has a placeholder without a value; set the environment variable${variable}, or write the value into the file`,
  );
}

const toVariable = (name: string) => name.toUpperCase().replaceAll(/[.-]/g, '_');

const readVariable = (name: string): string | undefined =>
  process.env[name] ?? process.env[toVariable(name)] ?? process.env[toVariable(name.replaceAll('-', ''))];

/** A default can contain another placeholder. */
function findClosingBrace(text: string, opening: number): number {
  let depth = 0;
  for (let index = opening; index < text.length; index++) {
    if (text[index] === '{') depth++;
    if (text[index] === '}' && --depth === 0) return index;
  }
  return -1;
}
