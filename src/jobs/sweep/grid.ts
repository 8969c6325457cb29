import { UsageError } from '../../base/errors.ts';
import type { Sweep } from '../../judge/formats/suite-json.ts';
import { parseSettings } from '../../model/cluster/settings.ts';
import { createRandom } from '../../runner/random.ts';

/** A setting, `role:key`, and the values to try. */
export type Axis = Sweep['axes'][number];

/** One value for each setting, as `role:key=value`, in the order of the axes. */
export type Combination = readonly string[];

/**
 * Reads texts such as `broker:zookeeper.session.timeout.ms=6000,12000`.
 * @throws UsageError if a value is empty, or a value or a setting is given twice
 */
export function readAxes(sets: readonly string[]): Axis[] {
  const axes = sets.map((text): Axis => {
    parseSettings([text]);
    const equals = text.indexOf('=');
    const setting = text.slice(0, equals);
    const values = text.slice(equals + 1).split(',');
    if (values.some((value) => value.trim() === '')) {
      throw new UsageError(
        `--set ${text}: a value is empty; separate values with commas, such as ${setting}=1,2`,
      );
    }
    const twice = values.find((value, i) => values.indexOf(value) < i);
    if (twice !== undefined) throw new UsageError(`--set ${text}: the value ${twice} is given twice`);
    return { setting, values };
  });
  const twice = axes.find((axis, i) => axes.findIndex(({ setting }) => setting === axis.setting) < i);
  if (twice !== undefined) {
    throw new UsageError(
      `--set ${twice.setting} is given twice; use it once, with all values separated by commas`,
    );
  }
  return axes;
}

export function gridSize(axes: readonly Axis[]): number {
  return axes.reduce((size, { values }) => size * values.length, 1);
}

/** Lists every combination. The last setting changes fastest. */
export function grid(axes: readonly Axis[]): Combination[] {
  return axes.reduce<Combination[]>(
    (points, { setting, values }) =>
      points.flatMap((point) => values.map((value) => [...point, `${setting}=${value}`])),
    [[]],
  );
}

/** Selects different random points as a Latin hypercube: the values of a setting occur equally often, ±1. */
export function sample(axes: readonly Axis[], size: number, seed: number): Combination[] {
  const random = createRandom(seed);
  const columns = axes.map(({ setting, values }) => {
    const order = random.shuffle(values);
    return random.shuffle(Array.from({ length: size }, (_, i) => `${setting}=${order[i % order.length]}`));
  });
  const key = (point: Combination) => point.join(' ');
  const points: Combination[] = [];
  for (let i = 0; i < size; i++) points.push(columns.map((column) => column[i]!));
  // While two points are equal, one of them exchanges a value with a random other point.
  for (let tries = 0; tries < size * 100; tries++) {
    const seen = new Set<string>();
    const duplicate = points.findIndex((point) => seen.size === seen.add(key(point)).size);
    if (duplicate === -1) return points;
    const other = random.between(0, size - 1);
    const column = random.between(0, axes.length - 1);
    const [one, two] = [[...points[duplicate]!], [...points[other]!]];
    [one[column], two[column]] = [two[column]!, one[column]!];
    [points[duplicate], points[other]] = [one, two];
  }
  return [...new Map(points.map((point) => [key(point), point])).values()];
}
