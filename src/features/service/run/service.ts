import { launchService } from './launch-service.ts';
import { pointToLog } from './point-to-log.ts';
import { keepRunning, type RunningService } from './running-service.ts';
import type { ServiceContext, ServiceOptions } from './service-options.ts';
import { requireUsedSettings } from './used-settings.ts';
import { warmUpService } from './warm-service.ts';

/**
 * Returns when records of each input partition come out. Only later inputs are judged.
 * @throws EnvironmentError with the last output of the service if none come
 * @throws StartError, or UsageError if it has no log, if the service filters, or fans out although exactly
 *   once is expected, and `record` does not describe that
 * @throws UsageError if it ignores a setting of `--set`
 */
export async function startService(
  context: ServiceContext,
  options: ServiceOptions,
): Promise<RunningService> {
  await using cleanUp = new AsyncDisposableStack();
  const launched = await launchService(context, options, cleanUp);
  const warm = await warmUpService(launched, context).catch((error) => {
    throw launched.started ? pointToLog(error, context) : error;
  });
  cleanUp.use(warm.followed);
  requireUsedSettings(context.requiredSettings ?? {}, [...launched.wire.seen.clients.values()]);
  return await keepRunning(warm, cleanUp);
}
