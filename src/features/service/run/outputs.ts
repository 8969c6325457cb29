/** Follows the results and the dead letters of a service, and finds the inputs in them. */

import { crc32 } from 'node:zlib';
import type { Admin } from '../../../kafka/requests/admin.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { parseCommand } from '../command.ts';
import { commandSink, isPartial } from '../sinks.ts';
import { type CommandScene, openCommandSink } from './command-sink.ts';
import type { PendingInputs } from './pending-inputs.ts';
import type { ServiceRecord } from './records.ts';
import { trackShape } from './shape.ts';
import type { OnResult, Sink } from './sink.ts';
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

interface OutputScene extends CommandScene {
  access: Access;
  admin: Admin;
  progress: PendingInputs;
}

export const listSinks = ({ output = [], outputCommand }: OutputOptions): string[] =>
  [output, outputCommand === undefined ? [] : commandSink].flat();

export type Outputs = Awaited<ReturnType<typeof followOutputs>>;

export async function followOutputs(scene: OutputScene, options: OutputOptions) {
  const { admin, format, progress, emit } = scene;
  const names = listSinks(options);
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
      progress.receiveDeadLetter(number);
      emit({ kind: 'dead-letter', number });
    };
    format.findInCopy(record).forEach(report);
    reportWhenKnown(() => format.findInCopy(record), report);
  };
  const reportOutput =
    (sink: string, isWanted: (number: number) => boolean = () => true): OnResult =>
    (record, position) => {
      // Histories are shared, so they get nothing of the content.
      const output = { ...position, key: crc32(record.key), ...(names.length > 1 && { outlet: sink }) };
      if (format.check !== undefined) {
        kept.push(record);
        return emit({ kind: 'output', ...output, numbers: [] });
      }
      const numbers = format.findInOutput(record).filter(isWanted);
      if (numbers.length === 0) return progress.receiveForeign();
      const place = format.hasFind ? undefined : format.findPlace(record);
      const defect = shapes.get(sink)!.inspect(record, numbers, place);
      for (const number of numbers) {
        reached.set(number, [...(reached.get(number) ?? []), sink]);
        if (!isPartial(reached.get(number)!, together)) progress.receive(number);
      }
      emit({ kind: 'output', ...output, numbers, ...(defect && { defect }) });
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
        unreadable.count++;
        unreadable.error ??= error;
        if (format.findPlace(record) === undefined) progress.receiveForeign();
        else unreadable.ownCount++;
      }
    };

  await using opening = new AsyncDisposableStack();
  const sinks: (Sink & { name: string })[] = [];
  for (const name of [names, options.deadLetters ?? []].flat()) {
    const sink =
      name === commandSink
        ? openCommandSink(parseCommand(options.outputCommand!, options.store), scene, follow(name))
        : await openTopicSink(await openTopic(admin, name), scene, follow(name));
    opening.defer(sink.stop);
    sinks.push({ ...sink, name });
  }
  const opened = opening.move();
  let isFollowing = true;
  return {
    ...{ name: names.join(', '), shapes, together, kept, unreadable },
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
        const wanted = new Set(numbers.filter((number) => !reached.get(number)?.includes(name)));
        const isWanted = (number: number): boolean => wanted.has(number);
        await readAgain?.(names.includes(name) ? reportOutput(name, isWanted) : reportDeadLetter);
      }
    },
    stop: (): Promise<void> => opened.disposeAsync(),
  };
}
