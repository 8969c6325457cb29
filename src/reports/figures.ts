import { formatBytes, formatRate } from '../base/text/bytes.ts';
import { formatCount } from '../base/text/words.ts';
import { listFeatures } from '../judge/extensions/installed.ts';
import type { Figure } from '../judge/extensions/view.ts';
import type { Run } from '../judge/formats/run-json.ts';
import { computeMedianInterval } from '../judge/numbers/median.ts';
import { computeSpread } from '../judge/numbers/repeats.ts';
import { formatSpread, selectMeasured } from './tables.ts';

type Column = readonly [head: string, format: (runs: readonly Run[]) => string];

const noValue = '–';

/** For each feature, the figures that any of the runs has a value for. */
export function listFigureGroups(all: readonly Run[]): { title: string | undefined; columns: Column[] }[] {
  return listFeatures().flatMap(([name, { table }]) => {
    const readResults = (runs: readonly Run[]) =>
      runs.map((run) => run[name]).filter((each) => each !== null);
    const columns = (table?.figures ?? [])
      .map(
        (figure): Column => [
          figure.label,
          (runs) =>
            figure.unit === undefined
              ? formatSum(figure, readResults(runs))
              : formatMedian(figure, readResults(selectMeasured(runs))),
        ],
      )
      .filter(([, format]) => all.some((run) => format([run]) !== noValue));
    return columns.length === 0 ? [] : { title: table?.title, columns };
  });
}

/** The figures that come before those of the probe. */
export const listLeadingColumns = (all: readonly Run[]): Column[] =>
  listFigureGroups(all).flatMap(({ title, columns }) => (title === undefined ? columns : []));

function formatSum({ read }: Figure<unknown>, results: readonly unknown[]): string {
  const counts = results.map(read).filter((count) => count !== undefined);
  if (counts.length === 0) return noValue;
  const sum = counts.reduce<number>((a, b) => a + (b ?? 0), 0);
  if (!counts.includes(null)) return formatCount(sum);
  return sum === 0 ? 'unknown' : `≥ ${formatCount(sum)}`;
}

function formatMedian({ unit, read, isOngoing, zero }: Figure<unknown>, results: readonly unknown[]): string {
  const known = results.filter((result) => typeof read(result) === 'number');
  if (known.length === 0) return noValue;
  if (unit === 'ms') {
    const times = known.map((result) => ({ ms: read(result)!, ongoing: isOngoing?.(result) ?? false }));
    return formatSpread(computeSpread(times), zero);
  }
  const { median } = computeMedianInterval(known.map((result) => read(result)!));
  return unit === 'bytes' ? formatBytes(median) : formatRate(median);
}
