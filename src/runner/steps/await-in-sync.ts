import { z } from 'zod';
import { EnvironmentError } from '../../base/errors.ts';
import { isExisting } from '../../model/cluster/cluster.ts';
import { waitForAllReplicas, waitForFullIsr } from '../conditions.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { defineStep } from './step.ts';

export const awaitInSync = defineStep({
  kind: 'await-in-sync',
  onlyWaits: true,
  summary: 'waits until every replica is in sync',
  schema: z.strictObject({
    do: z.literal('await-in-sync'),
    atMostMs: milliseconds.describe(
      'after this time, the next step begins anyway; in an existing cluster, the run ends instead',
    ),
  }),
  describe: ({ atMostMs }) => `wait until every replica is in sync, at most ${atMostMs / 1000} s`,
  async execute({ atMostMs }, { cluster, admin, topic, busyTopic, signal }) {
    if (isExisting(cluster)) {
      // The team's topics need much longer than the test topic, and the next fault would take them offline.
      if (await waitForAllReplicas({ cluster, admin, signal }, atMostMs)) return;
      throw new EnvironmentError(
        `the replicas of the cluster were not in sync within ${atMostMs / 1000} s, so no further fault was injected`,
      );
    }
    const topics = busyTopic === undefined ? [topic] : [topic, busyTopic];
    await Promise.all(topics.map((each) => waitForFullIsr(admin, each, atMostMs, signal)));
  },
});
