/**
 * Fixtures and matchers for vitest: one cluster for each test file, healthy again after each test.
 *
 *     import { expect, test } from 'kafka-chaos/vitest';
 */

import { test as base, expect, vi } from 'vitest';
import type { ChaosCluster, TopicRecord } from './entry/library/cluster.ts';
import { describeAvailability, describeLosses, describeLossesOfWatch } from './entry/library/matchers.ts';
import type { FaultAwareWatch, Watch } from './entry/library/watch.ts';
import type { ServiceTest } from './features/service/library.ts';
import { describeGuarantee } from './features/service/matchers.ts';
import { type ClusterOptions, startCluster } from './index.ts';

// Booting a cluster takes longer than vitest's five seconds. This applies to the file that imports the
// fixture.
vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

/**
 * The `test` of vitest, with the fixture `cluster`: one `ChaosCluster` for each file, healed after each test.
 * `test.override({ clusterOptions: { mode: 'zk' } })` changes the cluster options for a test file.
 */
export const test = base
  .extend('clusterOptions', { scope: 'file' }, (): ClusterOptions => ({}))
  .extend('fileCluster', { scope: 'file' }, async ({ clusterOptions }, { onCleanup }) => {
    const cluster = await startCluster(clusterOptions);
    onCleanup(() => cluster[Symbol.asyncDispose]());
    return cluster;
  })
  .extend('cluster', async ({ fileCluster }, { onCleanup }): Promise<ChaosCluster> => {
    const programs: Promise<AsyncDisposable>[] = [];
    onCleanup(async () => {
      // A test that ends by its timeout does not reach the end of its blocks.
      for (const started of await Promise.allSettled(programs)) {
        if (started.status === 'fulfilled') await started.value[Symbol.asyncDispose]();
      }
      await fileCluster.reset();
    });
    return {
      ...fileCluster,
      startProgram(...program) {
        const started = fileCluster.startProgram(...program);
        programs.push(started);
        return started;
      },
    };
  });

expect.extend({
  async toRecoverWithin(watch: Watch, limitMs: number) {
    return describeAvailability(await watch.result(), limitMs);
  },
  toProcessExactlyOnce: async (service: ServiceTest) =>
    describeGuarantee(await service.result('exactly-once')),
  toProcessAtLeastOnce: async (service: ServiceTest) =>
    describeGuarantee(await service.result('at-least-once')),
  toLoseNothing(
    acknowledged: FaultAwareWatch | readonly string[],
    found: Iterable<string | Pick<TopicRecord, 'key' | 'value'>>,
  ) {
    return 'acknowledged' in acknowledged
      ? describeLossesOfWatch(acknowledged, found)
      : describeLosses(acknowledged, found);
  },
});

declare module 'vitest' {
  interface Matchers<R extends void | Promise<void> = void | Promise<void>, T = unknown> {
    /** Passes if the watch saw no outage longer than `limitMs`. */
    toRecoverWithin(limitMs: number): Promise<void>;
    /**
     * Waits until the service has caught up. Passes if each input record appears in the output exactly once,
     * and records with the same key are in order. Heal all faults first.
     */
    toProcessExactlyOnce(): Promise<void>;
    /** Like `toProcessExactlyOnce`, but duplicates in the output are allowed. */
    toProcessAtLeastOnce(): Promise<void>;
    /**
     * Passes if every string that the watch acknowledged before the read is in `found`: as an element, as a
     * record's key, or as a whole word in its value. Numbers must all be in the same field.
     * Throws if nothing was acknowledged.
     * @param found such as `await cluster.records('orders')`, or the ids from a database
     */
    toLoseNothing(found: Iterable<string | Pick<TopicRecord, 'key' | 'value'>>): void;
  }
}

export {
  /** The `expect` of vitest, with the matchers of kafka-chaos. */
  expect,
};
