import type { Figure, FigureTable } from '../../judge/extensions/view.ts';
import type { CatchUp } from './measure/catch-up.ts';
import type { Load } from './measure/index.ts';

const phases = ['before', 'during', 'after'] as const;

const findLongest = ({ catchUps }: Load): CatchUp | undefined =>
  catchUps.toSorted((a, b) => b.forMs - a.forMs)[0];

/** The background load in a table of several runs. */
export const table: FigureTable<Load> = {
  title: 'Load',
  figures: [
    ...phases.map(
      (name): Figure<Load> => ({
        label: `rate ${name} the fault`,
        unit: 'bytes/s',
        read: (load) => load[name]?.bytesPerSecond,
      }),
    ),
    ...phases.map(
      (name): Figure<Load> => ({
        label: `p99 latency ${name}`,
        unit: 'ms',
        read: (load) => load[name]?.p99Ms,
      }),
    ),
    { label: 'broker was behind by', unit: 'bytes', read: (load) => findLongest(load)?.behindBytes },
    {
      label: 'its catch-up took',
      unit: 'ms',
      read: (load) => findLongest(load) && (load.catchUpMs ?? Infinity),
    },
    { label: 'predicted catch-up', unit: 'ms', read: (load) => findLongest(load)?.predictedMs },
    {
      label: 'producers caught up',
      unit: 'ms',
      zero: 'no delay',
      read: ({ producers }) => producers.caughtUpMs ?? Infinity,
    },
    {
      label: 'consumers caught up',
      unit: 'ms',
      zero: 'no delay',
      read: ({ consumers, requested }) =>
        requested.consumers === 0 ? undefined : (consumers.caughtUpMs ?? Infinity),
    },
    { label: 'records lost', read: ({ lost }) => lost },
  ],
};
