import { crc32 } from 'node:zlib';
import type { Access } from '../../../model/cluster/access.ts';
import { parseCommand } from '../command.ts';
import { isTotal } from '../result-kinds.ts';
import { commandSink, commitSink, isPartial } from '../sinks.ts';
import { openCommandSink, type QueryContext } from './command-sink.ts';
import { type CommitContext, openCommitSink } from './commit-sink.ts';
import type { Input } from './inputs.ts';
import type { PendingInputs } from './pending-inputs.ts';
import type { ServiceRecord } from './records.ts';
import { type Translation, translateResults } from './results/translation.ts';
import { trackShape } from './shape.ts';
import type { OnResult, Position, Sink } from './sink.ts';
import { openTopicSink } from './topic-sink.ts';
import { openTopic } from './topics.ts';

export interface OutputOptions {
  /** The topics with the results. */
  output?: string | readonly string[] | undefined;
  /** A command line that prints all results so far. */
  outputCommand?: string | undefined;
  /** The service in which that command runs, unless it names another place. */
  store?: string | undefined;
  /** The topics for inputs that the service gives up on. */
  deadLetters?: string | readonly string[] | undefined;
}

interface OutputContext extends QueryContext, CommitContext {
  access: Access;
  pending: PendingInputs;
}

export const listSinks = ({ output = [], outputCommand }: OutputOptions): string[] =>
  [output, outputCommand === undefined ? [] : commandSink].flat();

export async function followOutputs(
  context: OutputContext,
  options: OutputOptions & { input?: readonly string[] },
) {
  const { admin, format, pending, emit } = context;
  const { results } = format;
  const names = results === 'none' ? [commitSink] : listSinks(options);
  const shapes = new Map(names.map((name) => [name, trackShape()]));
  /** Only for a function that checks them. */
  const kept: ServiceRecord[] = [];
  const lastOffsets = new Map<string, number>();
  /** The sinks in which each input has appeared. */
  const reached = new Map<number, string[]>();
  /** The sinks that each input must reach together. The warm-up adds them. */
  const together: string[] = [];
  /**
   * The user's function may fail for records of others, such as tombstones. `ownCount` are those with the id
   * of an input.
   */
  const unreadable: { count: number; ownCount: number; error?: unknown } = { count: 0, ownCount: 0 };
  /** Records with the id of an input, for which the user's function has returned nothing. */
  let ignored = 0;

  /** A record can appear before the answer that says whose id it has. */
  const reportWhenKnown = (find: () => number[], report: (number: number) => void): void => {
    if (format.returned === undefined) return;
    const known = find();
    format.returned.whenKnown((number) => {
      if (!known.includes(number) && find().includes(number)) report(number);
    });
  };
  const reportDeadLetter: OnResult = (record) => {
    const report = (number: number): void => {
      pending.receiveDeadLetter(number);
      translation?.excuse(number);
      emit({ kind: 'dead-letter', number });
    };
    format.findInCopy(record).forEach(report);
    reportWhenKnown(() => format.findInCopy(record), report);
  };
  const reportInputs = (sink: string, numbers: number[], record: ServiceRecord, position: Position): void => {
    // Histories are shared, so they get nothing of the content.
    const output = { ...position, key: crc32(record.key), ...(names.length > 1 && { outlet: sink }) };
    const place = format.hasFind || format.check || translation ? undefined : format.findPlace(record);
    const defect = shapes.get(sink)!.inspect(record, numbers, place);
    for (const number of numbers) {
      reached.getOrInsert(number, []).push(sink);
      if (!isPartial(reached.get(number)!, together)) pending.receive(number);
    }
    emit({ kind: 'output', ...output, numbers, ...(defect && { defect }) });
  };
  const translation =
    results === undefined || results === 'none'
      ? undefined
      : translateResults(results, format, {
          onCopy: (number, record, position) => reportInputs(names[0]!, [number], record, position),
          onChange: (number, isMissing) => (isMissing ? pending.withdraw(number) : pending.receive(number)),
        });
  const reportOutput =
    (sink: string, isWanted: (number: number) => boolean = () => true): OnResult =>
    (record, position) => {
      if (translation !== undefined) return translation.add(record, position) || pending.receiveForeign();
      if (format.check !== undefined) {
        kept.push(record);
        return reportInputs(sink, [], record, position);
      }
      const numbers = format.findInOutput(record).filter(isWanted);
      if (numbers.length > 0) return reportInputs(sink, numbers, record, position);
      pending.receiveForeign();
      if (format.hasFind && format.findPlace(record) === 'value') ignored++;
    };
  const noteUnreadable = (error: unknown, isOwn: boolean): void => {
    unreadable.count++;
    unreadable.error ??= error;
    if (isOwn) unreadable.ownCount++;
    else pending.receiveForeign();
  };
  const follow =
    (sink: string): OnResult =>
    (record, position) => {
      if (!names.includes(sink)) return reportDeadLetter(record, position);
      lastOffsets.set(`${sink} ${position.partition}`, position.offset);
      try {
        reportOutput(sink)(record, position);
        // The command prints its results again.
        if (sink === commandSink) return;
        reportWhenKnown(
          () => format.findInOutput(record),
          (number) => reportOutput(sink, (each) => each === number)(record, position),
        );
      } catch (error) {
        noteUnreadable(error, isTotal(results) || format.findPlace(record) !== undefined);
      }
    };
  const replaceRows: Translation['replace'] = (group, rows, position) => {
    lastOffsets.set(commandSink, position.offset);
    try {
      translation!.replace(group, rows, position);
    } catch (error) {
      noteUnreadable(error, true);
    }
  };
  const openSink = async (name: string): Promise<Sink> => {
    if (name === commitSink) return openCommitSink(options.input!, context, follow(name));
    if (name !== commandSink) return await openTopicSink(await openTopic(admin, name), context, follow(name));
    const command = parseCommand(options.outputCommand!, options.store);
    return openCommandSink(
      command,
      context,
      follow(name),
      translation && { ...translation, replace: replaceRows },
    );
  };

  await using opening = new AsyncDisposableStack();
  const sinks: (Sink & { name: string })[] = [];
  for (const name of [names, options.deadLetters ?? []].flat()) {
    const sink = await openSink(name);
    opening.defer(sink.stop);
    sinks.push({ ...sink, name });
  }
  const opened = opening.move();
  let isFollowing = true;
  return {
    name: names.join(', '),
    shapes,
    together,
    kept,
    unreadable,
    translation,
    countIgnored: (): number => ignored,
    noticeInput(input: Input): void {
      translation?.settle(input);
      for (const sink of sinks) sink.noticeInput?.(input);
    },
    hasAny: () => lastOffsets.size > 0,
    /** @returns a function that says whether each partition with outputs has got a new one since */
    expectEverywhere() {
      const before = [...lastOffsets];
      return async () =>
        lastOffsets.size > 0 && before.every(([partition, offset]) => lastOffsets.get(partition)! > offset);
    },
    async followNewPartitions(): Promise<void> {
      for (const sink of sinks) await sink.followNewPartitions?.();
    },
    async reachEnd(atMostMs: number, signal: AbortSignal): Promise<boolean> {
      for (const sink of sinks) if (!(await sink.reachEnd(atMostMs, signal))) return false;
      return true;
    },
    findProblem: (): string | undefined => sinks.flatMap((sink) => sink.findProblem?.() ?? [])[0],
    getLagMs: (): number => Math.max(...sinks.map((sink) => sink.getLagMs?.() ?? 0)),
    /** False once missing inputs were searched for again, or results have disappeared. */
    isFollowing: (): boolean => isFollowing && !sinks.some((sink) => sink.hasLostResults?.()),
    /** After an unclean election, new records can have offsets that were read before. */
    async searchAgain(numbers: readonly number[]): Promise<void> {
      isFollowing = false;
      // The function may have failed for the missing ones.
      if (unreadable.count > 0) throw unreadable.error;
      for (const { name, readAgain } of sinks) {
        if (translation && readAgain && names.includes(name)) {
          await translation.readAgain(numbers, readAgain);
          continue;
        }
        const wanted = new Set(numbers.filter((number) => !reached.get(number)?.includes(name)));
        const isWanted = (number: number): boolean => wanted.has(number);
        await readAgain?.(names.includes(name) ? reportOutput(name, isWanted) : reportDeadLetter);
      }
    },
    stop: (): Promise<void> => opened.disposeAsync(),
  };
}
