/** The settings that were in effect before the first step of a rehearsal, and after its last step. */
import { z } from 'zod';
import { sessionKeys, type Values } from '../../cluster/session.ts';
import { type Fold, listEvents, mapResult } from './fold.ts';

const values = z.record(z.string(), z.string().nullable());

export const settingsInEffect = z
  .object({
    before: values.describe('Before the first step'),
    after: values.describe('After the last step'),
  })
  .describe(
    'In a rehearsal of "upgrade": the settings whose value changed, and those of the session of a broker, as reported by the nodes on which they take effect. Missing if the nodes were not asked both times',
  );
export type SettingsInEffect = z.output<typeof settingsInEffect>;

/** A setting that a version introduces or removes has no other value to compare with. */
function hasChanged(key: string, before: Values, after: Values): boolean {
  return key in before && key in after && (before[key] ?? '') !== (after[key] ?? '');
}

const unlimited = '9223372036854775807';

/** One setting used to limit timestamps in both directions. Kafka 3 falls back on it (KIP-937). */
function addTimestampLimit(settings: Values): Values {
  const limit = settings['log.message.timestamp.difference.max.ms'];
  if (limit === undefined) return settings;
  const inherited = ['before', 'after']
    .map((direction) => `log.message.timestamp.${direction}.max.ms`)
    .filter((key) => (settings[key] ?? unlimited) === unlimited);
  return { ...settings, ...Object.fromEntries(inherited.map((key) => [key, limit])) };
}

export function compareSettingsInEffect(): Fold<SettingsInEffect | undefined> {
  return mapResult(listEvents('settings'), (events) => {
    const [before, after] = ['before', 'after'].map((when) => {
      const event = events.find((each) => each.when === when);
      return event && addTimestampLimit(event.settings);
    });
    if (before === undefined || after === undefined) return undefined;
    const ofSession: readonly string[] = Object.values(sessionKeys);
    const isKept = ([key]: [string, unknown]): boolean =>
      ofSession.includes(key) || hasChanged(key, before, after);
    return {
      before: Object.fromEntries(Object.entries(before).filter(isKept)),
      after: Object.fromEntries(Object.entries(after).filter(isKept)),
    };
  });
}
