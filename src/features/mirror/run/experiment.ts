import { intact } from '../../../runner/experiment/expectation.ts';
import type { ExperimentInput } from '../../../runner/experiment/experiment.ts';

/** The target for faults of the network between MirrorMaker and the primary cluster. */
export const regionLink = { from: 'mirror-maker', to: { allOf: 'broker' } } as const;

/** The expectation that the standby cluster gets every acknowledged record. */
export const allCopied = {
  name: 'all acknowledged records are copied',
  measure: 'mirror.lost',
  equals: 0,
} as const;

/** The expectations for consumer groups after the step `fail-over`. */
export const groupsResume = [
  { name: 'no group skips a record', measure: 'mirror.failover.skipped', equals: 0 },
  { name: 'all groups resume', measure: 'mirror.failover.readsMs', atMost: 60_000 },
] as const;

/** Returns an experiment with a standby cluster and MirrorMaker. Everything else is as small as it can be. */
export function defineRegionExperiment(
  own: Pick<ExperimentInput, 'name' | 'shows' | 'method' | 'expectations'>,
): ExperimentInput {
  return {
    ...own,
    suites: ['regions'],
    sizes: { controllers: 1, zookeepers: 1 },
    workload: { mirror: {}, consumer: false, intervalMs: 500 },
    expectations: [...own.expectations, ...intact],
  };
}
