/** What experiments with a standby cluster have in common. */
import { UsageError } from '../../base/errors.ts';
import { intact } from './expectation.ts';
import type { Experiment, ExperimentInput } from './experiment.ts';

export const regionLink = { from: 'mirror-maker', to: { allOf: 'broker' } } as const;

export const nothingLost = {
  name: 'all acknowledged records are copied',
  measure: 'mirror.lost',
  equals: 0,
} as const;

export const groupsResume = [
  { name: 'no group skips a record', measure: 'mirror.failover.skipped', equals: 0 },
  { name: 'all groups resume', measure: 'mirror.failover.readsMs', atMost: 60_000 },
] as const;

type Own = Pick<ExperimentInput, 'name' | 'shows' | 'method' | 'expectations'>;

/** Two clusters and MirrorMaker share the machine, so everything else is as small as it can be. */
export const defineRegionExperiment = (own: Own): ExperimentInput => ({
  ...own,
  suites: ['regions'],
  sizes: { controllers: 1, zookeepers: 1 },
  workload: { mirror: {}, consumer: false, intervalMs: 500 },
  expectations: [...own.expectations, ...intact],
});

/** @throws UsageError if an option about MirrorMaker would change none of the experiments */
export function requireMirror(experiments: readonly Experiment[], option: string): void {
  if (experiments.every(({ workload }) => workload.mirror === undefined))
    throw new UsageError(`${option} needs an experiment with a standby cluster, such as region-lost`);
}
