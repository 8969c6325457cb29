/** The rows of a table about several experiments. */
import { hasLeftCluster } from '../../judge/extensions/installed.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { groupRepeats } from '../../judge/numbers/repeats.ts';
import { getFinalResults, sortWorstFirst } from '../../judge/verdicts/outcomes.ts';
import { nameCluster } from '../run/names.ts';
import { selectMeasured } from '../tables.ts';

/** The repeated runs of an experiment, on one kind of cluster. */
export interface Variant {
  experiment: string;
  /** What distinguishes it from the other variants, such as "KRaft". */
  name: string;
  outcome: Result['outcome'];
  runs: readonly Run[];
  /** The position of its worst run in the plan. */
  index: number;
}

const bySettings = ({ set: a = [] }: Result, { set: b = [] }: Result): number =>
  a.join().localeCompare(b.join(), 'en', { numeric: true });

export function listVariants(attempts: readonly Result[]): Variant[] {
  const results = getFinalResults(attempts).toSorted((a, b) => a.index - b.index);
  const differs = (read: (result: Result) => unknown): boolean => new Set(results.map(read)).size > 1;
  const getValues = ({ set = [] }: Result): string => set.map((each) => each.replace(/^.*?=/, '')).join(', ');
  const [hasVersions, hasSettings] = [differs(({ kafkaVersion }) => kafkaVersion), differs(getValues)];
  const hasCluster = !hasSettings || differs(nameCluster);
  const nameVariant = (result: Result): string => {
    const cluster = hasVersions ? nameCluster(result) : nameCluster(result).replace(/ [\d.]+$/, '');
    return [...(hasCluster ? [cluster] : []), ...(hasSettings ? [getValues(result)] : [])].join(', ');
  };
  return [...Map.groupBy(results, ({ experiment }) => experiment).values()].flatMap((same) =>
    groupRepeats(same.toSorted(bySettings)).map((repeats) => ({
      experiment: repeats[0]!.experiment,
      name: nameVariant(repeats[0]!),
      outcome: sortWorstFirst(repeats)[0]!.outcome,
      index: sortWorstFirst(repeats)[0]!.index,
      runs: repeats.flatMap(({ run }) => run ?? []),
    })),
  );
}

/** The probe of a run that switched to a standby cluster says nothing about its clients. */
export const selectProbed = ({ runs }: Pick<Variant, 'runs'>): Run[] =>
  selectMeasured(runs).filter((run) => !hasLeftCluster(run));
