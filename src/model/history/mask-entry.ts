import { maskData } from '../../base/secrets/mask-data.ts';
import type { Entry } from './entry.ts';

/** A run has thousands of operations a second, and only their errors can have text from other programs. */
export function maskEntry(entry: Entry): Entry {
  if (entry.type === 'event') return maskData(entry);
  return entry.error && /\W/.test(entry.error.name) ? { ...entry, error: maskData(entry.error) } : entry;
}
