/**
 * Joins the inputs of a pipeline with their outputs, by number. An output can come before the acknowledgement
 * of its input.
 */
import type { EventOf } from '../../../model/history/entry.ts';
import type { Span } from '../../../model/history/measures/time.ts';

type Input = EventOf<'input'>;
type Output = EventOf<'output'>;

export interface JudgedInput extends Pick<Input, 'source' | 'key' | 'sentNs'> {
  /** Missing without an acknowledgement. */
  offset?: number | undefined;
  /** How often it came out. */
  copies: number;
  first?: Pick<Output, 'timeNs' | 'partition' | 'offset' | 'key'>;
  /** When it came out for the second time. */
  secondNs?: number;
  /** Of an output that names it, and is no copy of it. */
  defect?: Output['defect'];
}

type TrackedInput = JudgedInput & Partial<Pick<Input, 'role' | 'outcome'>>;

export function createPipelineLedger() {
  const rows = new Map<number, TrackedInput>();
  const rowOf = (number: number) => {
    const row = rows.get(number) ?? { source: '', key: 0, sentNs: 0, copies: 0 };
    rows.set(number, row);
    return row;
  };
  return {
    add(event: Input | Output) {
      if (event.kind === 'input') {
        const { source, key, sentNs, offset, role, outcome } = event;
        Object.assign(rowOf(event.number), { source, key, sentNs, offset, role, outcome });
        return;
      }
      const { timeNs, partition, offset, key, defect } = event;
      for (const row of event.numbers.map(rowOf)) {
        if (defect !== undefined) {
          row.defect ??= defect;
          continue;
        }
        row.copies++;
        if (row.copies === 2) row.secondNs = timeNs;
        row.first ??= { timeNs, partition, offset, key };
      }
    },
    /**
     * The inputs that have to come out, in the order in which they were sent.
     * @param absent those that were not found in the log
     * @param isLogRead whether all others without an acknowledgement were found there
     */
    listJudged(absent: ReadonlySet<number>, isLogRead: boolean): JudgedInput[] {
      const exists = (number: number, { outcome, copies, defect }: TrackedInput) =>
        copies > 0 ||
        defect !== undefined ||
        (!absent.has(number) && (outcome === 'ok' || (outcome === 'unknown' && isLogRead)));
      // The others need not come out, but none may come out twice.
      const isJudged = ({ role, copies }: TrackedInput) =>
        role === 'judged' || ((role === 'trailing' || role === 'left-out') && copies > 1);
      return [...rows]
        .flatMap(([number, row]) => (isJudged(row) && exists(number, row) ? row : []))
        .sort((a, b) => a.sentNs - b.sentNs);
    },
    countAcknowledged: (numbers: readonly number[]): number =>
      numbers.filter((number) => rows.get(number)?.outcome === 'ok').length,
    /** How many aborted inputs came out; null if none were written. */
    countAborted(): number | null {
      const aborted = [...rows.values()].filter(({ role }) => role === 'aborted');
      return aborted.length === 0 ? null : aborted.filter(({ copies }) => copies > 0).length;
    },
  };
}

/** The time between two outputs for the input partition `source`. */
export interface Gap extends Span {
  source: string;
}

/** @param openUntilNs until when inputs that are missing were waited for */
export function listGaps(inputs: readonly JudgedInput[], openUntilNs: number | undefined): Gap[] {
  return [...Map.groupBy(inputs, ({ source }) => source)].flatMap(([source, own]) => {
    const timesNs = own.flatMap(({ first }) => first?.timeNs ?? openUntilNs ?? []).sort((a, b) => a - b);
    return timesNs.map((toNs, index) => ({ source, fromNs: timesNs[index - 1] ?? own[0]!.sentNs, toNs }));
  });
}
