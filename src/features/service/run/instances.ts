import { StartError } from '../../../base/errors.ts';
import { sumUsage, type Usage } from '../../../base/process-usage.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { listForeignGroups } from '../../../kafka/requests/foreign-clients.ts';
import type { GroupMembers } from '../../../kafka/requests/group-members.ts';
import type { ControlledProcess } from '../../../model/cluster/built-program.ts';
import type { Emit, RunClock } from '../../../model/history/clock.ts';
import type { ServiceInstance } from '../compose/project.ts';
import type { Runtime } from './runtime.ts';
import type { ServiceControl } from './service-control.ts';

interface InstancesOptions {
  count: number;
  admin: Admin;
  clock: RunClock;
  emit: Emit;
  signal: AbortSignal;
}

export interface Instances
  extends Pick<ServiceControl, 'instances' | 'canSignal' | 'join'>,
    Pick<Runtime, 'explain'> {
  /** @throws StartError if the first instance exits again and again */
  requireStarting(): void;
  /** A service may exit until a step has migrated its database. */
  forgetExits(): void;
  /** How often instances have exited by themselves since a time of `performance.now()`. */
  countExits(sinceMs: number): number;
  /** Starts the other instances, when the first one works. */
  startOthers(): Promise<void>;
  /** Starts an instance that is not one of `instances`. */
  startTemporary(): Promise<TemporaryInstance>;
  /** Records their memory and their file descriptors. */
  recordUsage(): Promise<void>;
}

/** Its exits count only after `reportExits`, because a service may be unable to run twice. */
interface TemporaryInstance extends Pick<ControlledProcess, 'end'> {
  number: number;
  /** Why it exited before `reportExits`. */
  getEarlyExit(): string | undefined;
  reportExits(): void;
}

/** Longer than the session of a killed member, for which the group waits. */
const joinWithinMs = 60_000;

/** Starts the first instance. */
export async function startInstances(runtime: Runtime, options: InstancesOptions): Promise<Instances> {
  const { count, admin, clock, emit, signal } = options;
  const { name, maxStarts, explain } = runtime;
  const instances: ServiceInstance[] = [];
  const exits: { reason: string; atMs: number }[] = [];
  let lastNumber = 0;
  const recordExit = (number: number, reason: string): void => {
    exits.push({ reason, atMs: performance.now() });
    emit({ kind: 'pipeline-restarted', instance: number, reason });
  };
  const add = async (): Promise<void> => {
    const number = ++lastNumber;
    const instance = await runtime.addInstance((reason) => recordExit(number, reason));
    instances.push(recordSignals(instance, number, { clock, emit }));
  };
  const listMembers = (groups: readonly GroupMembers[]) =>
    groups.flatMap(({ members }) => members.map(({ id }) => id));
  /** A fault of an instance that has no work would prove nothing. */
  const join = async (start: ControlledProcess['start']) => {
    if (count === 1 || signal.aborted) return await start();
    const before = new Set(listMembers(await listForeignGroups(admin)));
    await start();
    const hasJoined = async () => {
      const stable = (await listForeignGroups(admin)).filter(({ isStable }) => isStable);
      return signal.aborted || listMembers(stable).some((id) => !before.has(id));
    };
    const what =
      'no consumer group gained a member when an instance of the service started, so that instance may have been idle';
    if (!(await waitUntil(hasJoined, { atMostMs: joinWithinMs, pollMs: 250 })))
      emit({ kind: 'note', what, qualifiesFault: true });
  };
  const seenConnected = new Set<ServiceInstance>();
  const canSignal = async (instance: ServiceInstance): Promise<boolean> => {
    if (!seenConnected.has(instance) && (await instance.hasConnected())) seenConnected.add(instance);
    return seenConnected.has(instance);
  };
  await add();
  return {
    instances,
    canSignal,
    join: (instance: ControlledProcess) => join(instance.start),
    requireStarting() {
      if (exits.length < maxStarts) return;
      throw new StartError(
        explain(`${name} exited ${maxStarts} times during startup (${exits.at(-1)!.reason})`),
      );
    },
    forgetExits: () => void exits.splice(0),
    countExits: (sinceMs) => exits.filter(({ atMs }) => atMs > sinceMs).length,
    async startOthers() {
      while (instances.length < count) await join(add);
      // Later, another fault may have closed their connections.
      for (const instance of instances) await canSignal(instance);
    },
    async startTemporary() {
      const number = ++lastNumber;
      let earlyExit: string | undefined;
      let onExit = (reason: string): void => {
        earlyExit ??= reason;
      };
      const instance = await runtime.addInstance((reason) => onExit(reason), true);
      return {
        number,
        end: recordSignals(instance, number, { clock, emit }).end,
        getEarlyExit: () => earlyExit,
        reportExits() {
          onExit = (reason) => recordExit(number, reason);
        },
      };
    },
    async recordUsage() {
      // A command such as `docker run` is not the service itself.
      const read = async (instance: ServiceInstance): Promise<Usage> =>
        (await canSignal(instance).catch(() => false)) ? await instance.readUsage() : {};
      emit({ kind: 'pipeline-usage', ...sumUsage(await Promise.all(instances.map(read))) });
    },
    explain,
  };
}

/** The event of a fault comes only with its proof, which can take seconds. */
function recordSignals(
  supervised: ServiceInstance,
  instance: number,
  { clock, emit }: Pick<InstancesOptions, 'clock' | 'emit'>,
): ServiceInstance {
  return {
    ...supervised,
    async end(signal, graceMs) {
      const signalledNs = clock.now();
      const wasRunning = await supervised.end(signal, graceMs);
      if (wasRunning) emit({ kind: 'pipeline-interrupted', instance, signal, signalledNs });
      return wasRunning;
    },
    async signal(signal) {
      const isRunning = await supervised.signal(signal);
      if (isRunning && signal === 'SIGSTOP')
        emit({ kind: 'pipeline-interrupted', instance, signal, signalledNs: clock.now() });
      return isRunning;
    },
  };
}
