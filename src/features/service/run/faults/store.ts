import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { waitUntil } from '../../../../base/promises.ts';
import { applyDamage, skipFault } from '../../../../faults/damage.ts';
import { defineFault, type Fault, NoEffectError } from '../../../../faults/fault.ts';
import { request } from '../../../../faults/request.ts';
import type { ControlledProcess } from '../../../../model/cluster/built-program.ts';
import { isService } from '../../../../model/cluster/topology.ts';
import { graceMs, type ServiceControl } from '../service-control.ts';
import { hasFallenSilent } from '../user-service.ts';

const idleService =
  'no input is accepted without the store, so the service was idle during its outage; set --input to the topic that it reads, or remove --store and write the output command as "SERVICE: command"';

const parameters = z.strictObject({});

function storeFault<const Kind extends string>(options: {
  kind: Kind;
  summary: string;
  /** @returns false if the store was not running */
  apply(store: ControlledProcess): Promise<boolean>;
  undo(store: ControlledProcess): unknown;
}): Fault<Kind, 'cluster', typeof parameters> {
  const { kind, summary, apply, undo } = options;
  return defineFault({
    kind,
    summary,
    target: 'cluster',
    needs: ['compose'],
    needsService: 'store',
    parameters,
    async inject({ service, signal }) {
      if (service?.store === undefined) throw new UsageError(`the fault ${kind} needs --compose and --store`);
      const { store } = service;
      const pid = store.pid();
      let wasRunning = false;
      let miss = 'the store had already exited';
      let isIdle = false;
      const active = await applyDamage(signal, {
        effect: `${kind} was applied`,
        async apply() {
          wasRunning = await apply(store);
        },
        timeoutMs: 10_000,
        async proveEffect() {
          if (!wasRunning) return undefined;
          miss = 'the service still produces output without its store; check --store';
          if (!(await hasFallenSilent(service))) return undefined;
          isIdle = !(await getsInputs(service, signal));
          // A service that writes in batches has to meet the outage.
          return await sleep(service.getBatchMs(), { of: 'store', pid }, { signal });
        },
        explainMiss: () => miss,
        undo: async () => await undo(store),
        proveHealed: async () => (store.pid() === undefined ? undefined : { of: 'store', pid: store.pid() }),
      });
      return {
        ...active,
        // The outage belongs in the history even so, because it explains the loss of a record in flight.
        async awaitHealed() {
          if (isIdle) throw new NoEffectError(idleService);
          return await active.awaitHealed();
        },
      };
    },
  });
}

/** An API that needs the store itself leaves the service behind it idle. */
async function getsInputs({ countAccepted }: ServiceControl, signal: AbortSignal): Promise<boolean> {
  if (countAccepted === undefined) return true;
  const before = countAccepted();
  return await waitUntil(async () => countAccepted() > before, { atMostMs: 3_000, signal });
}

/** Like a failover of a database: every write gets an error. */
export const stopStore = storeFault({
  kind: 'stop-store',
  summary: 'shuts down the container of --store; healed by starting it again',
  apply: (store) => store.end('SIGTERM', graceMs),
  undo: (store) => store.start(),
});

/** Writes wait, and get no error. */
export const pauseStore = storeFault({
  kind: 'pause-store',
  summary: 'freezes the container of --store; healed by resuming it',
  apply: async (store) => await store.signal('SIGSTOP'),
  undo: (store) => store.signal('SIGCONT'),
});

const dropWrites = request.parameters.parse({
  client: 'service',
  api: 'Produce',
  do: 'lose-request',
  connection: 'hangs',
});

/** Only the warm-up shows whether a service of a Compose project writes to a topic or to the store. */
export const holdOutput = defineFault({
  kind: 'hold-output',
  summary:
    'drops the writes of a service to the next topic of its chain, or else freezes --store; healed by undoing that',
  target: 'cluster',
  needs: ['compose'],
  needsService: 'output',
  parameters: z.strictObject({}),
  async inject(context) {
    const { service, cluster } = context;
    const links = cluster.topology.links.filter(({ source }) => isService(source));
    if (service?.nextTopic !== undefined) return await request.inject(context, links, dropWrites);
    if (service?.store !== undefined) return await pauseStore.inject(context, null, {});
    return skipFault(
      'a crash before the result is stored',
      'kafka-chaos cannot hold the result back without --store',
    );
  },
});
