/** Opens the ways into and out of a service, and starts its first instance. No input is sent yet. */

import { StartError, UsageError } from '../../../base/errors.ts';
import { isExisting } from '../../../model/cluster/cluster.ts';
import { findEndpoint } from '../endpoint.ts';
import { minStepLimitMs, prepareRenewal, runStep, type StepScene } from './after-start.ts';
import { type CurrentRun, followRuns } from './current-run.ts';
import { trackLastLine } from './errors.ts';
import { expectGroups } from './group.ts';
import { openCommandSender, openHttpSender, openTopicSender } from './input-sender.ts';
import { openInputs } from './inputs.ts';
import { type Instances, startInstances } from './instances.ts';
import { followOutputs } from './outputs.ts';
import { type PendingInputs, trackPendingInputs } from './pending-inputs.ts';
import { recordWire } from './record-wire.ts';
import { createRecordFormat, type RecordFormat } from './records.ts';
import { trackReturnedIds } from './returned-ids.ts';
import { type Runtime, runAsProcesses, runBesideProject, runInCompose } from './runtime.ts';
import { localReach } from './service-control.ts';
import type { ServiceOptions, ServiceScene } from './service-options.ts';
import { countMostPartitions, listTopics, openTopic, requireTopic } from './topics.ts';
import { listTokenSteps, readVariables } from './variables.ts';

export type LaunchedService = Awaited<ReturnType<typeof launchService>>;

/** What the warm-up and the catch-up of a service work with. */
export interface ServiceParts extends LaunchedService {
  /** Inputs a second. The warm-up may have chosen fewer than `options.rate`. */
  rate: number;
}

export const defaultStartMs = 60_000;

/** @param cleanUp gets everything that must be stopped with the service */
export async function launchService(
  scene: ServiceScene,
  options: ServiceOptions,
  cleanUp: AsyncDisposableStack,
) {
  const { cluster, admin, clientSettings } = scene;
  const { access } = cluster;
  const { input, returnedId, patienceMs, project } = options;
  const endpoint = findEndpoint(input);
  // With HTTP requests or runs of a command, there are no input topics, and their partitions are unknown.
  const hasApiOrCommandInput = (endpoint ?? options.inputCommand) !== undefined;
  const currentRun = followRuns(scene, patienceMs);
  const { clock, emit, fail, signal } = currentRun;

  // 1. The topics and the records.
  for (const name of listTopics(options)) await requireTopic(admin, name, scene.shape);
  const inputTopics = await Promise.all(listTopics({ input }).map((name) => openTopic(admin, name)));
  const variables = readVariables(options);
  const returned = returnedId === undefined ? undefined : trackReturnedIds(returnedId, fail);
  const format = createRecordFormat(
    { ...options, variables, returned },
    input,
    countMostPartitions(inputTopics),
  );

  // 2. What observes the service, and the place where it will run.
  // A service that is already running has no runtime and no instances, and its group cannot be identified.
  const groups = (options.command ?? project) === undefined ? undefined : await expectGroups(admin);
  const wire = cleanUp.use(await recordWire(cluster.wire, currentRun, project?.service));
  const progress = trackPendingInputs();
  const lastLine = trackLastLine();
  const checkKeys = hasApiOrCommandInput ? undefined : watchKeyMismatch(format, progress, fail);
  const onServiceLine = (line: string): void => {
    lastLine.add(line);
    checkKeys?.(line);
  };
  const runtime = cleanUp.use(await openRuntime({ ...scene, ...currentRun, onServiceLine }, options));
  const reach = runtime?.reach ?? localReach;

  // 3. Its outputs and its inputs.
  const outputs = await followOutputs(
    { access, admin, groups, format, progress, reach, variables, ...currentRun },
    options,
  );
  cleanUp.defer(outputs.stop);
  const atMostMs = Math.max(patienceMs, minStepLimitMs);
  const stepScene = { ...currentRun, reach, variables, atMostMs, access: cluster.clientAccess };
  const sender = endpoint
    ? openHttpSender(endpoint, format, stepScene, prepareRenewal(listTokenSteps(options), stepScene))
    : options.inputCommand
      ? openCommandSender(options.inputCommand, format, stepScene)
      : await openTopicSender(access, inputTopics);
  const inputs = openInputs(clock, {
    ...{ access, sender, format },
    onError: fail,
    onSend(input) {
      progress.send(input);
      outputs.translation?.send(input);
    },
    onResult(event) {
      if (event.outcome === 'ok') progress.acknowledge(event.number, event.offset);
      else if (event.outcome === 'fail' || hasApiOrCommandInput) progress.forget(event.number);
      emit(event);
      outputs.noticeInput(event);
    },
  });
  cleanUp.defer(inputs.close);

  // 4. The service itself.
  const started =
    runtime && (await startInstances(runtime, { admin, clock, emit, signal, count: options.instances }));
  const startedAtMs = performance.now();
  await runStepsAfterStart(options.afterStart ?? [], started, stepScene);
  if (options.schemaRegistry !== undefined)
    await format.useRegistry({
      ...{ url: options.schemaRegistry, reach, signal },
      mayRegister: !isExisting(cluster),
      startsWithinMs: Math.max(patienceMs, defaultStartMs),
    });
  return {
    ...{ started, inputs, outputs, inputTopics, progress, format, hasApiOrCommandInput, patienceMs, signal },
    ...{ admin, access, options, clientSettings },
    ...{ currentRun, wire, groups, runtime, startedAtMs, getLastLine: lastLine.get },
  };
}

async function runStepsAfterStart(
  steps: readonly string[],
  started: Instances | undefined,
  scene: StepScene,
): Promise<void> {
  for (const step of steps) {
    await runStep(step, scene).catch((error) => {
      throw started && error instanceof StartError ? new StartError(started.explain(error.message)) : error;
    });
    started?.forgetExits();
  }
}

/** @returns undefined for a service that runs already */
async function openRuntime(
  scene: ServiceScene & Pick<CurrentRun, 'emit' | 'fail'>,
  { project, command, containers, input, output = [] }: ServiceOptions,
): Promise<Runtime | undefined> {
  const { cluster, clientSettings } = scene;
  const containersOfProject = project && (await runInCompose(project, cluster.compose, scene));
  if (command === undefined) return containersOfProject;
  const variables = {
    KAFKA_CHAOS_INPUT: input.join(','),
    KAFKA_CHAOS_OUTPUT: [output].flat().join(','),
    KAFKA_CHAOS_CONSUMER_SETTINGS: JSON.stringify(clientSettings?.consumer ?? {}),
    KAFKA_CHAOS_PRODUCER_SETTINGS: JSON.stringify(clientSettings?.producer ?? {}),
  };
  const access = cluster.wire?.access ?? cluster.clientAccess;
  // An existing cluster can have further listeners.
  const onOtherCluster = isExisting(cluster) ? undefined : scene.fail;
  const processes = runAsProcesses(command, access, variables, { ...scene, onOtherCluster }, containers);
  return containersOfProject ? runBesideProject(processes, containersOfProject) : processes;
}

/** Ends the start early if the service says that it reads numbers, and processes nothing. */

const complaint = /Size of data received by (?:Long|Integer)Deserializer is not ([48])/;
/** The complaint can be about another topic. The inputs then still come out. */
const outputWithinMs = 10_000;

/** @returns a function for each line that the service prints */
export function watchKeyMismatch(
  format: RecordFormat,
  progress: Pick<PendingInputs, 'hasAny'>,
  fail: (error: Error) => void,
): (line: string) => void {
  let isDecided = format.check !== undefined;
  return (line) => {
    isDecided ||= progress.hasAny();
    const [quote, size] = (!isDecided && complaint.exec(line)) || [];
    if (quote === undefined) return;
    isDecided = true;
    const ofValue = 'write a "create" function (--record) that returns the value as bytes';
    const advice =
      format.keyBytes === Number(size)
        ? `The keys have that size already. If its values are numbers, ${ofValue}`
        : `If its keys are numbers, set --record-key '{key:${size === '8' ? 'long' : 'int'}}'. If its values are, ${ofValue}`;
    const error = new UsageError(`the service processes no input, and printed "${quote}". ${advice}`);
    setTimeout(() => progress.hasAny() || fail(error), outputWithinMs).unref();
  };
}
