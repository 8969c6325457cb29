import type { AddedResults } from '../base/extension-types.ts';
import { formatBytes, formatRate } from '../base/text/bytes.ts';
import { formatCount } from '../base/text/words.ts';
import { listFeatures } from '../judge/extensions/installed.ts';
import type { Figure } from '../judge/extensions/view.ts';
import type { Run } from '../judge/formats/run-json.ts';
import type { Measure } from '../judge/numbers/measures.ts';
import { computeMedianInterval } from '../judge/numbers/median.ts';
import { getStartMs } from '../judge/numbers/outage-parts.ts';
import { computeSpread } from '../judge/numbers/repeats.ts';
import { formatSpread, selectMeasured } from './tables.ts';

type Column = readonly [head: string, format: (runs: readonly Run[]) => string];

const noValue = '–';

/** For each feature, the figures that any of the runs has a value for. */
export function listFigureGroups(all: readonly Run[]): { title: string | undefined; columns: Column[] }[] {
  return listFeatures().flatMap(([name, { table }]) => {
    const select = (runs: readonly Run[]): Run[] => runs.filter((run) => run[name] !== null);
    const columns = (table?.figures ?? [])
      .map(
        (figure): Column => [
          figure.label,
          (runs) =>
            figure.unit === undefined
              ? formatSum(
                  figure,
                  select(runs).map((run) => run[name]),
                )
              : formatMedian(figure, name, select(selectMeasured(runs))),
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

function formatMedian(figure: Figure<unknown>, name: keyof AddedResults, runs: readonly Run[]): string {
  const { unit, read, isOngoing, field, zero } = figure;
  const known = runs.filter((run) => typeof read(run[name]) === 'number');
  if (known.length === 0) return noValue;
  if (unit === 'ms') {
    const times = known.map((run) => {
      const startMs = field === undefined ? 0 : getStartMs(run, `${name}.${field}` as Measure);
      return { ms: read(run[name])! - startMs, ongoing: isOngoing?.(run[name]) ?? false, startMs };
    });
    return formatSpread(computeSpread(times), zero);
  }
  const { median } = computeMedianInterval(known.map((run) => read(run[name])!));
  return unit === 'bytes' ? formatBytes(median) : formatRate(median);
}
