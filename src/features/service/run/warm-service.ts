import { UsageError } from '../../../base/errors.ts';
import { unlessAborted } from '../../../base/promises.ts';
import type { ClientSettings } from '../../../kafka/clients/library.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { isExisting } from '../../../model/cluster/cluster.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import { type FittedRate, fitRate } from './capacity.ts';
import type { LaunchedService } from './launch-service.ts';
import type { ServiceParts } from './parts.ts';
import type { ProjectControl, ServiceControl } from './service-control.ts';
import type { ServiceOptions, ServiceScene } from './service-options.ts';
import { countMostPartitions } from './topics.ts';
import { type Trace, traceInputs } from './trace-inputs.ts';
import { findInRetryTopics } from './waiting-inputs.ts';
import { learnShape, requireFlowing } from './warm-up.ts';

/** What the warm-up has started and learned. */
export interface WarmService
  extends ServiceParts,
    Trace,
    Pick<LaunchedService, 'wire' | 'getLastLine'>,
    Pick<ServiceControl, 'output' | 'store' | 'startMs' | 'mayHoldResults' | 'mayNeedDisk'>,
    ProjectControl {
  admin: Admin;
  access: Access;
  began: BodyOf<'pipeline-began'>;
  /** How many inputs of each run are in an aborted transaction. */
  abortedInputs: number;
  /** Whether duplicates are allowed, and worth no wait. */
  ignoresDuplicates: boolean;
  /** Whether its commits and its group are worth a wait of minutes. */
  isPatient: boolean;
  /** As the team has stated them. */
  consumerSettings?: ClientSettings | undefined;
}

/** Sends the first inputs to a service, and learns how it works. */
export async function warmUpService(
  launched: LaunchedService,
  scene: ServiceScene,
  options: ServiceOptions,
): Promise<WarmService> {
  const { started, inputs, outputs, format, wire, runtime, hasApiOrCommandInput, signal } = launched;
  const { input, expect, anyOrder } = options;
  const { rate, ...fitted } = await chooseRate(launched, scene, options);
  const parts = { ...launched, rate, admin: scene.admin, access: scene.cluster.access };

  inputs.write('warm-up', rate);
  await requireFlowing(parts);
  const startMs = Math.max(0, (wire.seen.firstAtMs ?? performance.now()) - launched.startedAtMs);
  const finishTrace = await traceInputs(parts, options);
  await started?.startOthers();
  // Other consumers of the topic would process the aborted records, or wait for the open transaction.
  const mayAbort = options.abortedInput && !hasApiOrCommandInput && !isExisting(scene.cluster);
  const abortedInputs = mayAbort ? countMostPartitions(parts.inputTopics) : 0;
  await unlessAborted(inputs.writeAborted(abortedInputs, signal), signal);
  if (options.instances > 1 || abortedInputs > 0) await requireFlowing(parts);

  inputs.write('judged', rate);
  // Both wait for judged inputs. Otherwise a fault could hit a batch that has only inputs of the warm-up.
  const findWaiting = (numbers: ReadonlySet<number>) =>
    findInRetryTopics({ ...parts, read: parts.inputTopics }, numbers);
  const fanOut = await (format.check === undefined ? learnShape(parts, findWaiting) : requireFlowing(parts));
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
    store: runtime?.store,
    changeAddress: runtime?.changeAddress,
    backends: runtime?.backends,
    wipeVolumes: runtime?.wipeVolumes,
    mayHoldResults: options.mayHoldResults,
    mayNeedDisk: options.mayNeedDisk,
    consumerSettings: scene.clientSettings?.consumer,
    ignoresDuplicates: options.isLight === true && expect === 'at-least-once',
    isPatient: options.isPatient === true,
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

async function chooseRate(
  launched: LaunchedService,
  { cluster, say }: ServiceScene,
  { rate, fitsRate }: ServiceOptions,
): Promise<FittedRate> {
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
