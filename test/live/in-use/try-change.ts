/**
 * Makes changes under `watch`, one after the other on the same cluster. KAFKA_CHAOS_TEST_CHECKOUT is another
 * checkout of kafka-chaos, whose `watch` is tested instead.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Change } from './changes/change.ts';
import { bootCluster, type Cluster } from './cluster/cluster.ts';
import { restoreCluster } from './cluster/restore.ts';
import { startIndependentClient } from './independent-client.ts';
import { listMistakes, type Observed } from './judge.ts';
import { runWatch } from './run-watch.ts';
import { appendRow } from './table.ts';

const defaultVersion = '3.9.2';

let shared: Cluster | undefined;

export async function discardCluster(): Promise<void> {
  const cluster = shared;
  shared = undefined;
  await cluster?.remove();
}

/** Restores the shared cluster. It boots a new one only if that fails, or for another version. */
async function provideCluster(version: string): Promise<Cluster> {
  if (shared?.nodes.version === version) {
    try {
      await restoreCluster(shared);
      return shared;
    } catch (error) {
      console.warn(`Booting a new cluster, because this one cannot be restored: ${error}`);
    }
  }
  await discardCluster();
  shared = await bootCluster(version);
  await restoreCluster(shared);
  return shared;
}

async function observe(change: Change, cluster: Cluster, folder: string): Promise<Observed> {
  await using client = startIndependentClient();
  await change.prepare?.(cluster);
  const findController = async () => change.keepsController && (await cluster.kafka.findController());
  const controller = await findController();
  let beganMs: number | undefined;
  const answer = await runWatch(change, join(folder, change.id), () => {
    beganMs = performance.now();
    return change.make(cluster);
  });
  const truth = await client.finish(beganMs ?? performance.now());
  writeFileSync(join(folder, change.id, 'truth.json'), JSON.stringify(truth, null, 2));
  return { answer, truth, hasSameController: isDeepStrictEqual(controller, await findController()) };
}

/** @param folder gets a row in table.md, and the output of the watch */
export async function tryChange(change: Change, folder: string): Promise<Observed & { mistakes: string[] }> {
  mkdirSync(folder, { recursive: true });
  const startMs = performance.now();
  let observed: Observed | undefined;
  let mistakes: string[] = [];
  try {
    const cluster = await provideCluster(change.kafka ?? defaultVersion);
    observed = await observe(change, cluster, folder);
    mistakes = listMistakes(change, observed);
    await change.repair?.(cluster);
  } catch (error) {
    mistakes.push(`test: ${error}`);
    writeFileSync(join(folder, `${change.id}-nodes.log`), (await shared?.nodes.readLogs()) ?? '');
    // Nobody knows what half a change has left.
    await discardCluster();
    throw error;
  } finally {
    appendRow(join(folder, 'table.md'), change, { observed, mistakes, tookMs: performance.now() - startMs });
  }
  return { ...observed, mistakes };
}
