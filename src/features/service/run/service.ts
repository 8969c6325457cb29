/**
 * A service under test: kafka-chaos writes its input, the service does its work, and kafka-chaos reads
 * its output. This file starts it and warms it up; turn.ts has what each run does with it.
 */

import { StartError, UsageError } from '../../../base/errors.ts';
import { unlessAborted } from '../../../base/promises.ts';
import type { ClientRole, ClientSettings } from '../../../kafka/clients/library.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import type { ProgramContainers } from '../../../model/cluster/built-program.ts';
import { type Cluster, isExisting } from '../../../model/cluster/cluster.ts';
import type { ProjectRequest } from '../../../model/cluster/compose-project.ts';
import { localReach } from '../../../model/cluster/service-control.ts';
import type { Emit } from '../../../model/history/clock.ts';
import { findEndpoint } from '../endpoint.ts';
import type { Guarantee } from '../events.ts';
import { minStepLimitMs, prepareRenewal, runStep } from './after-start.ts';
import { type FittedRate, fitRate } from './capacity.ts';
import { openCommandEntrance } from './command-sender.ts';
import { openStage, type ServiceRun } from './current-run.ts';
import { expectGroups } from './group.ts';
import { openHttpEntrance, openTopicEntrance } from './input-sender.ts';
import { openInputs } from './inputs.ts';
import { startInstances } from './instances.ts';
import { watchKeyMismatch } from './key-mismatch.ts';
import { followOutputs, type OutputOptions } from './outputs.ts';
import { trackProgress } from './pending-inputs.ts';
import { recordWire } from './record-wire.ts';
import { createRecordFormat, type RecordOptions } from './records.ts';
import { trackReturnedIds } from './returned-ids.ts';
import { type RunningService, takeTurns } from './running-service.ts';
import { type Runtime, runAsProcesses, runInCompose } from './runtime.ts';
import { listTopics, openTopic, requireTopic } from './topics.ts';
import { traceInputs } from './trace-inputs.ts';
import { listTokenSteps, readVariables } from './variables.ts';
import { defaultStartMs, learnShape, requireFlowing } from './warm-up.ts';

export interface ServiceOptions extends OutputOptions, RecordOptions {
  /** Topics, one URL, or `commandInlet`. */
  input: readonly string[];
  inputCommand?: string | undefined;
  returnedId?: string | undefined;
  afterStart?: readonly string[] | undefined;
  /** A command line for the shell. Missing for a service that runs already. */
  command?: string | undefined;
  /** Where the command of a built-in service runs, if not on this machine. */
  containers?: ProgramContainers | undefined;
  /** Instead of a command. */
  project?: ProjectRequest | undefined;
  instances: number;
  /** The URL of a registry with Confluent's API. */
  schemaRegistry?: string | undefined;
  rate: number;
  /** Whether a slow service gets a lower rate. */
  fitsRate?: boolean | undefined;
  expect: Guarantee;
  anyOrder: boolean;
  abortedInput: boolean;
  patienceMs: number;
  /** Whether to wait only briefly for late duplicates, if they are allowed. */
  isLight?: boolean | undefined;
  /** Whether to wait for minutes if only that shows a guarantee, as with rare commits. */
  isPatient?: boolean | undefined;
}

interface ServiceScene extends ServiceRun {
  cluster: Pick<Cluster, 'access' | 'clientAccess' | 'compose' | 'wire' | 'journal' | 'watched'>;
  admin: Admin;
  /** For topics that do not exist. Without it, they have to. */
  shape?: Omit<TopicSpec, 'name'> | undefined;
  /** The service gets them in its environment. */
  clientSettings?: Record<ClientRole, ClientSettings>;
}

/**
 * Returns when records of each input partition come out. Only later inputs are judged.
 * @throws EnvironmentError with the last output of the service if none come
 * @throws UsageError if the service filters, or fans out although exactly once is expected, and `record`
 *   does not describe that
 */
export async function startService(scene: ServiceScene, options: ServiceOptions): Promise<RunningService> {
  const { cluster, admin } = scene;
  const { access } = cluster;
  const { input, inputCommand, returnedId, expect, anyOrder, patienceMs, project } = options;
  const [output, deadLetters] = [[options.output ?? []].flat(), [options.deadLetters ?? []].flat()];
  const endpoint = findEndpoint(input);
  const isHttp = (endpoint ?? inputCommand) !== undefined;
  const stage = openStage(scene, patienceMs);
  const { clock, emit, signal } = stage;
  await using cleanUp = new AsyncDisposableStack();

  for (const name of listTopics(options)) await requireTopic(admin, name, scene.shape);
  const inputTopics = await Promise.all(listTopics({ input }).map((name) => openTopic(admin, name)));
  const partitions = Math.max(1, ...inputTopics.map(({ firstOffsets }) => firstOffsets.size));
  const variables = readVariables(options);
  const returned = returnedId === undefined ? undefined : trackReturnedIds(returnedId, stage.fail);
  const format = createRecordFormat({ ...options, variables, returned }, input, partitions);
  // If the service is already running, its consumer group cannot be distinguished from other groups.
  const groups = (options.command ?? options.project) === undefined ? undefined : await expectGroups(admin);
  const wire = cleanUp.use(await recordWire(cluster.wire, stage, project?.service));
  const progress = trackProgress();
  const onServiceLine = isHttp ? undefined : watchKeyMismatch(format, progress, stage.fail);
  const runtime = cleanUp.use(await openRuntime({ ...scene, ...stage, onServiceLine }, options));
  const reach = runtime?.reach ?? localReach;
  const outputs = await followOutputs(
    { access, admin, format, progress, reach, variables, ...stage },
    options,
  );
  cleanUp.defer(outputs.stop);
  const atMostMs = Math.max(patienceMs, minStepLimitMs);
  const stepScene = { ...stage, reach, variables, atMostMs, access: cluster.clientAccess };
  const entrance = endpoint
    ? openHttpEntrance(endpoint, format, stepScene, prepareRenewal(listTokenSteps(options), stepScene))
    : inputCommand
      ? openCommandEntrance(inputCommand, format, stepScene)
      : await openTopicEntrance(access, inputTopics);
  const inputs = openInputs(clock, {
    ...{ access, entrance, format },
    onError: stage.fail,
    onSend: progress.send,
    onResult(event) {
      if (event.outcome === 'ok') progress.acknowledge(event.number, event.offset);
      else if (event.outcome === 'fail' || isHttp) progress.forget(event.number);
      emit(event);
    },
  });
  cleanUp.defer(inputs.close);
  const started =
    runtime && (await startInstances(runtime, { admin, clock, emit, signal, count: options.instances }));
  const startedAtMs = performance.now();
  for (const step of options.afterStart ?? []) {
    await runStep(step, stepScene).catch((error) => {
      throw started && error instanceof StartError ? new StartError(started.explain(error.message)) : error;
    });
    started?.forgetExits();
  }

  const cold = { started, inputs, outputs, inputTopics, progress, format, isHttp, patienceMs, signal };
  if (options.schemaRegistry !== undefined)
    await format.useRegistry({
      ...{ url: options.schemaRegistry, reach, signal },
      mayRegister: !isExisting(cluster),
      startsWithinMs: Math.max(patienceMs, defaultStartMs),
    });
  // Bursts could disturb the other clients of a cluster, and the outputs for a check name no input.
  const canFit = options.fitsRate && !isExisting(cluster) && format.check === undefined;
  const { rate, ...fitted }: FittedRate = canFit
    ? await fitRate({ ...cold, rate: options.rate })
    : { rate: options.rate };
  if (fitted.isCapacityUnknown)
    scene.say(
      `could not measure the capacity of the service, because some inputs of a burst did not come out; it gets the default of ${rate} inputs per second (--input-rate)`,
    );
  if (fitted.capacity !== undefined)
    scene.say(
      `the service handles about ${fitted.capacity} inputs per second, so it gets ${rate} instead of ${options.rate} (--input-rate)`,
    );
  const parts = { ...cold, rate };
  inputs.write('warm-up', rate);
  await requireFlowing(parts);
  const startMs = Math.max(0, (wire.seen.firstAtMs ?? performance.now()) - startedAtMs);
  const finishTrace = await traceInputs({ ...parts, access, admin, stage, wire, groups, runtime }, options);
  await started?.startOthers();
  const abortedInputs = options.abortedInput && !isHttp ? partitions : 0;
  await unlessAborted(inputs.writeAborted(abortedInputs, signal), signal);
  if (options.instances > 1 || abortedInputs > 0) await requireFlowing(parts);
  inputs.write('judged', rate);
  // Both wait for judged inputs. Otherwise a fault could hit a batch that has only inputs of the warm-up.
  const fanOut = await (format.check === undefined ? learnShape(parts) : requireFlowing(parts));
  if (fanOut && expect === 'exactly-once') throw new UsageError(fanOut);
  if (fanOut) scene.say(fanOut);
  const trace = await finishTrace(Boolean(fanOut));
  const { relay, followed } = trace;
  cleanUp.use(followed);
  return await takeTurns({
    ...{ ...parts, ...trace, stage, wire, admin, access, abortedInputs, startMs },
    output: relay === undefined ? output : [relay.name, ...output],
    store: runtime?.store,
    changeAddress: runtime?.changeAddress,
    dependencies: runtime?.dependencies,
    consumerSettings: scene.clientSettings?.consumer,
    isBrief: options.isLight === true && expect === 'at-least-once',
    isPatient: options.isPatient === true,
    began: {
      kind: 'pipeline-began',
      ...{ input: [...input], output: outputs.name, expect, anyOrder, firstId: format.getFirstId() },
      ...(isHttp && { http: { ...(relay && { relay: relay.name }) } }),
      ...(followed && { chain: followed.chain }),
      ...(outputs.shapes.size > 1 && { together: outputs.together }),
      ...(deadLetters.length > 0 && { deadLetters }),
      ...fitted,
    },
    resources: cleanUp.move(),
  });
}

/** @returns undefined for a service that runs already */
async function openRuntime(
  scene: ServiceScene & { emit: Emit },
  { project, command, containers, input, output = [] }: ServiceOptions,
): Promise<Runtime | undefined> {
  const { cluster, clientSettings } = scene;
  if (project !== undefined) return await runInCompose(project, cluster.compose, scene);
  if (command === undefined) return undefined;
  const variables = {
    KAFKA_CHAOS_INPUT: input.join(','),
    KAFKA_CHAOS_OUTPUT: [output].flat().join(','),
    KAFKA_CHAOS_CONSUMER_SETTINGS: JSON.stringify(clientSettings?.consumer ?? {}),
    KAFKA_CHAOS_PRODUCER_SETTINGS: JSON.stringify(clientSettings?.producer ?? {}),
  };
  const access = cluster.wire?.access ?? cluster.clientAccess;
  return runAsProcesses(command, access, variables, scene, containers);
}
