import type { AddedResults } from '../../base/extension-types.ts';
import { formatSettings } from '../../model/cluster/settings.ts';
import type { Workload } from '../extensions/context.ts';
import { listFeatures } from '../extensions/installed.ts';
import type { Run } from '../formats/run-json.ts';

/**
 * What a run used besides the cluster and the probe, by name. Runs that differ in it are not repeats of each
 * other. All runs have the same names.
 */
export function getIdentity(run: AddedResults & { workload: Workload }): Record<string, string> {
  const entries = listFeatures().flatMap(([name, { identity }]) =>
    Object.entries(identity?.(run[name], run.workload) ?? {}),
  );
  return Object.fromEntries(entries.map(([name, value]) => [name, value || unused]));
}

const keyNames: Readonly<Record<string, string>> = {
  serviceHealth: 'health check',
  applications: 'test clients',
};

/** How reports show a key of the identity. Trend databases store the keys. */
export const nameIdentityKey = (key: string): string => keyNames[key] ?? key;

/** The value for a feature that the run did not have. */
export const unused = 'none';

/** The settings from a team's files, each `role:key=value`. They are no part of the name of a run. */
export function listSetup({ setup, workload }: Pick<Run, 'setup' | 'workload'>): string[] {
  const ofClients = [{ client: 'client', ...workload }, ...workload.applications].flatMap(
    ({ client, clientSettings }) =>
      Object.entries(clientSettings ?? {}).map(([key, value]) => `${client}:${key}=${value}`),
  );
  return [...formatSettings(setup?.settings ?? {}), ...ofClients].sort();
}
