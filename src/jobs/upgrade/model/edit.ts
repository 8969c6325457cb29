export type Properties = Readonly<Record<string, string>>;

/** New values by key; null removes a setting. */
export type Edit = Readonly<Record<string, string | null>>;

export { applyEdit } from '../../../model/cluster/settings.ts';

/** The edit that turns the first settings into the second. */
export const findDifference = (before: Properties, after: Properties): Edit =>
  Object.fromEntries(
    Object.keys({ ...before, ...after })
      .filter((key) => before[key] !== after[key])
      .map((key) => [key, after[key] ?? null]),
  );
