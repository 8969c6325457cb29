import { z } from 'zod';
import { bulkRequest } from '../model/cluster/ping.ts';
import { linkFault } from './link-damage.ts';

/** Closes each connection after a number of bytes, so that requests and answers are cut off in the middle. */
export const limitData = linkFault({
  kind: 'limit-data',
  summary: 'closes each connection after a given number of bytes; healed by removing the limit',
  needs: 'toxics',
  parameters: z.strictObject({
    bytes: z
      .int()
      .positive()
      .max(1_000_000)
      .describe('number of bytes that a connection delivers before it closes'),
  }),
  damage: ({ bytes }) => ({
    effect: `connections close after ${bytes} bytes`,
    how: { does: 'add toxic', toxic: { type: 'limit_data', attributes: { bytes } }, direction: 'answers' },
    canProve: (before) => before.bytes > bytes,
    ping: { request: (portKind) => bulkRequest(portKind, 2 * bytes + 2_000), timeoutMs: 3_000, idleMs: 300 },
    findEffect: ({ bytes: received, closedMs }, before) =>
      closedMs !== null && received <= bytes
        ? `closed after ${received} bytes (before: ${before.bytes} bytes received)`
        : undefined,
  }),
});
