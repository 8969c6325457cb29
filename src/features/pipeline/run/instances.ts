/** The processes of a pipeline's application. */

import { StartError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { writeClientFiles } from '../../../kafka/access/client-files.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { listForeignGroups } from '../../../kafka/requests/foreign-clients.ts';
import type { GroupMembers } from '../../../kafka/requests/group-members.ts';
import { holdsKafkaClients } from '../../../kafka/workloads/signal-reach.ts';
import { explainFailedStart } from '../../../kafka/workloads/start-failure.ts';
import { type Supervised, supervise } from '../../../kafka/workloads/supervise.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { AppInstance, PipelineControl } from '../../../model/cluster/pipeline-control.ts';
import type { Emit, RunClock } from '../../../model/history/clock.ts';

interface InstancesOptions {
  command: string;
  count: number;
  access: Access;
  admin: Admin;
  environment: Readonly<Record<string, string>>;
  /** Without it, their output is not kept. */
  logFileOf?: ((instance: number) => string) | undefined;
  clock: RunClock;
  emit: Emit;
  signal: AbortSignal;
}

export interface Instances extends Pick<PipelineControl, 'instances' | 'canSignal' | 'join'> {
  /** @throws StartError if the first instance exits again and again */
  requireStarting(): void;
  /** Starts the other instances, when the first one works. */
  startOthers(): Promise<void>;
  /** Adds to a problem what the output of the first instance says about it. */
  explain(problem: string): string;
  close(): Promise<void>;
}

const maxStarts = 3;
/** Longer than the session of a killed member, for which the group waits. */
const joinWithinMs = 60_000;

/** Starts the first instance. */
export function startInstances(options: InstancesOptions): Instances {
  const { command, count, access, admin, logFileOf, clock, emit, signal } = options;
  const files = writeClientFiles(access);
  const instances: Supervised[] = [];
  const endings: string[] = [];
  const add = () => {
    const number = instances.length + 1;
    const environment = {
      ...files.environment,
      ...options.environment,
      KAFKA_CHAOS_INSTANCE: String(number),
    };
    const onExit = (reason: string) => {
      if (endings.length < maxStarts) endings.push(reason);
      emit({ kind: 'pipeline-restarted', instance: number, reason });
      return true;
    };
    const instance = supervise({ command, environment, logFile: logFileOf?.(number), onExit });
    instances.push(recordSignals(instance, number, { clock, emit }));
  };
  const listMembers = (groups: readonly GroupMembers[]) =>
    groups.flatMap(({ members }) => members.map(({ id }) => id));
  /** A fault of an instance that has no work would prove nothing. */
  const join = async (start: () => void) => {
    if (count === 1 || signal.aborted) return start();
    const before = new Set(listMembers(await listForeignGroups(admin)));
    start();
    const hasJoined = async () => {
      const stable = (await listForeignGroups(admin)).filter(({ isStable }) => isStable);
      return signal.aborted || listMembers(stable).some((id) => !before.has(id));
    };
    const what =
      'no consumer group gained a member when an instance of the application started, so that instance may have been idle';
    if (!(await waitUntil(hasJoined, { atMostMs: joinWithinMs, pollMs: 250 }))) emit({ kind: 'note', what });
  };
  const seenConnected = new Set<Supervised>();
  const canSignal = async (instance: Supervised): Promise<boolean> => {
    if (
      !seenConnected.has(instance) &&
      (await holdsKafkaClients(instance.listGroups(), access.bootstrapServers))
    )
      seenConnected.add(instance);
    return seenConnected.has(instance);
  };
  const explain = (problem: string) =>
    explainFailedStart({ problem, output: instances[0]!.lastOutput(), logFile: logFileOf?.(1), access });
  add();
  return {
    instances,
    canSignal,
    join: (instance: AppInstance) => join(instance.start),
    requireStarting() {
      if (endings.length < maxStarts) return;
      throw new StartError(
        explain(`the application "${command}" exited ${maxStarts} times during startup (${endings.at(-1)})`),
      );
    },
    async startOthers() {
      while (instances.length < count) await join(add);
      // Later, another fault may have closed their connections.
      for (const instance of instances) await canSignal(instance);
    },
    explain,
    async close() {
      await Promise.all(instances.map((instance) => instance.close()));
      files[Symbol.dispose]();
    },
  };
}

/** The event of a fault comes only with its proof, which can take seconds. */
function recordSignals(
  supervised: Supervised,
  instance: number,
  { clock, emit }: Pick<InstancesOptions, 'clock' | 'emit'>,
): Supervised {
  return {
    ...supervised,
    async end(signal, graceMs) {
      const signalledNs = clock.now();
      const wasRunning = await supervised.end(signal, graceMs);
      if (wasRunning) emit({ kind: 'pipeline-interrupted', instance, signal, signalledNs });
      return wasRunning;
    },
    signal(signal) {
      const isRunning = supervised.signal(signal);
      if (isRunning && signal === 'SIGSTOP')
        emit({ kind: 'pipeline-interrupted', instance, signal, signalledNs: clock.now() });
      return isRunning;
    },
  };
}
