import { sum } from 'd3-array';
import type { Delay, DelayCause, DelayPart } from './schema.ts';

const ofCluster: readonly DelayCause[] = ['detection', 'election', 'cluster', 'cut', 'dns'];
export const isOfClient = ({ cause }: DelayPart): boolean => !ofCluster.includes(cause);

export const getTotalMs = (parts: readonly DelayPart[]): number => sum(parts, ({ ms }) => ms);

/** How much longer than the cluster the client was unavailable. */
export const getOwnMs = ({ parts }: Delay): number => getTotalMs(parts.filter(isOfClient));

/** The client's own time, with one part for each cause: an outage of the cluster can divide a part in two. */
export function sumOwnParts({ parts }: Delay): DelayPart[] {
  const byCause = Map.groupBy(parts.filter(isOfClient), ({ cause, setting }) => `${cause} ${setting}`);
  return [...byCause.values()].map((same) => ({ ...same[0]!, ms: getTotalMs(same) }));
}

/** The longest part of the client's own time. */
export const findLongestPart = (delay: Delay): DelayPart | undefined =>
  sumOwnParts(delay).sort((a, b) => b.ms - a.ms)[0];
