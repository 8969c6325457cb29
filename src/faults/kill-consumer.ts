/**
 * Kills the consumers of the client libraries. They do not leave their groups, so their successors wait until
 * the old sessions have expired.
 */
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { allSettledOrThrow } from '../base/promises.ts';
import { applyDamage } from './damage.ts';
import { defineFault } from './fault.ts';

export const killConsumer = defineFault({
  kind: 'kill-consumer',
  summary: 'kills the consumer of each --client; healed by starting a new consumer in the same group',
  target: 'cluster',
  needs: [],
  parameters: z.strictObject({}),
  async inject({ clientGroups: groups = [], signal }) {
    if (groups.length === 0) throw new UsageError('kill-consumer needs a --client that consumes');
    const consumers = groups.map(({ process }) => process).join(', ');
    return applyDamage(signal, {
      effect: 'the consumers were killed',
      apply: () => allSettledOrThrow(groups.map((each) => each.kill())),
      proveEffect: async () =>
        groups.every((each) => each.hasExited()) ? { of: 'consumers', consumers } : undefined,
      async undo() {
        for (const each of groups) each.restart();
      },
      proveHealed: async () => ({ restarted: consumers }),
    });
  },
});
