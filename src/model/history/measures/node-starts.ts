/**
 * The starts of nodes after a fault. How long a JVM starts depends on the machine. But a broker also cannot
 * return before its old session has expired, and that wait is the same on any machine.
 */

import { z } from 'zod';
import type { EventOf } from '../entry.ts';
import type { Fold } from './fold.ts';
import { ms } from './schema.ts';
import { ceilMs, type Span } from './time.ts';

export const nodeStart = z.object({
  node: z.string(),
  fromMs: ms('When the process began, counted from the start of the run'),
  toMs: ms('When the node served requests, counted from the start of the run'),
  sessionWait: z
    .object({
      fromMs: ms('When the wait began, counted from the start of the run'),
      toMs: ms('When the wait ended, counted from the start of the run'),
    })
    .optional()
    .describe("The part in which Kafka waited for a dead broker's session to expire; missing if it did not"),
});
export type NodeStart = z.output<typeof nodeStart>;

type Sign = Pick<EventOf<'node-log'>, 'node' | 'what' | 'timeNs'>;

export function measureNodeStarts(): Fold<NodeStart[]> {
  const starts: (Span & { node: string })[] = [];
  /** By node, when its first process began. With ZooKeeper, it exits until its old session has expired. */
  const startingNs = new Map<string, number>();
  const dead = new Set<string>();
  const signs: Sign[] = [];
  return {
    add(entry) {
      if (entry.kind === 'process') {
        const { node, running, timeNs } = entry;
        if (!running) dead.add(node);
        else if (dead.delete(node) && !startingNs.has(node)) startingNs.set(node, timeNs);
      }
      if (entry.kind === 'node-log' && startingNs.size > 0)
        signs.push({ node: entry.node, what: entry.what, timeNs: entry.timeNs });
      // A fault that starts a node waits until the node serves: as its healing, or as its effect.
      if (entry.kind !== 'fault-healed' && entry.kind !== 'fault-injected') return;
      for (const [node, fromNs] of startingNs) {
        if (entry.nodes?.includes(node) === false) continue;
        startingNs.delete(node);
        if (!dead.has(node)) starts.push({ node, fromNs, toNs: entry.timeNs });
      }
    },
    result: () =>
      starts.map((start) => {
        const wait = findSessionWait(start, signs);
        return { node: start.node, ...toPeriod(start), ...(wait && { sessionWait: toPeriod(wait) }) };
      }),
  };
}

const toPeriod = ({ fromNs, toNs }: Span) => ({ fromMs: ceilMs(fromNs), toMs: ceilMs(toNs) });

function findSessionWait({ fromNs, toNs }: Span, all: readonly Sign[]): Span | undefined {
  const signs = all.filter(({ timeNs }) => fromNs < timeNs && timeNs <= toNs);
  const refused = new Set(signs.flatMap(({ node, what }) => (what === 'registration-refused' ? node : [])));
  const [first, ...others] = signs.filter(
    ({ node, what }) =>
      ['fenced', 'session-expired', 'registration-refused'].includes(what) ||
      (what === 'registered' && refused.has(node)),
  );
  if (first === undefined) return undefined;
  // A new leader of the quorum starts all sessions anew, so they did not run while it was starting itself.
  const election = signs.findLast(
    ({ what, timeNs }) => ['controller-elected', 'ensemble-joined'].includes(what) && timeNs < first.timeNs,
  );
  return { fromNs: election?.timeNs ?? fromNs, toNs: (others.at(-1) ?? first).timeNs };
}
