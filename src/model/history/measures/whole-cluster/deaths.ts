/** Processes and threads that ended by themselves: why, by their logs, and whom that blames. */

import { z } from 'zod';
import { quoteError } from '../../../cluster/logged-errors.ts';
import { isRoutineError } from '../../../cluster/routine-errors.ts';
import type { EventOf } from '../../entry.ts';
import { hasEffect } from '../../fault-effects.ts';
import type { Fold } from '../fold.ts';
import { type CausedBy, causedBy, ms } from '../schema.ts';
import { stalls } from '../stalls.ts';
import { ceilMs, overlaps, type Span } from '../time.ts';
import { hits, trackFaultSpans } from './fault-spans.ts';

const death = z.object({
  atMs: ms('When it ended, counted from the start of the run'),
  node: z.string(),
  thread: z.string().optional().describe('The name of the thread; missing if the whole process exited'),
  exitCode: z.int().optional().describe('The exit code of the process'),
  isAtStart: z.boolean().describe('Whether the run had started the process less than a minute earlier'),
  logged: z.string().nullable().describe('The error that explains it; null if the node logged none'),
  causedBy,
});
export type Death = z.output<typeof death>;
export const deaths = z
  .array(death)
  .nullable()
  .describe(
    'Processes and threads of nodes that ended by themselves, in order; null if processes were not observed',
  );

/** SIGHUP, SIGINT, SIGKILL and SIGTERM come from outside. A JVM that crashes ends with other signals. */
const signalledCodes = [129, 130, 137, 143];
export const isCrashCode = (exitCode: number | null): exitCode is number =>
  exitCode !== null && !signalledCodes.includes(exitCode);

/** A node exits if it cannot reach ZooKeeper or the controllers while it starts. */
const ofWaiting =
  /Timeout|Timed out|unable to register|CancellationException|ConnectionLoss|SessionExpired|UnknownHost|resolve address/;
/** With ZooKeeper, the id of a killed broker is taken until its session expires. */
const ofTakenId = /NodeExistsException/;
const ofMachine =
  /unable to create (?:new )?native thread|insufficient memory|Cannot allocate memory|No space left/;

const startNs = 60e9;
/** An earlier error is unlikely to be the reason for an exit. */
const lastWordsNs = 10e9;

type NodeError = EventOf<'node-error'>;

/**
 * It begins with the end of the previous process, because the engine can report a start after its first
 * lines.
 */
interface Life extends Span {
  node: string;
  /** When the engine reported its start, if the node had another process in this run. */
  restartedNs?: number;
  crashCode?: number;
}

export function findDeaths(): Fold<Death[] | null> {
  const faults = trackFaultSpans();
  const machine = stalls();
  const lives: Life[] = [];
  const errors: NodeError[] = [];

  const blame = (life: Life, atNs: number, error: NodeError | undefined): CausedBy => {
    const text = `${error?.message} ${error?.cause}`;
    const before = { fromNs: Math.max(life.restartedNs ?? 0, atNs - startNs), toNs: atNs };
    const active = faults.result().filter((span) => overlaps(span, before));
    if (
      active.some(
        (each) =>
          hits(each, life.node) && hasEffect(each.fault, 'can halt') && each.toNs >= atNs - lastWordsNs,
      )
    )
      return 'fault';
    if (life.restartedNs !== undefined && ofTakenId.test(text)) return 'fault';
    if (ofMachine.test(text)) return 'machine';
    if (!ofWaiting.test(text)) return 'kafka';
    if (active.length > 0) return 'fault';
    return machine.wasStarved(before) ? 'machine' : 'kafka';
  };
  const describe = (life: Life, atNs: number, error: NodeError | undefined): Death => ({
    atMs: ceilMs(atNs),
    node: life.node,
    isAtStart: atNs - (life.restartedNs ?? -Infinity) < startNs,
    logged: error === undefined ? null : quoteError(error),
    causedBy: blame(life, atNs, error),
  });
  const listDeaths = (life: Life): Death[] => {
    const { node, fromNs, toNs, crashCode } = life;
    // What the JVM prints itself has the time of its arrival, which can be after the exit.
    const isInLife = ({ logger, timeNs }: NodeError): boolean =>
      timeNs >= fromNs && timeNs <= toNs + (logger === '' ? 1e9 : 0);
    const own = errors.filter((each) => each.node === node && isInLife(each));
    const last = own.filter(({ timeNs }) => timeNs > toNs - lastWordsNs);
    if (crashCode !== undefined)
      return [{ ...describe(life, toNs, findCause(own, last)), exitCode: crashCode }];
    return own.flatMap((each) =>
      each.deadThread === undefined ? [] : { ...describe(life, each.timeNs, each), thread: each.deadThread },
    );
  };

  return {
    readsOnlyEvents: true,
    add(entry) {
      if (entry.type !== 'event') return;
      faults.add(entry);
      machine.add(entry);
      if (entry.kind === 'node-error') errors.push(entry);
      if (entry.kind !== 'process' && entry.kind !== 'node-error') return;
      const { node, timeNs } = entry;
      const previous = lives.findLast((each) => each.node === node);
      // A driver can have the logs of a node without its process.
      if (previous === undefined) lives.push({ node, fromNs: 0, toNs: Infinity });
      if (entry.kind !== 'process') return;
      const life = previous ?? lives.at(-1)!;
      if (entry.running && life.toNs < Infinity)
        lives.push({ node, fromNs: life.toNs, toNs: Infinity, restartedNs: timeNs });
      if (entry.running || life.toNs < Infinity) return;
      life.toNs = timeNs;
      if (!entry.isRequested && isCrashCode(entry.exitCode) && entry.exitCode !== 0)
        life.crashCode = entry.exitCode;
    },
    result: () => (lives.length === 0 ? null : lives.flatMap(listDeaths).sort((a, b) => a.atMs - b.atMs)),
  };
}

/**
 * The first fatal error causes the others. One without an exception, such as "Shutdown broker because all log
 * dirs have failed", follows from the exception before it.
 */
function findCause(all: readonly NodeError[], last: readonly NodeError[]): NodeError | undefined {
  const unusual = last.filter((each) => !isRoutineError(each));
  const first = last.find(({ isFatal }) => isFatal) ?? all.find(({ isFatal }) => isFatal);
  if (first === undefined) return unusual.at(-1);
  if (first.cause !== undefined || first.logger === '' || ofWaiting.test(first.message)) return first;
  const cause = unusual.findLast((each) => each.cause !== undefined && each.timeNs <= first.timeNs)?.cause;
  return { ...first, ...(cause !== undefined && { cause }) };
}
