/**
 * Outputs that come when their run has ended. The numbers of the inputs continue from run to run, so each
 * output has one owner. A late duplicate is added to the history of that run, unless a later fault has made
 * the service go back and repeat finished work: then it has also repeated inputs of the later run.
 */
import { formatDuration, pluralize } from '../../../base/text/words.ts';
import type { BodyOf, EventBody } from '../../../model/history/entry.ts';

type Output = BodyOf<'output'>;

/** Adds events to the history of a run that has ended, and judges the run again. */
export type Revise = (events: readonly EventBody[]) => Promise<void>;

interface EndedRun {
  /** Its inputs have smaller numbers. */
  nextNumber: number;
  /** By `performance.now()`. */
  endedMs: number;
  revise: Revise | undefined;
  late: { output: Output; isRepeated: boolean; isAfterFault: boolean }[];
}

export type LateOutputs = ReturnType<typeof trackLateOutputs>;

export function trackLateOutputs() {
  const runs: EndedRun[] = [];
  /** By outlet and input, whether it first came out after a fault. */
  const seen = new Map<string, boolean>();
  let isAfterFault = false;
  let hasGoneBack = false;

  /** @returns whether the input belongs to a run that has ended */
  const divertOne = (output: Output, number: number): boolean => {
    const key = `${output.outlet} ${number}`;
    const isRepeated = seen.has(key);
    if (!isRepeated) seen.set(key, isAfterFault);
    const owner = runs.find(({ nextNumber }) => number < nextNumber);
    if (owner === undefined) {
      hasGoneBack ||= isAfterFault && !seen.get(key);
      return false;
    }
    // `sinceNs` is a time of another run.
    const { sinceNs, ...timeless } = output;
    const lateMs = Math.ceil(performance.now() - owner.endedMs);
    const own = { ...timeless, numbers: [number], lateMs, ...(sinceNs !== undefined && { sinceNs: 0 }) };
    owner.late.push({ output: own, isRepeated, isAfterFault });
    return true;
  };
  return {
    /** @returns the part of the output that belongs to the present run */
    divert(output: Output): Output | undefined {
      const numbers = output.numbers.filter((number) => !divertOne(output, number));
      return numbers.length === 0 && output.numbers.length > 0 ? undefined : { ...output, numbers };
    },
    beginFault(): void {
      isAfterFault = true;
    },
    endRun(nextNumber: number, revise: Revise | undefined): void {
      runs.push({ nextNumber, revise, endedMs: performance.now(), late: [] });
    },
    /**
     * Revises the runs that have got duplicates.
     * @param hasCaughtUp if not, a service that went back may not have reached the present run's inputs yet
     */
    async report(hasCaughtUp: boolean): Promise<void> {
      const isOfPresentFault = hasGoneBack || !hasCaughtUp;
      for (const run of runs)
        run.late = run.late
          .filter((each) => !(isOfPresentFault && each.isAfterFault))
          .map((each) => ({ ...each, isAfterFault: false }));
      [isAfterFault, hasGoneBack] = [false, false];
      for (const { late, revise } of runs) {
        const repeated = late.filter(({ isRepeated }) => isRepeated);
        if (repeated.length === 0) continue;
        const what = `${pluralize(repeated.length, 'duplicate')} came out up to ${formatDuration(repeated.at(-1)!.output.lateMs!)} after this run`;
        await revise?.([...late.splice(0).map(({ output }) => output), { kind: 'note', what }]);
      }
    },
  };
}
