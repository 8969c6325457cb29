import type { RunContext } from '../../judge/extensions/context.ts';
import type { Load } from './measure/index.ts';

/** The load is sampled once per second, and its writes also wait for a limited network. */
const noticeableMs = 2_000;

/**
 * The partitions of the probe have almost nothing to catch up, so the load can be unavailable for much longer
 * than the probe.
 * @returns the longest write outage of the load in ms; undefined if the probe's outage covers it
 */
export function findLongerLoadOutage(
  { producers: { outageMs } }: Load,
  { produce }: RunContext,
): number | undefined {
  return outageMs > (produce.longestMs ?? 0) + noticeableMs ? outageMs : undefined;
}
