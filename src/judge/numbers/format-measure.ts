/** The values and bounds of measures, with the units that their schemas declare. */

import { formatQuantity } from '../../base/text/quantity.ts';
import { formatStartPart } from '../../model/history/measures/outages.ts';
import { getTraits } from './measures.ts';

export const formatMeasure = (measure: string | undefined, value: number): string =>
  formatQuantity(value, getTraits(measure).unit);

/** The value of an expectation: an outage in its two parts. */
export const formatMeasured = (measure: string | undefined, value: number, startMs = 0): string =>
  `${formatMeasure(measure, value - startMs)}${formatStartPart({ startMs })}`;

/** Turns a bound of run.json, such as "≤ 12145", into "≤ 12.1 s". */
export function formatBound(measure: string | undefined, bound: string): string {
  return bound.replaceAll(/-?\d+(\.\d+)?/g, (number) => formatMeasure(measure, Number(number)));
}
