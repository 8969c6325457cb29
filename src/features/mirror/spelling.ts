import { distance as editDistance } from 'fastest-levenshtein';
import { type fileFormats, knownSettings, type SettingName } from './model.ts';

interface Place {
  source: string;
  target: string;
  file?: (typeof fileFormats)[number] | undefined;
}

/** A setting as it takes effect in the user's file, or on the command line if there is no file. */
export function spellSetting({ file, source, target }: Place, name: SettingName, value: string): string {
  const { of } = knownSettings[name];
  if (file === undefined) return `--set mirror:${name}=${value}`;
  if (file === 'strimzi') {
    const section = { worker: `cluster ${target}`, sourceConsumer: 'sourceConnector' }[of as string] ?? of;
    return `${name}: ${value} (config of ${section})`;
  }
  // A line for the flow overrides one without a prefix.
  const prefix = { worker: target, sourceConsumer: source }[of as string] ?? `${source}->${target}`;
  return `${prefix}.${name}=${value}`;
}

/** MirrorMaker has no other settings that are so similar to the known ones. */
const maxTypos = 2;

/**
 * MirrorMaker silently ignores keys that it does not know.
 * @returns undefined unless the key, after its prefix, is nearly that of a known setting
 */
export function explainMisspelling(key: string): string | undefined {
  const meant = Object.keys(knownSettings).find((name) => {
    const written = key.split('.').slice(-name.split('.').length).join('.');
    return written !== name && editDistance(written, name) <= maxTypos;
  });
  return meant && `MirrorMaker has no setting ${key}, and would ignore it; did you mean ${meant}?`;
}
