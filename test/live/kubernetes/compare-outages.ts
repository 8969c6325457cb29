/** Compares the outage that kafka-chaos reports with the outage that another team's client has had. */

import { expect } from 'vitest';
import type { Access } from '../../../src/model/cluster/access.ts';
import { everyMs } from '../in-use/independent-client.ts';
import { moments } from '../moments.ts';
import { onCluster } from './attach-user.ts';
import { measureOutage } from './measure-outage.ts';
import { quote, type User } from './user.ts';

interface Comparison {
  user: User;
  /** Of the other team. */
  access: Access;
  /** Writes cluster.yaml. */
  attach(): Promise<unknown>;
}

/** @param atLeastMs so that two clients without any outage do not agree */
export async function compareOutages(
  { user, access, attach }: Comparison,
  experiment: string,
  atLeastMs: number,
) {
  const { result, truth } = await measureOutage(access, async (startCounting) => {
    await attach();
    // By itself, the probe writes only every 400 ms to a slow cluster, and is less exact than the other
    // client.
    const running = user.start(['run', experiment, ...onCluster, '--interval-ms', String(everyMs)]);
    // The proxies reset all connections before the warm-up.
    await running.says(quote(moments.warmUp));
    startCounting();
    return await running.ended;
  });
  const run = user.readRun('results');
  const reportedMs = run.produce.longestMs!;
  console.log(`${experiment}: kafka-chaos ${reportedMs} ms, the independent client ${truth.gapMs} ms`);
  expect(result.status).toBe(0);
  expect(truth).toMatchObject({ isStopped: false, lost: 0, deleted: 0 });
  expect(truth.gapMs).toBeGreaterThanOrEqual(atLeastMs);
  expect(Math.abs(reportedMs - truth.gapMs)).toBeLessThanOrEqual(Math.max(500, 0.1 * truth.gapMs));
}
