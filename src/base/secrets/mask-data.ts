/** Removes secrets from experiments, histories and results. Field names, ids and numbers never change. */
import { isHarmlessSetting } from './harmless-settings.ts';
import { rememberSecret, rememberSecretsIn } from './known-secrets.ts';
import { createNumberingMask, maskSetting, type SettingMask } from './mask-settings.ts';
import { maskText } from './mask-text.ts';

interface Visitor {
  text(text: string, field: string): string;
  setting: SettingMask;
  /** For the settings that name a run. */
  namingSetting: SettingMask;
}

/** The argument stays as it is. */
export function maskData<T>(data: T): T {
  return visit(data, '', {
    text: maskField,
    setting: maskSetting,
    namingSetting: createNumberingMask(),
  }) as T;
}

function maskField(text: string, field: string): string {
  // The logs and marks of older results can repeat a secret of their command.
  if (field === 'command' || field === 'health') rememberSecretsIn(text);
  return maskText(text);
}

/** Remembers what `maskData` would hide in the user's input, so that it is also found in other places. */
export function rememberSecrets(data: unknown): void {
  const text = (value: string): string => {
    rememberSecretsIn(value);
    return value;
  };
  const setting: SettingMask = (name, value) => {
    if (!isHarmlessSetting(name, value)) rememberSecret(value);
    return text(value);
  };
  visit(data, '', { text, setting, namingSetting: setting });
}

/** Fields with settings by name, perhaps grouped by node or by role. */
const settingMaps = new Set(['effectiveConfig', 'clientSettings', 'settings', 'config']);
/** Fields with lists of `key=value` or `role:key=value`. */
const settingLists = new Set(['set', 'setAfter', 'defaults', 'lines']);
/** In other fields, a plain name is an id, such as that of a node. It stays, even if a password equals it. */
const freeTexts = new Set(['text', 'command', 'detail', 'line', 'found', 'problems', 'reason', 'recordKey']);
/** A plain name, such as `broker-1`, has no other characters, and no digit within a word. */
const notPlainName = /[^\w./-]|\d[A-Za-z]/;
/** Ids that need not be plain names. */
const ids = new Set(['folder', 'group', 'topic', 'source', 'allowed', 'bySize']);

/**
 * A history stores maps as pairs of a name and its numbers, and their changes as `{ set, removed }`. The
 * verdict joins them by these names, so they stay, as the names of fields do.
 */
const isStoredMap = (data: object): boolean =>
  Array.isArray(data)
    ? data.length === 2 && typeof data[0] === 'string' && [data[1]].flat().every(isNumberOrNull)
    : 'set' in data && 'removed' in data;
const isNumberOrNull = (value: unknown): boolean => typeof value === 'number' || value === null;

function visit(data: unknown, field: string, visitor: Visitor): unknown {
  if (typeof data === 'string') return visitString(data, field, visitor);
  if (typeof data !== 'object' || data === null || isStoredMap(data)) return data;
  if (Array.isArray(data)) return data.map((item) => visit(item, field, visitor));
  // Instances of classes, such as an AbortSignal among the options of a call, are no data.
  if (![Object.prototype, null].includes(Object.getPrototypeOf(data))) return data;
  if (settingMaps.has(field) && hasOnlyStrings(data)) return visitSettings(data, field, visitor);
  if (field === 'axes' && 'values' in data) {
    const { setting, values } = data as { setting: string; values: string[] };
    return { setting, values: values.map((value) => visitor.namingSetting(setting, value)) };
  }
  // The parameters of the fault "reconfigure" are read like its evidence: "brokers log.retention.ms".
  const prefix = field === 'topic' || field === 'brokers' ? `${field} ` : '';
  return mapValues(data, (value, name) => visit(value, name.includes('.') ? prefix + name : name, visitor));
}

function visitString(text: string, field: string, visitor: Visitor): string {
  if (settingLists.has(field) && text.includes('=')) {
    const name = text.slice(0, text.indexOf('='));
    return `${name}=${visitor.namingSetting(name, text.slice(name.length + 1))}`;
  }
  // In a text, a header is recognized only behind a quote.
  if (field.startsWith('recordHeader')) return visitor.text(`'${text}`, field).slice(1);
  const reconfigured = /^(?:topic|brokers) (\w+\.\S+)/.exec(field)?.[1];
  if (reconfigured !== undefined) return visitor.setting(reconfigured, text);
  const isText = freeTexts.has(field) || (notPlainName.test(text) && !ids.has(field));
  return isText ? visitor.text(text, field) : text;
}

/** The results of a user's client can be under a name such as `config`, too. */
function hasOnlyStrings(data: unknown): boolean {
  if (typeof data === 'string' || data === null || data === undefined) return true;
  return typeof data === 'object' && !Array.isArray(data) && Object.values(data).every(hasOnlyStrings);
}

function visitSettings(settings: object, role: string, visitor: Visitor): object {
  return mapValues(settings, (value, name) => {
    if (typeof value === 'string') return visitor.setting(`${role}:${name}`, value);
    return typeof value === 'object' && value !== null ? visitSettings(value, name, visitor) : value;
  });
}

function mapValues(object: object, map: (value: unknown, name: string) => unknown): object {
  const copy: Record<string, unknown> = { ...object };
  for (const name of Object.keys(copy)) {
    // Most values of a result are numbers.
    if (typeof copy[name] !== 'number') copy[name] = map(copy[name], name);
  }
  return copy;
}
