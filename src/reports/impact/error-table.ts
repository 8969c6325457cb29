/** The producers' errors by name, with a column for each mode or setting. */

import { sum } from 'd3-array';
import { renderTable } from '../../base/document/terminal.ts';
import { formatCount, formatDuration, indent, wrapText } from '../../base/text/words.ts';
import {
  addUpErrors,
  countErrorsPerRun,
  type ErrorCounts,
  findErrorDurations,
  formatErrors,
} from './figures.ts';
import { selectProbed, type Variant } from './variants.ts';

/** With more experiments or variants, the errors are added up. */
const maxErrorTable = { experiments: 8, variants: 6 };
const namesPerExperiment = 3;

/** @param isSweep the warm-up chooses the write rate of each run, so only durations compare settings */
export function formatErrorTable(variants: readonly Variant[], isSweep: boolean): string {
  const experiments = Map.groupBy(variants, ({ experiment }) => experiment);
  const names = [...new Set(variants.map(({ name }) => name))];
  if (variants.flatMap(selectProbed).length === 0) return '';
  const all = addUpErrors(variants.flatMap(selectProbed));
  if (
    all.length === 0 ||
    experiments.size > maxErrorTable.experiments ||
    names.length > maxErrorTable.variants
  )
    return indent(wrapText(`Producer errors in all runs: ${formatErrors(all, 8)}`, 76).join('\n  '));
  const hasDurations = isSweep && findErrorDurations(variants.flatMap(selectProbed)) !== undefined;
  const [measure, format] = hasDurations
    ? [findErrorDurations, formatLasted]
    : [countErrorsPerRun, formatCount];
  const rows = [...experiments].flatMap(([experiment, own]) => {
    const columns = names.map((name) => own.find((each) => each.name === name));
    const counted = columns.map((variant) => variant && measure(selectProbed(variant)));
    return tabulateErrors(measure(own.flatMap(selectProbed))!, counted, format).map((cells, i) => [
      i === 0 ? experiment : '',
      ...cells,
    ]);
  });
  const heads = [hasDurations ? 'Errors lasted' : 'Producer errors', '', ...names];
  const indented = rows.map(([experiment, ...cells]) => [`  ${experiment}`, ...cells]);
  return renderTable({ heads, rows: indented, fit: 'labels' });
}

const formatLasted = (ms: number): string => (ms === 0 ? 'none' : formatDuration(ms));

/**
 * A row for each frequent error, and one for all others.
 * @param columns undefined for a variant that did not run
 */
export function tabulateErrors(
  all: ErrorCounts,
  columns: readonly (ErrorCounts | undefined)[],
  format = formatCount,
): string[][] {
  const names = all.map(([name]) => name);
  const shown = names.length > namesPerExperiment + 1 ? names.slice(0, namesPerExperiment) : names;
  const count = (isCounted: (name: string) => boolean): string[] =>
    columns.map((errors) =>
      errors ? format(sum(errors, ([name, times]) => (isCounted(name) ? times : 0))) : '–',
    );
  return [
    ...shown.map((name) => [name, ...count((each) => each === name)]),
    ...(shown.length < names.length ? [['others', ...count((each) => !shown.includes(each))]] : []),
  ];
}
