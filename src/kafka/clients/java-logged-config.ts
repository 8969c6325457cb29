/** Compares the settings of a Java client with the configuration that it logs when it starts. */
import { isJavaSetting } from './java-setting-names.ts';
import type { ClientRole, ClientSettings } from './library.ts';

export interface LoggedConfig {
  /** Filled by `read`. */
  values: ReadonlyMap<string, string>;
  read(line: string): void;
}

export function followLoggedConfig(): LoggedConfig {
  const values = new Map<string, string>();
  let isInside = false;
  return {
    values,
    read(line) {
      const [, name, value = ''] = (isInside && /^\s+(\S+) =(.*)/.exec(line)) || [];
      if (name === undefined) isInside = /(Producer|Consumer)Config values:/.test(line);
      else values.set(name, value.trim());
    },
  };
}

/** The client logs parsed values: a list has brackets, and acks=all is -1. */
function normalize(value: string): string {
  const text = value
    .toLowerCase()
    .replaceAll(/\bclass |[[\]\s]/g, '')
    .replace(/^all$/, '-1');
  return /^[+-]?[\d.]+$/.test(text) ? String(Number(text)) : text;
}

/** @returns each difference, as the end of a sentence that begins with the name of the client */
export function listDifferences(
  role: ClientRole,
  wanted: ClientSettings,
  { values }: LoggedConfig,
): string[] {
  const known = Object.entries(wanted).filter(([name]) => isJavaSetting(role, name));
  if (known.length > 0 && values.size === 0)
    return ['did not log its configuration, so its settings were not checked'];
  return known.flatMap(([name, value]) => {
    const logged = values.get(name);
    if (logged === undefined) return `ignores ${name}, because its version has no such setting`;
    const isSame = logged === '[hidden]' || normalize(logged) === normalize(value);
    return isSame ? [] : `uses ${name}=${logged} instead of ${value}, according to its log`;
  });
}
