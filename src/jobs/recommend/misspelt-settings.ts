/**
 * `recommend` boots no Kafka that could refuse an unknown key, and would advise for the default in its place.
 */
import { distance as editDistance } from 'fastest-levenshtein';
import { UsageError } from '../../base/errors.ts';
import { listSituations, type Team } from '../../judge/analysis/timeouts/team.ts';
import { timeouts } from '../../judge/analysis/timeouts/timeouts.ts';
import { checkClusterSettings } from '../../model/cluster/cluster-settings.ts';
import { getLibrary, serviceLibraries } from '../../model/cluster/libraries/index.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { isZooKeeperKey } from '../../model/cluster/zookeeper-settings.ts';

const maxTypos = 2;

/** @throws UsageError for a key that is nearly the name of a setting that the advice reads */
export function refuseMisspeltSettings(typed: Settings, team: Team): void {
  checkClusterSettings(typed);
  const unknown = Object.keys(typed.zookeeper ?? {}).find((key) => !isZooKeeperKey(key));
  if (unknown !== undefined)
    throw new UsageError(`--set zookeeper:${unknown}: ZooKeeper has no such setting`);
  const ofCluster = listSituations(team)
    .flatMap((situation) => timeouts.flatMap(({ find }) => find(situation) ?? []))
    .flatMap(({ library, key }) => (library === undefined ? key : []));
  const ofClients = serviceLibraries
    .flatMap((name) => Object.values(getLibrary(name).settings).flatMap(Object.entries))
    .flatMap(([key, [ownName]]): string[] => [key, ownName]);
  const known = { broker: ofCluster, controller: ofCluster, producer: ofClients, consumer: ofClients };
  for (const role of ['broker', 'controller', 'producer', 'consumer'] as const) {
    for (const key of Object.keys(typed[role] ?? {}).filter((each) => !known[role].includes(each))) {
      const meant = known[role].find((name) => editDistance(key, name) <= maxTypos);
      if (meant !== undefined)
        throw new UsageError(`--set ${role}:${key}: there is no such setting; did you mean ${meant}?`);
    }
  }
}
