/**
 * The claims of five articles about failures of ZooKeeper and KRaft. Some contradict each other, and both are
 * listed.
 */
import { programName } from '../../base/program-name.ts';
import type { List } from '../../session/extension.ts';
import { controllers } from './articles/controllers.ts';
import { operation } from './articles/operation.ts';
import { replication } from './articles/replication.ts';
import { zookeeper } from './articles/zookeeper.ts';
import type { Claim } from './claim.ts';

export const claims: readonly Claim[] = [...zookeeper, ...controllers, ...replication, ...operation];

export const claimList: List = {
  hit: { label: 'claim from an article, which may be refuted', weight: 0.2, isLast: true },
  isSearchedAlone: true,
  entries: () =>
    claims.map(({ id, says }) => ({
      name: id,
      summary: says,
      details: () => [
        [
          'Kind',
          `A claim from an article, which may be refuted. "${programName} claims" shows the verdicts.`,
        ],
      ],
    })),
};
