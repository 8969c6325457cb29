/**
 * The labels of everything that kafka-chaos creates in Docker: the process that created it, and its cluster.
 * The cleanup finds resources by these labels, also after a kill -9.
 */
import { getOwnLabel } from '../../../base/process-owner.ts';

export const ownerLabel = 'kafka-chaos.owner';
export const clusterLabel = 'kafka-chaos.cluster';
/** The label of an empty volume that marks a cluster which outlives its process (`up`, `--keep`). */
export const keptLabel = 'kafka-chaos.kept';

/** The cluster label of a container that belongs to no cluster, such as one that downloads jars. */
export const noCluster = 'none';

export function ownerLabels(cluster: string = noCluster): Record<string, string> {
  return { [ownerLabel]: getOwnLabel(), [clusterLabel]: cluster };
}
