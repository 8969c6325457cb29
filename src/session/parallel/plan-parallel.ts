import type { Say } from '../../base/say.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import type { Suite } from '../../runner/suite/run-suite.ts';
import type { DriverRequest } from '../prepare-driver.ts';
import { countClusters, needsWholeMachine } from './count-clusters.ts';
import { shareMachine } from './scheduler.ts';
import { prepareWorkers } from './workers.ts';

export type Parallelism = { parallel: number } & Pick<Suite, 'openExecutor' | 'isAlone'>;

/** @param options.parallel the user's choice, which also applies to runs that would otherwise be alone */
export async function planParallelRuns(
  driver: Driver,
  request: DriverRequest,
  options: Pick<Suite, 'planned' | 'keep'> & { parallel?: number | undefined; seed: number },
  say: Say,
): Promise<Parallelism> {
  const { planned, keep, seed } = options;
  // An add-on, such as Prometheus, is busy in every phase.
  const isAlone = options.parallel === undefined && (keep || request.addOns?.some(Boolean));
  const machine = isAlone ? undefined : await driver.readMachineSize?.();
  if (machine === undefined) return { parallel: 1 };
  const parallel = options.parallel ?? countClusters(planned, seed, machine);
  if (parallel === 1) return { parallel };
  const openExecutor = shareMachine(machine.processors, prepareWorkers(request, say));
  if (options.parallel !== undefined) return { parallel, openExecutor };
  say(`up to ${parallel} clusters take turns on this machine; --parallel 1 runs one at a time`);
  return { parallel, openExecutor, isAlone: needsWholeMachine };
}
