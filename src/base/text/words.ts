import { once } from '../memoize.ts';
import { keepUnitsTogether } from './markup.ts';

/** "9.2 s", "48 ms": three digits at most, because no run can repeat more. */
export function formatDuration(ms: number): string {
  if (ms >= 99_950) return `${Math.round(ms / 1000)} s`;
  if (ms >= 999.5) return `${(ms / 1000).toFixed(1)} s`;
  return `${Math.round(ms)} ms`;
}

/** "1 h 20 min", "12 min", "48.0 s". */
export function formatLongDuration(ms: number): string {
  if (ms < 99_950) return formatDuration(ms);
  const minutes = Math.round(ms / 60_000);
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** "about 12 min". No estimate is good to the second. */
export function formatEstimate(ms: number): string {
  if (ms <= 50_000) return `about ${10 * Math.max(1, Math.ceil(ms / 10_000))} s`;
  return `about ${ms < 100_000 ? '1 min' : formatLongDuration(ms)}`;
}

/** Twenty times as fast as `toLocaleString`, but slow to create. */
const getCountFormat = once(() => new Intl.NumberFormat('en'));

/** "4,812". */
export const formatCount = (value: number): string => getCountFormat().format(value);

/** "1 run", "4,812 runs". */
export function pluralize(number: number, noun: string): string {
  return `${formatCount(number)} ${noun}${number === 1 ? '' : 's'}`;
}

export const joinWithAnd = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

export const joinWithOr = (items: readonly string[]): string =>
  new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(items);

export function formatKnown<T>(value: T | null, format: (value: T) => string, unknown = 'unknown'): string {
  return value === null ? unknown : format(value);
}

/** "a, b, c and 12 more": the first of many names in a text. */
export function shortenList(text: string, most = 5): string {
  const names = text.split(', ');
  if (names.length <= most) return text;
  return `${names.slice(0, most).join(', ')} and ${names.length - most} more`;
}

/** "4.2 to 5.8 s", "900 ms to 1.2 s": one unit is enough if both ends have the same. */
export function formatRange<T>(from: T, to: T, format: (value: T) => string): string {
  const [first, last] = [format(from), format(to)];
  if (first === last) return last;
  const unit = / \S+$/.exec(last)?.[0];
  return `${unit !== undefined && first.endsWith(unit) ? first.slice(0, -unit.length) : first} to ${last}`;
}

/** "9.2 s (8.8 to 9.6 s)"; without the range if its ends read the same. */
export function formatInterval<T>(value: T, from: T, to: T, format: (value: T) => string): string {
  return format(from) === format(to) ? format(value) : `${format(value)} (${formatRange(from, to, format)})`;
}

/** "CLIENT_TIMEOUT 3, UNANSWERED 1", or "none". */
export function formatCounts(counts: Readonly<Record<string, number>>): string {
  const words = Object.entries(counts).map(([name, times]) => `${name} ${formatCount(times)}`);
  return words.length === 0 ? 'none' : words.join(', ');
}

/** Puts two spaces before each line. */
export const indent = (text: string) => text.replaceAll(/^(?=.)/gm, '  ');

/**
 * Lines of at most `width` characters, unless a single word is longer. Line breaks stay, and numbers stay
 * with their units.
 */
export function wrapText(text: string, width: number): string[] {
  return text.split('\n').flatMap((paragraph) => {
    if (paragraph.length <= width) return paragraph;
    const lines: string[] = [];
    // A reason in parentheses at the end gets a line of its own if it fits.
    const kept = keepUnitsTogether(paragraph).replace(/\([^()]*\)$/, (reason) =>
      reason.length <= width ? reason.replaceAll(' ', '\u00a0') : reason,
    );
    for (const word of kept.split(' ')) {
      const last = lines.at(-1);
      if (last !== undefined && last.length + 1 + word.length <= width)
        lines[lines.length - 1] = `${last} ${word}`;
      else lines.push(word);
    }
    return lines.map((line) => line.replaceAll('\u00a0', ' '));
  });
}

/** Wraps a text for a terminal with 80 columns. */
export const wrapParagraph = (text: string): string => wrapText(text, 80).join('\n');

export const wrapListItem = (text: string): string => `- ${wrapText(text, 78).join('\n  ')}`;

/** Cuts a text that is longer, and ends it with "…". */
export function shortenText(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}

/** "2026-11-24 18:54", in UTC. */
export const formatTimestamp = (iso: string) => iso.slice(0, 16).replace('T', ' ');

/** "2026-11-24 18:54 UTC". */
export const formatUtc = (iso: string): string => `${formatTimestamp(iso)} UTC`;
