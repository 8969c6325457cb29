/**
 * What happens to the results of a run that has ended. The numbers of the inputs continue from run to run, so
 * each result has one owner. A late duplicate is added to the history of that run, unless a later fault has
 * made the service go back and repeat finished work: then it has also repeated inputs of the later run.
 *
 * Between two runs, kafka-chaos moves leaders and coordinators, which can make a service go back too. Then it
 * also repeats the inputs that were sent after the recovery, which a retry of the fault's inputs does not.
 */

import { formatDuration, pluralize } from '../../../base/text/words.ts';
import type { BodyOf, EventBody } from '../../../model/history/entry.ts';
import type { Revise } from '../../../runner/loop/results.ts';

type Output = BodyOf<'output'>;

/**
 * A retry can bring a missing record, or a duplicate, long after later records. It gets this share of the
 * patience.
 */
export const shareOfStragglers = 1 / 4;

interface LateOutput {
  output: Output & { lateMs: number };
  isRepeated: boolean;
  /** Whether the fault of a later run may have caused it. */
  isAfterFault: boolean;
}

interface EndedRun {
  /** Its inputs have smaller numbers. */
  nextNumber: number;
  /** Its inputs from this number on were sent after the recovery, and are not judged. */
  firstTrailing: number;
  allowsDuplicates: boolean;
  /** By `performance.now()`. */
  endedMs: number;
  revise: Revise | undefined;
  /** What its history does not have yet. */
  late: LateOutput[];
  gone: Set<number>;
}

export type LateOutputs = ReturnType<typeof trackLateOutputs>;

export function trackLateOutputs(patienceMs: number) {
  const runs: EndedRun[] = [];
  /** By sink and input, whether it first came out after a fault. */
  const seen = new Map<string, boolean>();
  let isAfterFault = false;
  let hasGoneBack = false;
  const findOwner = (number: number): EndedRun | undefined =>
    runs.find(({ nextNumber }) => number < nextNumber);

  /** @returns whether the input belongs to a run that has ended */
  const divertOne = (output: Output, number: number): boolean => {
    const key = `${output.outlet} ${number}`;
    const isRepeated = seen.has(key);
    if (!isRepeated) seen.set(key, isAfterFault);
    const owner = findOwner(number);
    if (owner === undefined) {
      hasGoneBack ||= isAfterFault && !seen.get(key);
      return false;
    }
    const lateMs = Math.ceil(performance.now() - owner.endedMs);
    // `sinceNs` is a time of another run.
    const own = { ...output, numbers: [number], lateMs, ...(output.sinceNs && { sinceNs: 0 }) };
    owner.late.push({ output: own, isRepeated, isAfterFault });
    return true;
  };
  return {
    /** @returns the part of the output that belongs to the present run */
    divert(output: Output): Output | undefined {
      const numbers = output.numbers.filter((number) => !divertOne(output, number));
      return numbers.length === 0 && output.numbers.length > 0 ? undefined : { ...output, numbers };
    },
    isEarlier: (number: number): boolean => findOwner(number) !== undefined,
    /** A result has left the store. After the wait for late records, it may simply have expired. */
    noticeGone(number: number): void {
      const owner = findOwner(number)!;
      if (performance.now() - owner.endedMs < shareOfStragglers * patienceMs) owner.gone.add(number);
    },
    beginFault(): void {
      isAfterFault = true;
    },
    endRun(run: Omit<EndedRun, 'endedMs' | 'late' | 'gone'>): void {
      runs.push({ ...run, endedMs: performance.now(), late: [], gone: new Set() });
    },
    /**
     * Revises the runs whose results have changed.
     * @param hasCaughtUp if not, a service that went back may not have reached the present run's inputs yet
     * @param mayHaveMoved whether kafka-chaos may have moved leaders since the last run has ended
     * @returns how many duplicates of their inputs are due to the present run's fault
     */
    async report(hasCaughtUp: boolean, mayHaveMoved = true): Promise<number> {
      const blamed = hasGoneBack ? 'present' : hasCaughtUp ? 'owner' : 'unknown';
      [isAfterFault, hasGoneBack] = [false, false];
      const blamedBeforeFault = mayHaveMoved && runs.some(hasGoneBackBetweenRuns) ? 'move' : 'owner';
      const getBlamed = (each: LateOutput) => {
        if (!each.isRepeated) return 'owner';
        return each.isAfterFault ? blamed : blamedBeforeFault;
      };
      let repeatedNow = 0;
      for (const run of runs) {
        const { owner = [], present = [], unknown = [], move = [] } = Object.groupBy(run.late, getBlamed);
        const duplicates = recordDuplicates(owner, patienceMs);
        const events = [
          ...duplicates,
          ...recordMove(move, run),
          ...listDoubts(unknown.length, run.gone.size),
        ];
        run.late = duplicates.length > 0 ? [] : owner;
        run.gone.clear();
        repeatedNow += present.length;
        if (events.length > 0) await run.revise?.(events);
      }
      return repeatedNow;
    },
  };
}

const isTrailing = ({ output }: LateOutput, run: EndedRun): boolean =>
  output.numbers[0]! >= run.firstTrailing;

const hasGoneBackBetweenRuns = (run: EndedRun): boolean =>
  run.late.some((each) => each.isRepeated && !each.isAfterFault && isTrailing(each, run));

/** Duplicates of the run's own fault can be among them, so the run cannot prove exactly once. */
function recordMove(repeated: readonly LateOutput[], run: EndedRun): EventBody[] {
  if (repeated.length === 0) return [];
  const what = `${pluralize(repeated.length, 'input')} came out again after this run, possibly because kafka-chaos moved leaders and coordinators for the next run`;
  const isHarmless = run.allowsDuplicates || repeated.every((each) => isTrailing(each, run));
  return [
    isHarmless
      ? { kind: 'note', what, qualifiesFault: true }
      : { kind: 'trouble', what, task: 'environment' },
  ];
}

/** Much later, a record with the same id is rather a further event, such as the expiry of an order. */
function recordDuplicates(late: readonly LateOutput[], patienceMs: number): EventBody[] {
  const repeated = late.filter(({ isRepeated }) => isRepeated);
  if (repeated.length === 0) return [];
  const { lateMs } = repeated.at(-1)!.output;
  const limit = lateMs > patienceMs ? '; only those within --patience count as duplicates' : '';
  const what = `${pluralize(repeated.length, 'input')} came out again up to ${formatDuration(lateMs)} after this run${limit}`;
  const counted = late.map(({ output }) => output).filter((output) => output.lateMs <= patienceMs);
  return [...counted, { kind: 'note', what, qualifiesFault: true }];
}

function listDoubts(duplicates: number, gone: number): EventBody[] {
  const doubts = [
    duplicates > 0 &&
      `${pluralize(duplicates, 'input')} came out again during a later failure, and either failure may be the cause`,
    gone > 0 &&
      `the output command no longer printed ${pluralize(gone, 'result')} of this run shortly after it; unless the command has a limit, the store has lost or deleted them`,
  ];
  return doubts.flatMap((what) => (what ? { kind: 'trouble', what } : []));
}
