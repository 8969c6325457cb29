/**
 * A cell is what is compared: the runs of an experiment in one mode. If a folder has several Kafka versions
 * or settings, each version and setting is a cell. If each folder has only one, they are compared even if
 * they differ. `compare` does the same with modes.
 *
 * Runs whose probe gave up its attempts after different times are never compared: a patient client notices
 * later that a partition is available again.
 */

import { memoizeByObject } from '../../../base/memoize.ts';
import { findFaultDurationMs } from '../../formats/fault-duration.ts';
import type { Result } from '../../formats/suite-json.ts';
import { getIdentity, nameIdentityKey } from '../../numbers/identity.ts';
import { filterConclusive, getFinalResults } from '../../verdicts/outcomes.ts';

export type Cell = ReturnType<typeof groupIntoCells>[number];

export interface MatchOptions {
  /** Compares two folders with one mode each, even if the modes differ. A baseline keeps modes apart. */
  isAcrossModes?: boolean;
}

/** Only conclusive runs count. */
export function matchCells(
  base: readonly Result[],
  head: readonly Result[],
  { isAcrossModes }: MatchOptions = {},
) {
  const [before, after] = [base, head].map((side) => new Set(side.map(({ mode }) => mode)));
  const ignoresMode = isAcrossModes && before!.size === 1 && after!.size === 1;
  const conclusive = [base, head].map((results) => filterConclusive(getFinalResults(results)));
  const subjectOf = ({ experiment, mode, run }: Result) =>
    `${experiment} ${ignoresMode ? '' : mode} ${run!.workload.probeTimeoutMs}`;
  const bySubject = conclusive.map((side) => Map.groupBy(side, subjectOf));
  const cells = [...new Set(bySubject.flatMap((side) => [...side.keys()]))]
    .flatMap((subject) => groupIntoCells(bySubject.map((side) => side.get(subject) ?? [])))
    .sort((a, b) => (cellName(a) < cellName(b) ? -1 : 1));
  const onlyBase = cells.filter((cell) => cell.head.length === 0);
  const onlyHead = cells.filter((cell) => cell.base.length === 0);
  const differing = onlyBase.flatMap((base) => {
    const head = onlyHead.find(
      (other) =>
        other.experiment === base.experiment &&
        other.mode === base.mode &&
        getPatienceMs(other) !== getPatienceMs(base),
    );
    return head === undefined ? [] : { base, head };
  });
  const isDiffering = (cell: Cell) => differing.some(({ base, head }) => cell === base || cell === head);
  return {
    both: cells.filter((cell) => cell.base.length > 0 && cell.head.length > 0),
    onlyBase: onlyBase.filter((cell) => !isDiffering(cell)),
    onlyHead: onlyHead.filter((cell) => !isDiffering(cell)),
    /** Experiments whose probe gave up its attempts after different times. */
    differing,
  };
}

/** After which time the probe gave up an attempt. */
export const getPatienceMs = ({ base, head }: Cell) => [...base, ...head][0]!.workload.probeTimeoutMs;

/** "kill-leader kraft", "kill-leader kraft 3.9.2 broker:broker.session.timeout.ms=4000". */
export function cellName({ experiment, mode, headMode = mode, variant }: Cell): string {
  return [experiment, mode === headMode ? mode : `${mode} -> ${headMode}`, ...variant].join(' ');
}

/** A baseline compares each of its runs with many nights. */
const recallIdentity = memoizeByObject(getIdentity);

/** @param sides the results of one experiment and mode in BASE and in HEAD */
function groupIntoCells(sides: readonly (readonly Result[])[]) {
  const readSettings = ({ set = [] }: Result) => set.toSorted().join(' ') || '(no settings)';
  const readIdentity = Object.keys(getIdentity(sides.flat()[0]!.run!)).map(
    (name) => (result: Result) => `${nameIdentityKey(name)} ${recallIdentity(result.run!)[name] ?? 'none'}`,
  );
  // A longer fault causes a longer outage, which is no regression.
  const hasOtherDurations = new Set(sides.flat().map(findFaultDurationMs)).size > 1;
  const properties = [({ kafkaVersion }: Result) => kafkaVersion, readSettings, ...readIdentity].filter(
    (read) =>
      sides.some((side) => new Set(side.map(read)).size > 1) || (read === readSettings && hasOtherDurations),
  );
  const variantOf = (result: Result) => properties.map((read) => read(result));
  const keyOf = (result: Result) => variantOf(result).join('\n');
  return [...Map.groupBy(sides.flat(), keyOf)].map(([key, [first]]) => {
    const [base, head] = sides.map((side) => side.filter((result) => keyOf(result) === key)) as [
      Result[],
      Result[],
    ];
    const settingsOf = (results: readonly Result[]) => [...new Set(results.flatMap(({ set = [] }) => set))];
    return {
      experiment: first!.experiment,
      mode: first!.mode,
      headMode: head[0]?.mode,
      /** The version and settings, if there are other cells of this experiment and mode. */
      variant: variantOf(first!),
      base: base.map(({ run }) => run!),
      head: head.map(({ run }) => run!),
      /** The runs of `head` that took place because an earlier one looked worse. */
      repetitions: head.filter(({ isRepetition }) => isRepetition).map(({ run }) => run!),
      provedChecks: head.flatMap(({ provedChecks = [] }) => provedChecks),
      /** The settings of the runs, each `role:key=value`. */
      set: { base: settingsOf(base), head: settingsOf(head) },
    };
  });
}
