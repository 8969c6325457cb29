/**
 * Delays the end of connections over links: one side has closed the connection, and the other side still uses
 * it for a while.
 */
import { z } from 'zod';
import { closingRequest } from '../model/cluster/ping.ts';
import { defaultPing, linkFault } from './link-damage.ts';

export const slowClose = linkFault({
  kind: 'slow-close',
  summary: 'delays the closing of connections; healed by removing the delay',
  needs: 'toxics',
  parameters: z.strictObject({
    delayMs: z
      .int()
      .positive()
      .max(60_000)
      .describe('how long the closing of a connection is delayed, in ms'),
  }),
  damage: ({ delayMs }) => {
    const timeoutMs = delayMs + defaultPing.timeoutMs;
    return {
      effect: `connections close at least ${delayMs} ms late`,
      how: {
        does: 'add toxic',
        toxic: { type: 'slow_close', attributes: { delay: delayMs } },
        direction: 'answers',
      },
      ping: { request: closingRequest, timeoutMs, idleMs: timeoutMs },
      findEffect: ({ closedMs }, before) =>
        closedMs !== null && closedMs >= delayMs
          ? `closes after ${closedMs} ms (before: ${before.closedMs} ms)`
          : undefined,
    };
  },
});
