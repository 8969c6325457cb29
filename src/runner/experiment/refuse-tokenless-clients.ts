/** Built-in clients that run in a process of their own cannot use the tokens of kafka-chaos. */
import { UsageError } from '../../base/errors.ts';
import type { Access } from '../../model/cluster/access.ts';
import { findRefusal } from '../participants/index.ts';
import type { Experiment } from './experiment.ts';

/** @throws UsageError if the workload has such a client, and the cluster needs tokens */
export function refuseTokenlessClients(experiment: Experiment, { tokenLogin }: Access): void {
  const refusal = tokenLogin && findRefusal(experiment, 'tokens');
  if (refusal !== undefined) throw new UsageError(refusal);
}
