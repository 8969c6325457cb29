/** The background load in a table of several runs. */
import type { Load } from './measure/index.ts';
import { computeMedianInterval } from '../../results/median.ts';
import { computeSpread } from '../../results/repeats.ts';
import type { Run } from '../../results/run-json.ts';
import { formatBytes, formatRate } from '../../text/bytes.ts';
import { formatCount } from '../../text/words.ts';
import { formatSpread, selectMeasured } from '../../reports/tables.ts';

type LoadRow = readonly [name: string, format: (runs: readonly Run[]) => string];
type Read = (load: Load) => number | null | undefined;

const readAll = (runs: readonly Run[], read: Read): number[] =>
  selectMeasured(runs).flatMap(({ load }) => (load && read(load)) ?? []);

const time = (read: Read, nothing?: string) => (runs: readonly Run[]) =>
  formatSpread(computeSpread(readAll(runs, read).map((ms) => ({ ms, ongoing: false }))), nothing);

const median = (read: Read, format: (value: number) => string) => (runs: readonly Run[]) => {
  const values = readAll(runs, read);
  return values.length === 0 ? '–' : format(computeMedianInterval(values).median);
};

const phases = ['before', 'during', 'after'] as const;

const rows: readonly LoadRow[] = [
  ...phases.map(
    (name): LoadRow => [`rate ${name} the fault`, median((load) => load[name]?.bytesPerSecond, formatRate)],
  ),
  ...phases.map((name): LoadRow => [`p99 latency ${name}`, time((load) => load[name]?.p99Ms)]),
  ['broker was behind by', median((load) => findLongestCatchUp(load)?.behindBytes, formatBytes)],
  ['its catch-up took', time((load) => findLongestCatchUp(load) && (load.catchUpMs ?? Infinity))],
  ['predicted catch-up', time((load) => findLongestCatchUp(load)?.predictedMs)],
  ['producers caught up', time(({ producers }) => producers.caughtUpMs ?? Infinity, 'no delay')],
  [
    'consumers caught up',
    time(
      ({ consumers, requested }) => (requested.consumers === 0 ? null : (consumers.caughtUpMs ?? Infinity)),
      'no delay',
    ),
  ],
  ['records lost', (runs) => formatCount(runs.reduce((sum, { load }) => sum + (load?.lost ?? 0), 0))],
];

const findLongestCatchUp = ({ catchUps }: Load) => catchUps.toSorted((a, b) => b.forMs - a.forMs)[0];

/** The rows that any of the runs has a value for; none without a load. */
export const listLoadRows = (runs: readonly Run[]): LoadRow[] =>
  runs.every(({ load }) => load === null)
    ? []
    : rows.filter(([, format]) => runs.some((run) => format([run]) !== '–'));
