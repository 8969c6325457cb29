/**
 * Closes the connections of links and refuses new ones, like a firewall that rejects, or a port without a
 * listener.
 */
import { z } from 'zod';
import { defaultPing, linkFault } from './link-damage.ts';

export const cut = linkFault({
  kind: 'cut',
  summary: 'closes existing connections and refuses new ones; healed by accepting connections again',
  needs: 'links',
  needsFor: () => ['refusedLinks'],
  parameters: z.strictObject({}),
  damage: () => ({
    effect: 'connections are refused',
    how: { does: 'refuse' },
    ping: defaultPing,
    findEffect({ answer }, before) {
      if (answer === 'refused') return 'refused';
      // A proxy in front of the node, such as that of Docker's published ports, accepts the connection and
      // closes it.
      return answer === 'closed' && before.answer === 'bytes' ? 'closed immediately' : undefined;
    },
  }),
});
