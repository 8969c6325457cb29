import { nameLoad } from '../features/load/name.ts';
import type { Run } from './run-json.ts';

/** What a run used besides the cluster and the probe, by name. Runs that differ in it are not repeats of each other. */
export const getIdentity = (run: Run): Record<string, string> => ({
  applications: run.workload.applications.map((each) => each.client).join(', ') || 'none',
  load: nameLoad(run) ?? 'none',
  pipeline: run.workload.pipeline?.known ?? run.workload.pipeline?.command ?? 'none',
});
