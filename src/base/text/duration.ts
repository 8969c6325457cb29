import { sum } from 'd3-array';

const durationUnits = [
  { names: 'd|days?', ms: 86_400_000 },
  { names: 'h|hrs?|hours?', ms: 3_600_000 },
  { names: 'm|mins?|minutes?', ms: 60_000 },
  { names: 's|secs?|seconds?', ms: 1_000 },
  { names: 'ms|msecs?|milliseconds?', ms: 1 },
];
/** Each unit at most once, and the largest first. */
const durationPattern = new RegExp(
  `^(?=.)${durationUnits.map(({ names }) => String.raw`(?:(\d+(?:\.\d+)?)\s*(?:${names})\s*)?`).join('')}$`,
);

/** "10s", "500ms", "1.5 s", "2min", "1m30s", in whole ms. @returns undefined for any other text */
export function parseDuration(text: string): number | undefined {
  const amounts = durationPattern.exec(text.trim().toLowerCase())?.slice(1);
  return amounts && Math.round(sum(durationUnits, ({ ms }, index) => ms * Number(amounts[index] ?? 0)));
}
