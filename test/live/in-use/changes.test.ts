/**
 * `watch` on a cluster that people use: one test for each change in changes/. All tests share the cluster.
 *
 * - `-t 'A1:|H3:'` selects changes, and `-t harmless` a list.
 * - KAFKA_CHAOS_TEST_CHECKOUT is another checkout of kafka-chaos, whose `watch` is tested instead.
 * - KAFKA_CHAOS_TEST_ANSWERS is the folder for table.md and for the output of each watch. The default is a
 *   new one.
 */

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, describe, expect, test } from 'vitest';
import { compose } from '../attached/projects.ts';
import type { Change } from './changes/change.ts';
import { harmful } from './changes/harmful.ts';
import { harmless } from './changes/harmless.ts';
import { misjudged } from './changes/misjudged.ts';
import { traffic } from './changes/traffic.ts';
import { bootCluster, type Cluster } from './cluster/cluster.ts';
import { restoreCluster } from './cluster/restore.ts';
import { startIndependentClient } from './independent-client.ts';
import { listMistakes, type Observed } from './judge.ts';
import { runWatch } from './run-watch.ts';
import { appendRow } from './table.ts';

const defaultVersion = '3.9.2';
const folder = resolve(
  process.env.KAFKA_CHAOS_TEST_ANSWERS ?? mkdtempSync(join(tmpdir(), 'in-use-answers-')),
);
mkdirSync(folder, { recursive: true });

let shared: Cluster | undefined;

async function discardCluster(): Promise<void> {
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

async function observe(change: Change, cluster: Cluster): Promise<Observed> {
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

async function testChange(change: Change): Promise<void> {
  const startMs = performance.now();
  let observed: Observed | undefined;
  let mistakes: string[] = [];
  try {
    const cluster = await provideCluster(change.kafka ?? defaultVersion);
    observed = await observe(change, cluster);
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
  expect(mistakes, `${change.why}\nIt printed: ${observed.answer.firstLine}\n`).toEqual([]);
}

afterAll(async () => {
  await discardCluster();
  console.log(`The table and the output of each watch are in ${folder}`);
});

// A change that needs another version comes last, because it costs a boot.
const lists = Object.entries({ harmless, harmful, misjudged, traffic });
describe.skipIf('missing' in compose).each(lists)('%s', (_, changes) => {
  for (const change of changes.toSorted((a, b) => Number('kafka' in a) - Number('kafka' in b)))
    test(`${change.id}: ${change.name}`, () => testChange(change));
});
