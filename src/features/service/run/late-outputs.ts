/**
 * What happens to the results of a run that has ended. The numbers of the inputs continue from run to run, so
 * each result has one owner. A late duplicate is added to the history of that run, unless a later fault has
 * made the service go back and repeat finished work: then it has also repeated inputs of the later run.
 */
import { formatDuration, pluralize } from '../../../base/text/words.ts';
import type { BodyOf, EventBody } from '../../../model/history/entry.ts';

type Output = BodyOf<'output'>;

/**
 * A retry can bring a missing record, or a duplicate, long after later records. It gets this share of the
 * patience.
 */
export const shareOfStragglers = 1 / 4;

/** Adds events to the history of a run that has ended, and judges the run again. */
export type Revise = (events: readonly EventBody[]) => Promise<void>;

interface LateOutput {
  output: Output & { lateMs: number };
  isRepeated: boolean;
  /** Whether the fault of a later run may have caused it. */
  isAfterFault: boolean;
}

interface EndedRun {
  /** Its inputs have smaller numbers. */
  nextNumber: number;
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
  /** By outlet and input, whether it first came out after a fault. */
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
    endRun(nextNumber: number, revise: Revise | undefined): void {
      runs.push({ nextNumber, revise, endedMs: performance.now(), late: [], gone: new Set() });
    },
    /**
     * Revises the runs whose results have changed.
     * @param hasCaughtUp if not, a service that went back may not have reached the present run's inputs yet
     * @returns how many duplicates of their inputs are due to the present run's fault
     */
    async report(hasCaughtUp: boolean): Promise<number> {
      const blamed = hasGoneBack ? 'present' : hasCaughtUp ? 'owner' : 'unknown';
      [isAfterFault, hasGoneBack] = [false, false];
      const getBlamed = (each: LateOutput) => (each.isAfterFault && each.isRepeated ? blamed : 'owner');
      let repeatedNow = 0;
      for (const run of runs) {
        const { owner = [], present = [], unknown = [] } = Object.groupBy(run.late, getBlamed);
        const duplicates = recordDuplicates(owner, patienceMs);
        const events = [...duplicates, ...listDoubts(unknown.length, run.gone.size)];
        run.late = duplicates.length > 0 ? [] : owner;
        run.gone.clear();
        repeatedNow += present.length;
        if (events.length > 0) await run.revise?.(events);
      }
      return repeatedNow;
    },
  };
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
