/**
 * The labels of everything that kafka-chaos creates in Docker: the process that created it, and its cluster.
 * The cleanup finds resources by these labels, also after a kill -9.
 */
import { getOwnLabel } from '../../../base/process-owner.ts';

export const ownerLabel = 'kafka-chaos.owner';
export const clusterLabel = 'kafka-chaos.cluster';
/** The label of an empty volume that marks a cluster which outlives its process (`up`, `--keep`). */
export const keptLabel = 'kafka-chaos.kept';

export function ownerLabels(cluster: string): Record<string, string> {
  return { [ownerLabel]: getOwnLabel(), [clusterLabel]: cluster };
}
