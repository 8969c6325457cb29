/**
 * What went wrong anywhere in the cluster. State decides, and logs explain: each part finds a broken state,
 * says whether a fault or the test machine explains it, and quotes the error that belongs to it.
 */

import { z } from 'zod';
import { combineFolds, type Fold } from '../fold.ts';
import type { NamedNode } from '../recovery.ts';
import { controllerWaits, findControllerWaits } from './controller-waits.ts';
import { deaths, findDeaths } from './deaths.ts';
import { collectDisks, disks } from './disks.ts';
import { findMembershipChanges, membership } from './membership.ts';
import { groupNodeErrors, nodeErrors } from './node-errors.ts';
import { measurePast, past } from './past.ts';
import { listUnreadLogs, unreadLogs } from './unread-logs.ts';
import { findUnrecovered, unrecovered } from './unrecovered.ts';

export const wholeCluster = z.object({
  deaths,
  unrecovered,
  disks,
  membership,
  controllerWaits,
  nodeErrors,
  unreadLogs,
  past,
});
export type WholeCluster = z.output<typeof wholeCluster>;

export const measureWholeCluster = (nodes: readonly NamedNode[]): Fold<WholeCluster> =>
  combineFolds({
    deaths: findDeaths(),
    unrecovered: findUnrecovered(nodes),
    disks: collectDisks(nodes),
    membership: findMembershipChanges(nodes),
    controllerWaits: findControllerWaits(),
    nodeErrors: groupNodeErrors(),
    unreadLogs: listUnreadLogs(),
    past: measurePast(nodes),
  });
