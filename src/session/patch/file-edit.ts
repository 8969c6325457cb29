import type { Obstacle, PatchedFile, UnpatchedPart } from '../../judge/formats/patch.ts';

export type Values = Readonly<Record<string, string>>;

export interface FileEdit extends Omit<PatchedFile, 'covers'> {
  parts: readonly EditPart[];
  /** The values that kafka-chaos uses if the file has this text. */
  read(text: string): Values;
  /** The same for each profile of the application. */
  readProfiles?(text: string): [profile: string, values: Values][];
}

/** Changes that are safe only together. The patch has all of them, or none. */
export interface EditPart extends Pick<UnpatchedPart, 'subject' | 'covers'> {
  /** The new values, with the names that `read` returns. */
  wanted: Values;
  caution?: string | undefined;
  /** @throws PatchRefusal */
  edit(text: string): string;
}

/** A part has to be changed by hand. */
export class PatchRefusal extends Error {
  readonly obstacle: Obstacle;

  constructor(kind: Obstacle['kind'], name?: string) {
    super(kind);
    this.obstacle = { kind, ...(name !== undefined && { name }) };
  }
}

/** A value as it is written in a file, with its quotes and placeholders. */
export interface WrittenValue {
  name: string;
  /** The index of its document. Spring has a document for each profile. */
  document: number;
  from: number;
  to: number;
}

export const findLineEnd = (text: string): string => (text.includes('\r\n') ? '\r\n' : '\n');

/** The readers expect the line ends that `readTextFile` returns. */
export const toUnixLines = (text: string): string => text.replaceAll('\r\n', '\n');

/** Keeps quotes and a comment. Of a placeholder such as `${TIMEOUT:45000}`, only the default changes. */
export const replaceValue = (written: string, value: string): string =>
  written.replace(/^(["']?(?:\$\{[^:}]+:)*)[\w.+-]+/, (_, start: string) => start + value);
