/**
 * A pipeline under test: kafka-chaos writes its input, the application does its work, and kafka-chaos reads
 * its output.
 */
import { UsageError } from '../../../base/errors.ts';
import { unlessAborted } from '../../../base/promises.ts';
import type { Say } from '../../../base/say.ts';
import type { ClientRole, ClientSettings } from '../../../kafka/clients/library.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import type { Cluster } from '../../../model/cluster/cluster.ts';
import type { PipelineControl } from '../../../model/cluster/pipeline-control.ts';
import { createEmit, type RunClock } from '../../../model/history/clock.ts';
import type { Entry } from '../../../model/history/entry.ts';
import type { Guarantee } from '../events.ts';
import { catchUp, catchUpWithCheck } from './catch-up.ts';
import { expectGroup, observeGroup } from './group.ts';
import { openInputs } from './inputs.ts';
import { startInstances } from './instances.ts';
import { followOutputs } from './outputs.ts';
import { trackProgress } from './progress.ts';
import { createRecordFormat, type RecordFunctions } from './records.ts';
import { trackShape } from './shape.ts';
import { openTopic, requireTopic } from './topics.ts';
import { learnShape, requireFlowing, untilDelivered, untilFlowing } from './warm-up.ts';

export interface PipelineOptions {
  input: readonly string[];
  output: string;
  /** A command line for the shell. Missing for an application that runs already. */
  command?: string | undefined;
  instances: number;
  record: string | RecordFunctions;
  rate: number;
  /** The warm-up needs a number of inputs, so a higher rate shortens it. */
  warmUpRate?: number | undefined;
  expect: Guarantee;
  anyOrder: boolean;
  abortedInput: boolean;
  patienceMs: number;
  /** Whether to wait only briefly for late duplicates, if they are allowed. */
  isLight?: boolean | undefined;
}

interface PipelineScene {
  cluster: Pick<Cluster, 'access' | 'clientAccess'>;
  admin: Admin;
  clock: RunClock;
  /** For topics that do not exist. Without it, they have to. */
  shape?: Omit<TopicSpec, 'name'> | undefined;
  logFileOf?: ((instance: number) => string) | undefined;
  /** The application gets them in its environment. */
  clientSettings?: Record<ClientRole, ClientSettings>;
  record(entry: Entry): void;
  /** Gets what the user should know before any fault. */
  say: Say;
  signal: AbortSignal;
}

export interface RunningPipeline extends PipelineControl, AsyncDisposable {
  /**
   * Ends the inputs that are judged, and waits until the pipeline has caught up.
   * @throws if that cannot be known
   */
  finish(): Promise<void>;
}

/**
 * Returns when records of each input partition come out. Only later inputs are judged.
 * @throws EnvironmentError with the last output of the application if none come
 * @throws UsageError if the application filters, or fans out although exactly once is expected, and `record`
 *   does not describe that
 */
export async function startPipeline(
  scene: PipelineScene,
  options: PipelineOptions,
): Promise<RunningPipeline> {
  const { cluster, admin, clock } = scene;
  const { access } = cluster;
  const { input, output, command, rate, expect, anyOrder, patienceMs } = options;
  const emit = createEmit(clock, scene.record);
  const failure = new AbortController();
  const onError = (error: unknown) => failure.abort(error);
  const signal = AbortSignal.any([scene.signal, failure.signal]);
  await using cleanUp = new AsyncDisposableStack();

  for (const name of [...input, output]) await requireTopic(admin, name, scene.shape);
  const inputTopics = await Promise.all(input.map((name) => openTopic(admin, name)));
  const topics = new Map(inputTopics.map(({ name, firstOffsets }) => [name, firstOffsets.size]));
  const partitions = Math.max(...topics.values());
  const format = createRecordFormat(options.record, input, partitions);
  const progress = trackProgress();
  const shape = trackShape();
  const outputs = await followOutputs({
    ...{ access, format, shape },
    onBlocked: emit,
    onForeign: progress.receiveForeign,
    topic: await openTopic(admin, output),
    onOutput(event) {
      for (const number of event.numbers) progress.receive(number);
      emit(event);
    },
  });
  cleanUp.defer(outputs.stop);
  const inputs = await openInputs(clock, {
    ...{ access, topics, format, rate, onError },
    onSend: progress.send,
    onResult(event) {
      if (event.offset !== undefined) progress.acknowledge(event.number, event.offset);
      if (event.outcome === 'fail') progress.forget(event.number);
      emit(event);
    },
  });
  cleanUp.defer(inputs.close);
  // If the application is already running, its consumer group cannot be distinguished from other groups.
  const findGroup = command === undefined ? undefined : await expectGroup(admin, input);
  const app =
    command === undefined
      ? undefined
      : startInstances({
          ...{ command, admin, clock, emit, signal },
          count: options.instances,
          access: cluster.clientAccess,
          environment: {
            KAFKA_CHAOS_INPUT: input.join(','),
            KAFKA_CHAOS_OUTPUT: output,
            KAFKA_CHAOS_CONSUMER_SETTINGS: JSON.stringify(scene.clientSettings?.consumer ?? {}),
            KAFKA_CHAOS_PRODUCER_SETTINGS: JSON.stringify(scene.clientSettings?.producer ?? {}),
          },
          logFileOf: scene.logFileOf,
        });
  cleanUp.defer(async () => await app?.close());

  const parts = { app, inputs, outputs, inputTopics, progress, format, shape, rate, patienceMs, signal };
  inputs.write('warm-up', options.warmUpRate);
  await requireFlowing(parts);
  await app?.startOthers();
  if (options.abortedInput) await unlessAborted(inputs.writeAborted(partitions, signal), signal);
  await requireFlowing(parts);
  inputs.write('judged', options.warmUpRate);
  // Both wait for judged inputs. Otherwise a fault could hit a batch that has only inputs of the warm-up.
  const fanOut = await (format.check === undefined ? learnShape(parts) : requireFlowing(parts));
  if (fanOut && expect === 'exactly-once') throw new UsageError(fanOut);
  if (fanOut) scene.say(fanOut);
  if (options.warmUpRate !== undefined) inputs.write('judged');
  const group = await findGroup?.();
  emit({ kind: 'pipeline-began', input: [...input], output, expect, anyOrder });
  if (group !== undefined) cleanUp.use(observeGroup(admin, group, input, emit));

  const running = cleanUp.move();
  return {
    input,
    output,
    group,
    instances: app?.instances ?? [],
    canSignal: async (instance) => (await app?.canSignal(instance)) ?? false,
    join: async (instance) => await app?.join(instance),
    untilFlowing: (atMostMs) => untilFlowing(parts, atMostMs),
    untilDelivered: (atMostMs) => untilDelivered(parts, atMostMs),
    async finish() {
      const isBrief = options.isLight && expect === 'at-least-once';
      const ending = await (format.check === undefined ? catchUp(parts, isBrief) : catchUpWithCheck(parts));
      emit({ kind: 'pipeline-ended', ...ending });
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}
