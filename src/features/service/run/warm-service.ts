import { UsageError } from '../../../base/errors.ts';
import { unlessAborted } from '../../../base/promises.ts';
import { isExisting } from '../../../model/cluster/cluster.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import { type FittedRate, fitRate } from './capacity.ts';
import type { LaunchedService, ServiceParts } from './launch-service.ts';
import type { ServiceControl } from './service-control.ts';
import type { ServiceScene } from './service-options.ts';
import { countMostPartitions } from './topics.ts';
import { type Trace, traceInputs } from './trace-inputs.ts';
import { learnShape, requireFlowing } from './warm-up.ts';

/** What the warm-up has started and learned. */
export interface WarmService extends ServiceParts, Trace, Pick<ServiceControl, 'output' | 'startMs'> {
  began: BodyOf<'pipeline-began'>;
  /** How many inputs of each run are in an aborted transaction. */
  abortedInputs: number;
}

/** Sends the first inputs to a service, and learns how it works. */
export async function warmUpService(launched: LaunchedService, scene: ServiceScene): Promise<WarmService> {
  const { started, inputs, outputs, format, wire, options, hasApiOrCommandInput, signal } = launched;
  const { input, expect, anyOrder } = options;
  const { rate, ...fitted } = await chooseRate(launched, scene);
  const parts = { ...launched, rate };

  inputs.write('warm-up', rate);
  await requireFlowing(parts);
  const startMs = Math.max(0, (wire.seen.firstAtMs ?? performance.now()) - launched.startedAtMs);
  const finishTrace = await traceInputs(parts);
  await started?.startOthers();
  // Other consumers of the topic would process the aborted records, or wait for the open transaction.
  const mayAbort = options.abortedInput && !hasApiOrCommandInput && !isExisting(scene.cluster);
  const abortedInputs = mayAbort ? countMostPartitions(parts.inputTopics) : 0;
  await unlessAborted(inputs.writeAborted(abortedInputs, signal), signal);
  if (options.instances > 1 || abortedInputs > 0) await requireFlowing(parts);

  inputs.write('judged', rate);
  // Both wait for judged inputs. Otherwise a fault could hit a batch that has only inputs of the warm-up.
  const fanOut = await (format.check === undefined ? learnShape(parts) : requireFlowing(parts));
  if (fanOut && expect === 'exactly-once') throw new UsageError(fanOut);
  if (fanOut) scene.say(fanOut);
  const { results } = format;
  const hasOtherOutputs = Boolean(fanOut) || outputs.countIgnored() > launched.progress.next() / 2;
  const showsEachInput = [undefined, 'last-per-key', 'sum-per-key'].includes(results);
  const trace = await finishTrace(Boolean(fanOut) || !showsEachInput);

  const { relay, followed } = trace;
  const deadLetters = [options.deadLetters ?? []].flat();
  return {
    ...{ ...parts, ...trace, abortedInputs, startMs },
    output: [relay?.name ?? [], options.output ?? []].flat(),
    began: {
      kind: 'pipeline-began',
      ...{ input: [...input], output: outputs.name, expect, anyOrder, firstId: format.getFirstId() },
      ...(results && { results }),
      ...(results === 'none' && { commitIntervalMs: outputs.getLagMs() }),
      ...(hasOtherOutputs && { hasOtherOutputs }),
      ...(hasApiOrCommandInput && { http: { ...(relay && { relay: relay.name }) } }),
      ...(followed && { chain: followed.chain }),
      ...(outputs.shapes.size > 1 && { together: outputs.together }),
      ...(deadLetters.length > 0 && { deadLetters }),
      ...fitted,
    },
  };
}

async function chooseRate(launched: LaunchedService, { cluster, say }: ServiceScene): Promise<FittedRate> {
  const { rate, fitsRate } = launched.options;
  // Bursts could disturb the other clients of a cluster, and the outputs for a check name no input.
  if (!fitsRate || isExisting(cluster) || launched.format.check !== undefined) return { rate };
  // A burst would measure the interval of the commits.
  if (launched.format.results === 'none') return { rate };
  const fitted = await fitRate({ ...launched, rate });
  if (fitted.isCapacityUnknown)
    say(
      `could not measure the capacity of the service, because some inputs of a burst did not come out; it gets the default of ${fitted.rate} inputs per second (--input-rate)`,
    );
  if (fitted.capacity !== undefined)
    say(
      `the service handles about ${fitted.capacity} inputs per second, so it gets ${fitted.rate} instead of ${rate} (--input-rate)`,
    );
  return fitted;
}
