/**
 * The claims of five articles about failures of ZooKeeper and KRaft. Some contradict each other, and both are
 * listed.
 */
import { controllers } from './articles/controllers.ts';
import { operation } from './articles/operation.ts';
import { replication } from './articles/replication.ts';
import { zookeeper } from './articles/zookeeper.ts';
import type { Claim } from './claim.ts';

export const claims: readonly Claim[] = [...zookeeper, ...controllers, ...replication, ...operation];
