/** A process that executes runs of a parallel suite, one at a time. workers.ts starts it. */

import type { Driver } from '../model/cluster/driver.ts';
import { listOtherVersions } from '../runner/experiment/experiment.ts';
import { runExperiment } from '../runner/run.ts';
import { sayDirectly, serveRuns } from '../session/parallel/serve-runs.ts';
import { prepareDriver } from '../session/prepare-driver.ts';
import { loadExtensions } from './extensions.ts';

await loadExtensions();
const cleanUp = new AsyncDisposableStack();
let driver: Driver | undefined;

await serveRuns(async ({ plan, driver: request }, reporter, signal, takeTurn) => {
  // The command has already pulled or built the images.
  driver ??= await prepareDriver(request, cleanUp, sayDirectly, signal, takeTurn);
  for (const version of listOtherVersions(plan.experiment, driver.kafkaVersion))
    await driver.addVersion(version, reporter.say);
  return await runExperiment(driver, plan, reporter, signal);
}, cleanUp);
// Client libraries may keep timers and sockets of removed brokers.
process.exit();
