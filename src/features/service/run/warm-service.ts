import { UsageError } from '../../../base/errors.ts';
import { unlessAborted } from '../../../base/promises.ts';
import { isExisting } from '../../../model/cluster/cluster.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import { findObservedHop, findTestedHop } from '../chain.ts';
import { findEndpoint } from '../endpoint.ts';
import { type FittedRate, fitRate, hasLowBaselineRate } from './capacity.ts';
import { type FollowedChain, followChain, openSharedTopics } from './follow-chain.ts';
import { findJoinedReader } from './group.ts';
import { describeInference, type InferredGuarantee, inferGuarantee } from './infer-guarantee.ts';
import type { LaunchedService, ServiceParts } from './launch-service.ts';
import { findRelay } from './relay.ts';
import type { ServiceControl } from './service-control.ts';
import type { ServiceContext } from './service-options.ts';
import { countMostPartitions, listTopics, openTopic, type ServiceTopic } from './topics.ts';
import { learnShape, requireFlowing } from './warm-up.ts';

/** What the warm-up has started and learned. */
export interface WarmService extends ServiceParts, Trace, Pick<ServiceControl, 'output' | 'startMs'> {
  began: BodyOf<'pipeline-began'>;
  /** How many inputs of each run are in an aborted transaction. */
  abortedInputs: number;
}

/** Sends the first inputs to a service, and learns how it works. */
export async function warmUpService(
  launched: LaunchedService,
  context: ServiceContext,
): Promise<WarmService> {
  const { started, inputs, outputs, format, wire, options, hasApiOrCommandInput, signal } = launched;
  const { input, anyOrder } = options;
  const { rate, ...fitted } = await chooseRate(launched, context);
  const parts = { ...launched, rate };

  inputs.write('warm-up', rate);
  await requireFlowing(parts);
  const startMs = Math.max(0, (wire.seen.firstAtMs ?? performance.now()) - launched.startedAtMs);
  const finishTrace = await traceInputs(parts);
  await started?.startOthers();
  const tested = options.project?.service ?? '';
  const inferFor = (services: readonly string[]): InferredGuarantee =>
    inferGuarantee(
      services.map((name) => wire.traffic.get(name)),
      options.outputCommand !== undefined,
    );
  // The other services of a chain are known only later, and can only weaken the guarantee.
  const mayBeExactlyOnce = (options.expect ?? inferFor([tested]).guarantee) === 'exactly-once';
  // Other consumers of the topic would process the aborted records, or wait for the open transaction.
  const mayAbort =
    (options.abortedInput ?? mayBeExactlyOnce) && !hasApiOrCommandInput && !isExisting(context.cluster);
  const abortedInputs = mayAbort ? countMostPartitions(parts.inputTopics) : 0;
  await unlessAborted(inputs.writeAborted(abortedInputs, signal), signal);
  if (options.instances > 1 || abortedInputs > 0) await requireFlowing(parts);

  inputs.write('judged', rate);
  // Both wait for judged inputs. Otherwise a fault could hit a batch that has only inputs of the warm-up.
  const fanOut = await (format.check === undefined ? learnShape(parts) : requireFlowing(parts));
  if (fanOut && mayBeExactlyOnce) throw new UsageError(fanOut);
  if (fanOut) context.say(fanOut);
  const { results } = format;
  const hasOtherOutputs = Boolean(fanOut) || outputs.countIgnored() > launched.pending.next() / 2;
  const showsEachInput = [undefined, 'last-per-key', 'sum-per-key'].includes(results);
  const trace = await finishTrace(Boolean(fanOut) || !showsEachInput);

  const { relay, followed } = trace;
  const inferred = inferFor(followed?.chain.hops.map(({ service }) => service) ?? [tested]);
  const { expect = inferred.guarantee } = options;
  if (options.expect === undefined) context.say(describeInference(inferred));
  const deadLetters = [options.deadLetters ?? []].flat();
  return {
    ...parts,
    ...trace,
    abortedInputs,
    startMs,
    output: [relay?.name ?? [], options.output ?? []].flat(),
    began: {
      kind: 'pipeline-began',
      input: [...input],
      output: outputs.name,
      expect,
      anyOrder,
      firstId: format.getFirstId(),
      ...(results && { results }),
      ...(results === 'none' && { commitIntervalMs: outputs.getLagMs() }),
      ...(hasOtherOutputs && { hasOtherOutputs }),
      ...(hasApiOrCommandInput && { http: { ...(relay && { relay: relay.name }) } }),
      ...(followed && { chain: followed.chain }),
      ...(outputs.shapes.size > 1 && { together: outputs.together }),
      ...(deadLetters.length > 0 && { deadLetters }),
      ...fitted,
      ...(hasLowBaselineRate(options) && { isRateLow: true }),
    },
  };
}

async function chooseRate(launched: LaunchedService, { cluster, say }: ServiceContext): Promise<FittedRate> {
  const { rate, fitsRate } = launched.options;
  // Bursts could disturb the other clients of a cluster, and the outputs for a check name no input.
  if (!fitsRate || isExisting(cluster) || launched.format.check !== undefined) return { rate };
  // A burst would measure the interval of the commits.
  if (launched.format.results === 'none') return { rate };
  const fitted = await fitRate({ ...launched, rate });
  if (fitted.isCapacityUnknown)
    say(
      `could not measure the capacity of the service, because some inputs of a burst did not come out; it gets ${fitted.rate} inputs per second (--input-rate)`,
    );
  if (fitted.rate !== rate)
    say(
      `the service handles about ${fitted.capacity} inputs per second, so it gets ${fitted.rate} instead of ${rate} (--input-rate)`,
    );
  return fitted;
}

/** The way of the inputs: their topics, the group that reads them, and any chain. */
interface Trace extends Pick<ServiceControl, 'group' | 'nextTopic' | 'hasOtherClients' | 'otherReader'> {
  relay: ServiceTopic | undefined;
  /** The topics that the observed consumer group reads. */
  read: readonly ServiceTopic[];
  followed?: FollowedChain | undefined;
}

/**
 * Call it when the service works, and before the first judged input.
 * @returns a function to call when some judged inputs have come out
 */
async function traceInputs(context: ServiceParts): Promise<(isUntraceable: boolean) => Promise<Trace>> {
  const { admin, options, wire, groups, runtime, inputTopics, outputs, format, hasApiOrCommandInput } =
    context;
  // The containers beside a command are no part of a chain.
  const project = options.project?.service === undefined ? undefined : options.project;
  const { traffic } = wire;
  const tested = project?.service ?? '';
  const storeUsers = runtime?.storeUsers ?? [];
  const named = listTopics(options);
  const ofGroups = (hasApiOrCommandInput && (await groups?.listTopics())) || [];
  const consumed = await Promise.all(
    ofGroups.filter((name) => !named.includes(name)).map((name) => openTopic(admin, name)),
  );
  await wire.catchUp();
  const shared = await openSharedTopics(admin, traffic, named);

  /** Without a chain, only the service's own writes show where it passes the inputs on. */
  const findWrittenTopic = (relay: string | undefined): string | undefined => {
    const isWritten = (topic = ''): boolean => traffic.get(tested)?.writes.has(topic) === true;
    if (project?.attacked && !storeUsers.includes(tested))
      return shared.map(({ name }) => name).find(isWritten);
    return project && options.outputCommand && !project.store && isWritten(relay) ? relay : undefined;
  };

  return async (isUntraceable) => {
    const isLinear = inputTopics.length <= 1 && outputs.shapes.size === 1 && !isUntraceable;
    const evidence = {
      traffic,
      tested,
      storeUsers,
      input: inputTopics[0]?.name,
      output: [options.output].flat()[0],
      named: project?.attacked ?? [tested],
      api: URL.parse(findEndpoint(options.input)?.url ?? '')?.hostname,
    };
    await using onError = new AsyncDisposableStack();
    const followed = onError.use(
      project && isLinear ? await followChain(context, shared, evidence) : undefined,
    );
    const relay = hasApiOrCommandInput
      ? (followed?.topics[0] ?? (await findRelay(consumed, format)))
      : undefined;
    const observed = followed && findObservedHop(followed.chain);
    const inner = followed?.topics.find(({ name }) => name === observed!.from) ?? relay;
    const read = inner ? [inner] : inputTopics;
    const ownGroups = traffic.get(observed?.service ?? tested)?.groups;
    const topics = read.map(({ name }) => name);
    const group =
      findJoinedReader(context.currentRun.getProgress(), topics) ??
      (await groups?.findReader(topics, ownGroups));
    onError.move();
    return {
      relay,
      read,
      followed,
      group,
      nextTopic: followed ? findTestedHop(followed.chain)?.to : findWrittenTopic(relay?.name),
      otherReader: observed?.service === tested ? undefined : observed?.service,
      hasOtherClients: observed ? async () => observed.service !== tested : runtime?.hasOtherClients,
    };
  };
}
