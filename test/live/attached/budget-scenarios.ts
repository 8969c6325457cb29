/**
 * Situations in which a probe can overload the small cluster. budget.test.ts judges them, and
 * test/bench/budget.ts compares versions.
 */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Ended, type Running, start } from '../program.ts';
import type { Counts } from './counting-relay.ts';
import { measuring } from './progress.ts';
import { server } from './secrets.ts';
import { brokers, type SmallCluster } from './small-cluster.ts';

/** Each of six nodes on two cores gets about this much. */
export const fewProcessors = 0.3;

export interface Outcome extends Ended {
  /** By situation. */
  counts: Record<string, Counts>;
  /** The folder of the results. */
  out: string;
}

/** @param cli of another checkout */
export function createScenarios(cluster: SmallCluster, cli?: string) {
  const { relay, clientConfig, clusterFile, waitUntilInSync } = cluster;
  const launch = (...args: string[]) => {
    const folder = mkdtempSync(join(cluster.folder, 'run-'));
    relay.takeCounts();
    const out = join(folder, 'results');
    return { ...start([...args, '--out', out], { XDG_STATE_HOME: folder }, cli), out };
  };
  const startWatch = (...args: string[]) => launch('watch', server, '--client-config', clientConfig, ...args);

  const watchThrough = async (
    watch: Running & { out: string },
    situations: Record<string, () => Promise<unknown>>,
  ): Promise<Outcome> => {
    const isMeasuring = await watch.says(measuring).then(
      () => true,
      () => false,
    );
    const counts: Outcome['counts'] = { start: relay.takeCounts() };
    try {
      for (const [name, happen] of isMeasuring ? Object.entries(situations) : []) {
        await happen();
        counts[name] = relay.takeCounts();
      }
    } finally {
      watch.process.kill('SIGINT');
    }
    return { ...(await watch.ended), counts, out: watch.out };
  };
  const idle = () => sleep(10_000);
  const frozen = async () => {
    // The first broker is asked for the ISR, and would report an outdated one after a freeze.
    await brokers[2]!.pause();
    await sleep(15_000);
    await brokers[2]!.unpause();
    await waitUntilInSync();
  };
  const restart = async () => {
    await brokers[1]!.restart({ t: 120 });
    await waitUntilInSync();
  };

  return {
    startWatch,
    watchFaults: (...args: string[]) =>
      watchThrough(startWatch('--max-outage', '1m', ...args), {
        idle,
        frozen,
        restart,
      }),
    async watchSlowHandshakes(...args: string[]) {
      relay.delayHandshakes(3_000);
      return await watchThrough(startWatch(...args), { idle }).finally(() => relay.delayHandshakes(0));
    },
    watchRestart: () => watchThrough(startWatch('--max-outage', '1m'), { restart }),
    async killLeader(): Promise<Outcome> {
      const { ended, out } = launch('run', 'kill-leader', '--cluster', clusterFile, '--yes');
      return { ...(await ended), counts: { run: relay.takeCounts() }, out };
    },
  };
}
