import { z } from 'zod';
import { bulkRequest, type PingResult } from '../model/cluster/ping.ts';
import { direction, linkFault } from './link-damage.ts';

/** A ping requests the data of half a second at the limit, but not more than a broker sends in one answer. */
const measuredMs = 500;
const maximumBytes = 200_000;
/** How far the measured bandwidth may exceed the limit. */
const tolerance = 1.5;

/** Limits the bandwidth of links: followers fall behind, and fetches and large batches become slow. */
export const bandwidth = linkFault({
  kind: 'bandwidth',
  summary: 'limits the bandwidth of network links; healed by removing the limit',
  needs: 'toxics',
  parameters: z.strictObject({
    kilobytesPerSecond: z.int().positive().max(100_000).describe('bandwidth of each connection, in KB/s'),
    direction,
  }),
  damage({ kilobytesPerSecond, direction }) {
    const bytes = Math.min(kilobytesPerSecond * measuredMs, maximumBytes);
    return {
      effect: `the bandwidth is at most ${kilobytesPerSecond} KB/s`,
      how: {
        does: 'add toxic',
        toxic: { type: 'bandwidth', attributes: { rate: kilobytesPerSecond } },
        direction,
      },
      ping: {
        request: (portKind) => bulkRequest(portKind, bytes),
        timeoutMs: 6 * measuredMs,
        idleMs: measuredMs,
      },
      // If the broker was not much faster before, the measurement cannot tell the difference.
      canProve: (before) => (getBandwidth(before) ?? 0) > 2 * tolerance * kilobytesPerSecond,
      findEffect(result, before) {
        const rate = getBandwidth(result);
        return rate !== undefined && rate <= kilobytesPerSecond * tolerance
          ? `${rate.toFixed(1)} KB/s (before: ${getBandwidth(before)?.toFixed(0)} KB/s)`
          : undefined;
      },
    };
  },
});

/** In KB/s, which is the same as bytes/ms. */
function getBandwidth({ bytes, connectMs, lastMs }: PingResult): number | undefined {
  return bytes === 0 || connectMs === null || lastMs === null ? undefined : bytes / (lastMs - connectMs);
}
