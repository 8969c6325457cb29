/**
 * Partitions the network: nothing passes over the links between two sides, but both sides are alive. The
 * target defines the shape: symmetric, one-way, partial, a bridge or a ring.
 */
import { z } from 'zod';
import { blackhole } from './blackhole.ts';
import { cut } from './cut.ts';
import { defineFault } from './fault.ts';
import { damageLinks, defaultPing, type LinkDamage } from './link-damage.ts';

const damages = {
  silence: () => blackhole.damage({ direction: 'both' }),
  refusal: () => cut.damage({}),
  'lost-packets': (): LinkDamage => ({
    effect: 'no packets arrive',
    how: { does: 'lose packets', percent: 100, direction: 'both' },
    ping: defaultPing,
    // A ping of a client may stay within one machine.
    canProve: () => false,
    findEffect: ({ answer }) => (answer === 'unreachable' ? 'no response' : undefined),
  }),
};

export const partition = defineFault({
  kind: 'partition',
  summary: 'creates a network partition by blocking the target links; healed by reconnecting both sides',
  target: 'links',
  demands: { active: 'idle', healing: 'calm' },
  needs: ['links', 'pings'],
  needsFor: ({ as }) =>
    (({ silence: [], refusal: ['refusedLinks'], 'lost-packets': ['packets'] }) as const)[as],
  parameters: z.strictObject({
    as: z
      .enum(['silence', 'refusal', 'lost-packets'])
      .default('silence')
      .describe(
        'how the network partition appears to each side: silence (no response), refusal (connections are refused) or lost-packets (like silence, but connections are never closed)',
      ),
  }),
  inject: (context, links, { as }) => damageLinks(context, links, damages[as]()),
});
