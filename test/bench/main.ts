/**
 * `npm run bench -- NAME [REPEATS] [MODE]`: speeds, as ratios within one run, because machines differ and are
 * noisy.
 */

import { benchNoisyRunner } from './noisy-runner.ts';
import '../with-extensions.ts';
import { benchBoot } from './boot.ts';
import { benchConnections, benchNeighbour } from './budget.ts';
import { benchCalibrate } from './calibrate.ts';
import { benchCheck } from './check.ts';
import { benchGate } from './gate.ts';
import { benchLargeCluster } from './large-cluster.ts';
import { benchLoad } from './load.ts';
import { benchLogs } from './logs.ts';
import { benchNights } from './nights.ts';
import { benchProbe } from './probe.ts';
import { benchRelay } from './relay.ts';
import { benchRisks } from './risks.ts';
import { benchScheduler } from './scheduler.ts';
import { benchWatch } from './watch.ts';
import { benchWire } from './wire.ts';

const benchmarks: Record<string, (repeats: number, mode: string | undefined) => Promise<boolean>> = {
  boot: benchBoot,
  calibrate: benchCalibrate,
  check: benchCheck,
  connections: benchConnections,
  gate: benchGate,
  'large-cluster': benchLargeCluster,
  load: benchLoad,
  logs: benchLogs,
  neighbour: benchNeighbour,
  'neighbour-quota': (repeats, checkout) => benchNeighbour(repeats, checkout, 'quota'),
  nights: benchNights,
  'noisy-runner': benchNoisyRunner,
  probe: benchProbe,
  relay: benchRelay,
  risks: benchRisks,
  scheduler: benchScheduler,
  watch: benchWatch,
  wire: benchWire,
};

const [name = '', repeats, mode] = process.argv.slice(2);
const benchmark = benchmarks[name];
if (benchmark === undefined) {
  console.error(`which benchmark? there are ${Object.keys(benchmarks).join(', ')}`);
  process.exit(64);
}
process.exit((await benchmark(Number(repeats ?? (name === 'calibrate' ? 20 : 5)), mode)) ? 0 : 1);
