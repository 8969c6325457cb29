/** What the text of an option can mean. Each function throws a UsageError that names the option. */

import { UsageError } from '../../base/errors.ts';
import { parseDuration } from '../../base/text/duration.ts';
import { completeVersion, explainStandIn, type Mode, modeNames, modes } from '../../model/cluster/mode.ts';
import type { Option } from './option.ts';

/** Unlike `Number`, does not read an empty text, such as an unset variable, as 0. */
export const parseNumber = (text: string): number => (text.trim() === '' ? Number.NaN : Number(text));

export const wholeNumber =
  (atMost: number) =>
  (text: string, name: string): number => {
    const count = Number(text);
    if (Number.isInteger(count) && count >= 1 && count <= atMost) return count;
    throw new UsageError(`${name} ${text} is not a whole number from 1 to ${atMost}`);
  };

/** More nodes than that have no port numbers, and no machine. */
export const count = wholeNumber(99);
/** More take minutes to create on one machine. */
export const partitions = wholeNumber(2_000);
/** Records per second. */
export const rate = wholeNumber(5_000);
export const interval = wholeNumber(10_000);

export function decimal(text: string, name: string): number {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  throw new UsageError(`${name} ${text} is not a number such as 10 or 0.5`);
}

export function seed(text: string, name: string): number {
  const number = parseNumber(text);
  if (Number.isSafeInteger(number) && number >= 0) return number;
  throw new UsageError(`${name} ${text} is not a whole number`);
}

/** Without one, the runs get one of their own, which their results name. */
export const chooseSeed = (wanted = Math.floor(Math.random() * 2 ** 31)): number => wanted;

export function duration(text: string, name: string): number {
  const ms = parseDuration(text);
  if (ms !== undefined) return ms;
  throw new UsageError(`${name} ${text} is not a duration such as 10s, 500ms or 2m`);
}

/** The history of a day has millions of lines. */
export function atMostOneDay(text: string, name: string): number {
  const ms = duration(text, name);
  if (ms > 0 && ms <= 24 * 3_600_000) return ms;
  throw new UsageError(`${name} ${text} is not a duration from 1ms to 24h`);
}

export const oneOf =
  <const Choice extends string>(choices: readonly Choice[]) =>
  (text: string, name: string): Choice => {
    const choice = choices.find((each) => each === text);
    if (choice !== undefined) return choice;
    if (text === '') throw new UsageError(`${name} has an empty value; do not put a space after a comma`);
    throw new UsageError(`${name} ${text} is unknown; choose one of ${choices.join(', ')}`);
  };

/** Accepts the names that reports show, such as KRaft, too. */
export const listOfModes = (text: string, name: string): Mode[] =>
  text.split(',').map((each) => {
    const isName = (mode: Mode) => modeNames[mode].toLowerCase() === each.toLowerCase();
    return modes.find(isName) ?? oneOf(modes)(each.toLowerCase(), name);
  });

/** "3.9" and Confluent's "7.9.1" are the last patch of 3.9. Several are separated by commas. */
export const versions = (text: string) => text.split(',').map(completeVersion).join();

export const isVersion = (text: string) => /^\d+\.\d+(\.\d+)?$/.test(text);

/** Says which Apache versions stand in for the versions of Confluent Platform in the text of an option. */
export const listStandIns = ({ takes = '' }: Pick<Option, 'takes'>, text = ''): string[] =>
  takes.startsWith('<version') ? text.split(',').flatMap((each) => explainStandIn(each) ?? []) : [];
