/**
 * Joins the inputs of a service with their outputs, by number. An output can come before the acknowledgement
 * of its input.
 */

import { max } from 'd3-array';
import type { Entry, EventOf } from '../../../model/history/entry.ts';
import { nsPerMs, type Span } from '../../../model/history/measures/time.ts';
import { isPartial } from '../sinks.ts';

type Input = EventOf<'input'>;
type Output = EventOf<'output'>;

export interface JudgedInput extends Pick<Input, 'source' | 'key' | 'sentNs'> {
  /** Missing without an acknowledgement. */
  offset?: number | undefined;
  /**
   * Whether it was sent over HTTP, and `source`, `key` and `offset` are those in the topic behind the API.
   */
  isRelayed?: boolean;
  /** Whether its partition can have been idle before it: behind an API, or at a rate that was lowered. */
  isSparse?: boolean;
  /** Whether its result disappeared from the store again. */
  isDeleted?: boolean;
  /** Whether the result of its key went back, and does not include it. */
  isOverwritten?: boolean;
  /** Whether a count has judged it. What seems to be its fate can be that of another input with its key. */
  isInterchangeable?: boolean;
  /** How long its partition usually shows nothing, because only commits are seen. */
  usualGapNs?: number;
  /** Whether it appeared in a dead-letter topic. */
  isDeadLetter?: boolean;
  /**
   * How often it came out, in the sink with the most copies; 0 while it is missing in a required sink.
   */
  copies: number;
  /** The sink of each of its outputs. */
  sinks?: string[];
  first?: Pick<Output, 'timeNs' | 'partition' | 'offset' | 'key' | 'outlet' | 'sinceNs'>;
  /** When it came out for the second time. */
  secondNs?: number | undefined;
  /** Of an output that names it, and is no copy of it. */
  defect?: Output['defect'];
}

export type TrackedInput = JudgedInput &
  Pick<Input, 'number'> &
  Partial<Pick<Input, 'role' | 'outcome' | 'id'>>;

/** Whether it has appeared nowhere. */
export const isMissing = ({ copies, defect, isDeadLetter }: JudgedInput): boolean =>
  copies === 0 && defect === undefined && !isDeadLetter;

/** For each partition that has stopped, the input after its last output. */
export const listStops = <Input extends JudgedInput>(inputs: readonly Input[]): Input[] =>
  [...Map.groupBy(inputs, ({ source }) => source).values()].flatMap(
    (own) => own[own.findLastIndex((each) => !isMissing(each)) + 1] ?? [],
  );

/** The inputs of each partition, in the order of their offsets. */
export const groupBySource = (inputs: readonly JudgedInput[]): [string, JudgedInput[]][] => [
  ...Map.groupBy(
    inputs.filter(({ offset }) => offset !== undefined).sort((a, b) => a.offset! - b.offset!),
    ({ source }) => source,
  ),
];

export function createServiceLedger() {
  const rows = new Map<number, TrackedInput>();
  const rowOf = (number: number) =>
    rows.getOrInsertComputed(number, () => ({ number, source: '', key: 0, sentNs: 0, copies: 0 }));
  let began: EventOf<'pipeline-began'> | undefined;
  let deleted = new Set<number>();
  let wasSlowed = false;
  const pauses: Span[] = [];
  /** A service that waits for a full batch is not to blame for the time in which it got no inputs. */
  const skipPause = (row: TrackedInput): TrackedInput => {
    const pause = pauses.find(({ fromNs, toNs }) => row.sentNs < fromNs && toNs < (row.first?.timeNs ?? 0));
    return pause === undefined ? row : { ...row, sentNs: pause.toNs };
  };
  const addScaling = ({ factor, timeNs }: EventOf<'inputs-scaled'>): void => {
    wasSlowed ||= factor < 1;
    for (const pause of pauses) pause.toNs = Math.min(pause.toNs, timeNs);
    if (factor === 0) pauses.push({ fromNs: timeNs, toNs: Infinity });
  };
  const addOutput = (row: TrackedInput, output: Output): void => {
    const { timeNs, defect, outlet: sink = '' } = output;
    if (defect !== undefined) {
      row.defect ??= defect;
      return;
    }
    row.sinks = [...(row.sinks ?? []), sink];
    if (isPartial(row.sinks, began?.together ?? [])) return;
    row.copies = max(Map.groupBy(row.sinks, String).values(), ({ length }) => length)!;
    if (row.copies > 1) row.secondNs ??= timeNs;
    row.first ??= output;
  };
  return {
    add(event: Entry) {
      if (event.kind === 'pipeline-began') began = event;
      if (event.kind === 'inputs-scaled') addScaling(event);
      if (event.kind === 'results-deleted') deleted = new Set(event.numbers);
      if (event.kind === 'results-overwritten')
        for (const number of event.numbers)
          Object.assign(rowOf(number), {
            copies: 0,
            first: undefined,
            secondNs: undefined,
            isOverwritten: true,
          });
      if (event.kind === 'dead-letter') rowOf(event.number).isDeadLetter = true;
      if (event.kind === 'output') for (const number of event.numbers) addOutput(rowOf(number), event);
      if (event.kind === 'input') {
        const { source, key, sentNs, offset, role, outcome, id } = event;
        Object.assign(rowOf(event.number), { source, key, sentNs, offset, role, outcome }, id && { id });
      }
      if (event.kind === 'input-relayed') {
        const { source, key, offset } = event;
        Object.assign(rowOf(event.number), { source, key, offset, isRelayed: true });
      }
    },
    /** What became of an input, whatever its role. */
    find: (number: number): JudgedInput => rowOf(number),
    /**
     * The inputs that have to come out, in the order in which they were sent.
     * @param absent those that were not found in the log
     * @param isLogRead whether all others without an acknowledgement were found there
     */
    listJudged(absent: ReadonlySet<number>, isLogRead: boolean): TrackedInput[] {
      const isUnknownStored = isLogRead && began?.http === undefined;
      const exists = (row: TrackedInput) =>
        !isMissing(row) ||
        (!absent.has(row.number) && (row.outcome === 'ok' || (row.outcome === 'unknown' && isUnknownStored)));
      // The others need not come out, but none may come out twice.
      const isJudged = ({ role, copies }: TrackedInput) =>
        role === 'judged' || ((role === 'trailing' || role === 'left-out') && copies > 1);
      const { results, commitIntervalMs = 0, capacity, isRateLow = false } = began ?? {};
      const isLowered = wasSlowed || isRateLow || capacity !== undefined;
      return [...rows.values()]
        .filter((row) => isJudged(row) && exists(row))
        .map((row) => ({
          ...skipPause(row),
          isSparse: row.isRelayed || isLowered || row.role === 'trailing',
          isInterchangeable: results === 'count-per-key',
          usualGapNs: results === undefined ? 0 : commitIntervalMs * nsPerMs,
          ...(deleted.has(row.number) && { copies: 0, isDeleted: true }),
        }))
        .sort((a, b) => a.sentNs - b.sentNs);
    },
    /** Also those of the warm-up, and those that follow the judged ones. */
    listAll: (): TrackedInput[] => [...rows.values()].filter(({ role }) => role !== undefined),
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
export interface OutputGap extends Span {
  source: string;
  /** If the output command showed the second output: until when it certainly did not exist. */
  certainToNs?: number | undefined;
}

/** @param openUntilNs until when inputs that are missing were waited for */
export function listGaps(inputs: readonly JudgedInput[], openUntilNs: number | undefined): OutputGap[] {
  return [...Map.groupBy(inputs, ({ source }) => source)].flatMap(([source, own]) => {
    const ends = own
      .flatMap((input) => {
        const toNs = input.first?.timeNs ?? (input.isDeadLetter ? undefined : openUntilNs);
        return toNs === undefined ? [] : { input, toNs };
      })
      .sort((a, b) => a.toNs - b.toNs);
    return ends.map(({ input, toNs }, index) => {
      const previousNs = ends[index - 1]?.toNs ?? own[0]!.sentNs;
      const waitingNs = input.isSparse ? Math.max(previousNs, input.sentNs) : previousNs;
      const fromNs = input.usualGapNs ? Math.min(toNs, waitingNs + input.usualGapNs) : waitingNs;
      return { source, fromNs, toNs, certainToNs: input.first?.sinceNs };
    });
  });
}

/** A table with a unique key can be intact while a topic has duplicates. */
export function findDuplicatingSinks(inputs: readonly JudgedInput[]): string[] {
  const repeated = inputs.flatMap(({ copies, sinks = [] }) =>
    copies > 1 ? sinks.filter((sink, index) => sinks.indexOf(sink) < index) : [],
  );
  return [...new Set(repeated)].sort();
}

/** @param together the sinks that each input must reach */
export const findLosingSinks = (lost: readonly JudgedInput[], together: readonly string[]): string[] =>
  together.filter((sink) => lost.some(({ sinks }) => !sinks?.includes(sink)));
