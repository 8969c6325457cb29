/** What the faults of a service's store have in common. */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { waitUntil } from '../../../../base/promises.ts';
import { applyDamage } from '../../../../faults/damage.ts';
import { defineFault, type Fault, NoEffectError } from '../../../../faults/fault.ts';
import type { ControlledProcess, ServiceControl } from '../service-control.ts';
import { hasFallenSilent } from './instances.ts';

const idleService =
  'no input is accepted without the store, so the service was idle during its outage; set --input to the topic that it reads, or remove --store and write the output command as "SERVICE: command"';

const parameters = z.strictObject({});

export function storeFault<const Kind extends string>(options: {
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
