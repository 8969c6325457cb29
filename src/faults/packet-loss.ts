/**
 * Loses packets of links at random, like a bad cable or an overloaded switch. Connections stay open: TCP
 * sends the lost packets again, later and later. With 100 %, this is a network partition as it really is:
 * nobody closes a connection, neither now nor when it heals.
 */
import { z } from 'zod';
import { applyDamage } from './damage.ts';
import { defineFault } from './fault.ts';
import { direction, isDead } from './link-damage.ts';

/** Some requests, so that there are packets to lose. */
const ping = { timeoutMs: 500, idleMs: 20 };

export const packetLoss = defineFault({
  kind: 'packet-loss',
  summary: 'drops packets on network links at random; healed by delivering all packets again',
  target: 'links',
  needs: ['packets', 'pings'],
  needsFor: ({ percent }) => (percent < 100 ? ['randomLoss'] : []),
  parameters: z.strictObject({
    percent: z.number().min(0.1).max(100).default(10).describe('percentage of packets to drop'),
    direction: direction.default('both').describe(direction.description!),
  }),
  async inject({ cluster, signal, onDamage }, links, { percent, direction }) {
    const { packets, pings } = cluster;
    const loss = packets.lose(links, percent, direction);
    let lost = 0;
    return await applyDamage(signal, {
      effect: `${percent} % of the packets are lost: ${links.map(({ name }) => name).join(', ')}`,
      async apply() {
        await loss.on();
        onDamage?.(links);
      },
      async proveEffect() {
        await pings.links(links, ping);
        lost = await loss.countLost();
        if (lost === 0) return undefined;
        const perLink = links.map(({ name }) => [name, `loses ${percent} % of the packets`]);
        return { ...Object.fromEntries(perLink), 'packets lost at once': lost };
      },
      async undo() {
        lost = Math.max(lost, await loss.countLost());
        await loss.off();
      },
      async proveHealed() {
        const results = await pings.links(links, ping);
        const silent = links.filter((_, index) => results[index]!.answer === 'unreachable');
        // A dead process does not answer.
        const areDead = await Promise.all(silent.map((link) => isDead(cluster, link)));
        return areDead.includes(false) ? undefined : { 'packets lost': lost };
      },
    });
  },
});
