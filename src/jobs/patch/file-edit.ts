/** How one of the team's files is changed. */
import type { PatchedFile } from '../../judge/results/patch.ts';

export interface FileEdit extends PatchedFile {
  /** The ways to make the change, one for each format. */
  editors: readonly ((text: string) => string)[];
  /** Whether kafka-chaos reads the new values from the edited text, and nothing else has changed. */
  isCorrect(edited: string): boolean;
}

export type Values = Record<string, string>;

/** If producers and consumers share a line, it gets the longer timeout. */
export function collectValues(entries: readonly (readonly [name: string, value: string])[]): Values {
  const values: Values = {};
  for (const [name, value] of entries) if (!(Number(values[name]) > Number(value))) values[name] = value;
  return values;
}
