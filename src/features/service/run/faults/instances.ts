import { z } from 'zod';
import { EnvironmentError, UsageError } from '../../../../base/errors.ts';
import { waitUntil } from '../../../../base/promises.ts';
import { applyDamage, type Facts, skipFault } from '../../../../faults/damage.ts';
import { defineFault, type Fault } from '../../../../faults/fault.ts';
import type { Admin } from '../../../../kafka/requests/admin.ts';
import { removeMembers, sendToCoordinator } from '../../../../kafka/requests/group-offsets.ts';
import type { ControlledProcess } from '../../../../model/cluster/built-program.ts';
import { isExisting } from '../../../../model/cluster/cluster.ts';
import { graceMs, type ServiceControl } from '../service-control.ts';
import { hasFallenSilent } from '../user-service.ts';

const instanceParameters = z.strictObject({
  instance: z
    .int()
    .positive()
    .default(1)
    .describe('which instance of the service to affect; the first instance is 1'),
  allInstances: z
    .boolean()
    .optional()
    .describe(
      'affect all instances at the same time; those that end are also removed from their consumer group',
    ),
});

const shutdownParameters = instanceParameters.extend({
  wipesDisk: z
    .boolean()
    .optional()
    .describe('in Compose, also empty the volumes that only the service mounts; needs allInstances'),
});

const restartWithinMs = 5_000;
const advice =
  'start the service directly, not through Docker, ssh, Gradle or another daemon. For a container, use --compose, and name the Kafka client in --service';

function serviceFault<
  const Kind extends string,
  Parameters extends typeof instanceParameters | typeof shutdownParameters,
>(options: {
  kind: Kind;
  summary: string;
  parameters: Parameters;
  /** @returns false if the instance had ended already */
  apply(instance: ControlledProcess): Promise<boolean>;
  /** Without it, the instance is started again. */
  undo?(instance: ControlledProcess): unknown;
}): Fault<Kind, 'cluster', Parameters> {
  const { kind, summary, parameters, apply, undo } = options;
  return defineFault({
    kind,
    summary,
    target: 'cluster',
    needs: [],
    needsService: 'instance',
    parameters,
    async inject({ service, cluster, admin, signal }, _, chosen) {
      const { instance: number, allInstances, wipesDisk } = chosen as z.output<typeof shutdownParameters>;
      if (wipesDisk && !allInstances) throw new UsageError(`${kind}: wipesDisk needs allInstances`);
      const instance = service?.instances[number - 1];
      if (service === undefined || instance === undefined)
        throw new UsageError(
          `the fault ${kind} targets instance ${number} of the service, but kafka-chaos has not started that instance`,
        );
      if (!(await service.canSignal(instance)))
        throw new EnvironmentError(
          `signals would not reach your service, because the connections to Kafka were not found in the processes of instance ${number}; ${advice}`,
        );
      const others = allInstances ? service.instances.filter((each) => each !== instance) : [];
      let pid: number | undefined;
      let ofDisk: Facts = {};
      return await applyDamage(signal, {
        effect: `${kind} was applied to instance ${number}`,
        async apply() {
          // While its store is away, a service may exit again and again.
          await waitUntil(async () => instance.pid() !== undefined, { atMostMs: restartWithinMs, signal });
          pid = instance.pid();
          const wereRunning = await Promise.all([instance, ...others].map(apply));
          if (!wereRunning[0]) pid = undefined;
          if (wipesDisk && wereRunning.every(Boolean)) ofDisk = await wipeDisk(service);
          if (allInstances && undo === undefined && !isExisting(cluster)) await emptyGroup(service, admin);
        },
        timeoutMs: 10_000,
        async proveEffect() {
          if (pid === undefined) return undefined;
          // Silence proves nothing, because another fault can cause it. But output from the only instance
          // disproves the effect.
          if (service.instances.length > 1) return { instance: number, pid, allInstances, ...ofDisk };
          return (await hasFallenSilent(service)) ? { instance: number, pid, ...ofDisk } : undefined;
        },
        explainMiss: () =>
          pid === undefined
            ? `instance ${number} had already exited`
            : `the service still produces output, so the signal that the fault sent did not reach its process; ${advice}`,
        async undo() {
          if (undo === undefined && !allInstances) return await service.join(instance);
          for (const each of [instance, ...others]) await (undo ? undo(each) : each.start());
        },
        proveHealed: async () => (instance.pid() === undefined ? undefined : { pid: instance.pid() }),
      });
    },
  });
}

async function wipeDisk({ wipeVolumes, mayNeedDisk }: ServiceControl): Promise<Facts> {
  if (wipeVolumes === undefined || mayNeedDisk !== undefined)
    return {
      unchecked: 'a start without the local disk',
      reason: mayNeedDisk ?? 'kafka-chaos can empty it only for a service that runs in Compose',
    };
  const folders = (await wipeVolumes()).join(', ');
  if (folders === '') return { isWiped: true };
  const reason = 'kafka-chaos does not empty the folders that your Compose file mounts';
  return { unchecked: `a start without the files in ${folders}`, reason };
}

/** Otherwise the new members could wait for the old sessions, or get the old partitions of static members. */
async function emptyGroup({ group, otherReader }: ServiceControl, { connections }: Admin): Promise<void> {
  if (group === undefined || otherReader !== undefined) return;
  // The new group protocols of Kafka 4 refuse the request.
  await sendToCoordinator(connections, group, (each) => removeMembers(each, group)).catch(() => {});
}

/** Like a crash or the out-of-memory killer: it commits nothing, and does not leave its group. */
export const killService = serviceFault({
  kind: 'kill-service',
  summary: 'kills an instance of the service with SIGKILL; healed by starting it again',
  parameters: instanceParameters,
  apply: (instance) => instance.end('SIGKILL'),
});

export const stopService = serviceFault({
  kind: 'stop-service',
  summary:
    'stops an instance of the service with SIGTERM, followed by SIGKILL after 30 s (in Compose, after its stop_grace_period); healed by starting the instance again',
  parameters: shutdownParameters,
  apply: (instance) => instance.end('SIGTERM', graceMs),
});

/** When it returns, it goes on with work that another instance may have done meanwhile. */
export const pauseService = serviceFault({
  kind: 'pause-service',
  summary: 'freezes an instance of the service; healed by resuming it',
  parameters: instanceParameters,
  apply: async (instance) => instance.signal('SIGSTOP'),
  undo: (instance) => instance.signal('SIGCONT'),
});

/** Like an autoscaler or a rolling deployment. */
export const addInstance = defineFault({
  kind: 'add-instance',
  summary:
    'starts a further instance of the service, and waits until it has taken over partitions; healed by stopping it with SIGTERM',
  target: 'cluster',
  needs: [],
  needsService: 'instance',
  parameters: z.strictObject({}),
  async inject({ service }) {
    if (service === undefined) throw new UsageError('the fault add-instance needs a service');
    const added = await service.addInstance();
    if ('obstacle' in added) return skipFault('partitions that move to another instance', added.obstacle);
    const { instance, partitions, stop } = added;
    return { evidence: { instance, partitions }, undo: stop, awaitHealed: async () => ({}) };
  },
});
