/** Hides the values of settings, unless they are known to be harmless. */
import { isHarmlessSetting } from './harmless-settings.ts';
import { rememberSecret } from './known-secrets.ts';
import { maskText } from './mask-text.ts';
import { placeholder } from './names.ts';

export type SettingMask = (name: string, value: string) => string;

export const maskSetting: SettingMask = (name, value) => {
  if (!isHarmlessSetting(name, value)) return /^\*{3}\d+$/.test(value) ? value : placeholder;
  // Even an address can contain a password.
  return /^[\d.-]*$|^true$|^false$/.test(value) ? value : maskText(value);
};

/** Each setting as `key=value`. */
export const listMaskedSettings = (settings: Readonly<Record<string, string>>): string[] =>
  Object.entries(settings).map(([name, value]) => `${name}=${maskSetting(name, value)}`);

/**
 * Keeps the hidden values of a setting apart, as `***`, `***2` and so on, because they name the runs of a
 * sweep. A hash would let readers test their guesses.
 */
export function createNumberingMask(): SettingMask {
  const seen = new Map<string, string[]>();
  return (name, value) => {
    const masked = maskSetting(name, value);
    if (masked === value) return value;
    // The logs and the compose.yaml of older results repeat it.
    if (masked === placeholder) rememberSecret(value);
    const key = `${name}=${masked}`;
    const values = [...new Set(seen.get(key)).add(value)];
    seen.set(key, values);
    const number = values.indexOf(value) + 1;
    return number === 1 ? masked : masked.replace(placeholder, `${placeholder}${number}`);
  };
}
