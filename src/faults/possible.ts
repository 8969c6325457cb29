import { type Cluster, explainMissing, isExisting } from '../model/cluster/cluster.ts';
import { faults } from './index.ts';

/** Which faults work in a cluster, and why the others do not, by the reason. */
export function listPossibleFaults(cluster: Cluster): {
  possible: string[];
  impossible: [reason: string, kinds: string][];
} {
  const byReason = Map.groupBy(
    faults,
    ({ needs, explainHarm, validateTopology }) =>
      validateTopology?.(cluster.topology) ??
      explainMissing(cluster, needs) ??
      (isExisting(cluster) ? explainHarm?.({}, false) : undefined),
  );
  const listKinds = (reason: string | undefined) => byReason.get(reason)?.map(({ kind }) => kind) ?? [];
  const reasons = [...byReason.keys()].filter((reason) => reason !== undefined);
  return {
    possible: listKinds(undefined),
    impossible: reasons.map((reason) => [reason, listKinds(reason).join(', ')]),
  };
}
