/** The settings of a properties file, and the files that they name. */
import { existsSync } from 'node:fs';
import { dirname, join, win32 } from 'node:path';
import { parse } from 'dot-properties';
import { UsageError } from '../base/errors.ts';
import { readEncodedText } from '../text/read-text-file.ts';

export interface PropertiesFile {
  names: readonly string[];
  /** @throws UsageError if the value is a reference, which only Java's clients or a shell can resolve */
  get(name: string): string | undefined;
  /** The same as Java reads it: ISO 8859-1, also if the file is UTF-8. */
  getAsJava(name: string): string | undefined;
  /**
   * The path of the file that a setting names.
   * @param location its value, if it is an option inside of another setting
   * @throws UsageError if there is no such file
   */
  findFile(name: string, location?: string): string;
}

/** `${file:/etc/kafka/secret:password}`, or a variable that nothing has replaced. */
const reference = /\$\{([\w-]+:[^}]*|[A-Z_][A-Z\d_]*)\}/;

/** Spring Boot and Kafka Connect put a prefix before the names of Kafka, and Spring also writes `batch-size` for `batch.size`. */
function withoutPrefix(name: string): string {
  const [, ofSpring, inSpring] =
    /^spring\.kafka\.((?:producer|consumer)\.)?(?:properties\.)?(.+)$/.exec(name) ?? [];
  if (inSpring !== undefined) return `${ofSpring ?? ''}${inSpring.replaceAll('-', '.')}`;
  return name.replace(/^(producer|consumer)\.override\./, '$1.');
}

const parseSettings = (text: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(parse(text) as Record<string, string>).map(([name, value]) => [
      withoutPrefix(name),
      value,
    ]),
  );

/**
 * Reads the names as Kafka has them. Those that only producers or only consumers get begin with `producer.` or `consumer.`.
 * @throws UsageError if the file cannot be read, or has no settings
 */
export function readPropertiesFile(path: string): PropertiesFile {
  const { text, isUnmarkedUtf8 } = readEncodedText(path, { allowLatin1: true });
  const values = parseSettings(text);
  const valuesOfJava = isUnmarkedUtf8 ? parseSettings(Buffer.from(text).toString('latin1')) : values;
  if (!Object.keys(values).some((key) => /^[a-z]+(\.[a-z\d]+)+$/.test(key))) {
    throw new UsageError(
      `${path}: the file contains no Kafka client settings, such as security.protocol=SSL`,
    );
  }
  const find = (name: string, among: Record<string, string>) => {
    // A client that only writes or only reads has its login under its own prefix.
    const found = among[name] ?? among[`consumer.${name}`] ?? among[`producer.${name}`];
    // Kafka trims values, too.
    const value = found?.trim();
    if (value !== undefined && reference.test(value)) {
      throw new UsageError(
        `${name} uses a placeholder such as \${file:…}, which kafka-chaos cannot resolve; replace it with the actual value`,
      );
    }
    return value;
  };
  const get = (name: string) => find(name, values);
  return {
    names: Object.keys(values),
    get,
    getAsJava: (name) => find(name, valuesOfJava),
    findFile(name, location = get(name) ?? '') {
      const folder = dirname(path);
      // Paths are often those of a container, and the files are next to this one.
      const places = [location, join(folder, location), join(folder, win32.basename(location))];
      const file = places.find((place) => existsSync(place));
      if (file !== undefined) return file;
      // In a garbled file, the next settings are part of the path, and one could be a password.
      const isOnePath = /^[^\s=;,]+$/.test(location);
      throw new UsageError(`${name}: there is no such file${isOnePath ? `: ${location}` : ''}`);
    },
  };
}
