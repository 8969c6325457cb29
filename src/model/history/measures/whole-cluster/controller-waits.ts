/** The parts of a broker's restart that the controller decides, and not the speed of the machine. */

import { z } from 'zod';
import type { NodeLogSign } from '../../entry.ts';
import type { Fold } from '../fold.ts';
import { ms } from '../schema.ts';
import { ceilMs } from '../time.ts';

const wait = z.object({
  node: z.string(),
  is: z
    .enum(['shutdown', 'registration'])
    .describe(
      'Its controlled shutdown, or a registration that was refused until its old session had expired',
    ),
  fromMs: ms('When the broker first asked, counted from the start of the run'),
  forMs: ms('Time from then until the controller agreed'),
});
export type ControllerWait = z.output<typeof wait>;

export const controllerWaits = z
  .array(wait)
  .optional()
  .describe('How long brokers waited for the controller when they stopped or started');

const beginnings: Partial<Record<NodeLogSign, ControllerWait['is']>> = {
  'shutdown-began': 'shutdown',
  'registration-refused': 'registration',
};
const ends: Partial<Record<NodeLogSign, ControllerWait['is']>> = {
  'shutdown-approved': 'shutdown',
  registered: 'registration',
};

export function findControllerWaits(): Fold<ControllerWait[]> {
  const waits: ControllerWait[] = [];
  const open = new Map<string, { is: ControllerWait['is']; fromNs: number }>();
  return {
    add(entry) {
      // The lines of a process can arrive after its exit, but not after the start of the next one.
      if (entry.kind === 'process' && entry.running) open.delete(entry.node);
      if (entry.kind !== 'node-log') return;
      const { node, what, timeNs } = entry;
      const [begins, begun] = [beginnings[what], open.get(node)];
      if (begins !== undefined && begins !== begun?.is) open.set(node, { is: begins, fromNs: timeNs });
      if (begun === undefined || begun.is !== ends[what]) return;
      waits.push({ node, is: begun.is, fromMs: ceilMs(begun.fromNs), forMs: ceilMs(timeNs - begun.fromNs) });
      open.delete(node);
    },
    result: () => [...waits],
  };
}
