/**
 * Adds latency to links, like a distant data centre or a congested network. With jitter, each packet has its
 * own latency.
 */
import { z } from 'zod';
import { defaultPing, direction, getAnswerMs, hasBytes, linkFault } from './link-damage.ts';

export const latency = linkFault({
  kind: 'latency',
  summary: 'adds latency to network links; healed by removing the latency',
  needs: 'toxics',
  parameters: z.strictObject({
    latencyMs: z.int().positive().max(60_000).describe('latency added to each packet, in ms'),
    jitterMs: z.int().nonnegative().default(0).describe('random variation of the latency, in ms'),
    direction,
  }),
  damage({ latencyMs, jitterMs, direction }) {
    const roundTripMs = (direction === 'both' ? 2 : 1) * Math.max(1, latencyMs - jitterMs);
    return {
      effect: `the round trip takes at least ${roundTripMs} ms`,
      how: {
        does: 'add toxic',
        toxic: { type: 'latency', attributes: { latency: latencyMs, jitter: jitterMs } },
        direction,
      },
      canProve: hasBytes,
      ping: { ...defaultPing, timeoutMs: 2 * (latencyMs + jitterMs) + defaultPing.timeoutMs },
      findEffect(result, before) {
        const answerMs = getAnswerMs(result);
        return answerMs !== null && answerMs >= roundTripMs
          ? `responds after ${answerMs} ms (before: ${getAnswerMs(before)} ms)`
          : undefined;
      },
    };
  },
});
