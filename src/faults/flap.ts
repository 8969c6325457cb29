/**
 * Switches a fault of links on and off repeatedly, so that each outage begins before the last recovery is
 * complete.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { bandwidth } from './bandwidth.ts';
import { blackhole } from './blackhole.ts';
import { cut } from './cut.ts';
import { defineFault, listNeeds } from './fault.ts';
import { latency } from './latency.ts';
import { damageLinks } from './link-damage.ts';
import { reset } from './reset.ts';

const repeatable = { cut, blackhole, reset, latency, bandwidth };
const duration = z.int().min(100).max(600_000);
const linkFaults = z.discriminatedUnion('fault', [
  z.strictObject({ fault: z.literal('cut'), with: cut.parameters.prefault({}) }),
  z.strictObject({ fault: z.literal('blackhole'), with: blackhole.parameters.prefault({}) }),
  z.strictObject({ fault: z.literal('reset'), with: reset.parameters.prefault({}) }),
  z.strictObject({ fault: z.literal('latency'), with: latency.parameters }),
  z.strictObject({ fault: z.literal('bandwidth'), with: bandwidth.parameters }),
]);

export const flap = defineFault({
  kind: 'flap',
  summary: 'switches a network fault on and off repeatedly; healed by switching it off',
  target: 'links',
  needs: ['links', 'pings'],
  needsFor: ({ of }) => listNeeds(repeatable[of.fault], of.with),
  parameters: z.strictObject({
    of: linkFaults
      .prefault({ fault: 'cut' })
      .describe("the fault to repeat, such as { fault: 'latency', with: { latencyMs: 200 } }"),
    onMs: duration.default(1_000).describe('how long the fault stays on each time, in ms'),
    offMs: duration.default(1_000).describe('how long the fault stays off each time, in ms'),
  }),
  async inject(context, links, { of, onMs, offMs }) {
    // The schema has checked that the parameters belong to the fault.
    const damage = repeatable[of.fault].damage(of.with as never);
    // Only the first turn is proven, because a proof can take longer than a turn.
    const { on, off, ...fault } = await damageLinks(context, links, damage);
    const end = new AbortController();
    let turns = 1;
    const flapping = (async () => {
      for (;;) {
        await sleep(onMs, undefined, end);
        await off();
        await sleep(offMs, undefined, end);
        await on();
        turns++;
      }
    })();
    // The loop ends with an AbortError. If a proxy could not be switched, the proof of the healing fails.
    flapping.catch(() => {});
    return {
      evidence: { ...fault.evidence, onMs, offMs },
      async undo() {
        end.abort();
        await flapping.catch(() => {});
        await fault.undo();
      },
      awaitHealed: async () => ({ ...(await fault.awaitHealed()), turns }),
    };
  },
});
