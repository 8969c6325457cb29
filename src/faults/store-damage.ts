/** What the faults of a pipeline's store have in common. */
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import type { AppInstance } from '../model/cluster/pipeline-control.ts';
import { hasFallenSilent } from './app-damage.ts';
import { applyDamage } from './damage.ts';
import { defineFault, type Fault } from './fault.ts';

const parameters = z.strictObject({});

export function storeFault<const Kind extends string>(options: {
  kind: Kind;
  summary: string;
  /** @returns false if the store was not running */
  apply(store: AppInstance): Promise<boolean>;
  undo(store: AppInstance): unknown;
}): Fault<Kind, 'cluster', typeof parameters> {
  const { kind, summary, apply, undo } = options;
  return defineFault({
    kind,
    summary,
    target: 'cluster',
    needs: ['compose'],
    needsPipeline: 'store',
    parameters,
    async inject({ pipeline, signal }) {
      if (pipeline?.store === undefined)
        throw new UsageError(`the fault ${kind} needs --compose and --store`);
      const { store } = pipeline;
      const pid = store.pid();
      let wasRunning = false;
      return await applyDamage(signal, {
        effect: `${kind} was applied`,
        async apply() {
          wasRunning = await apply(store);
        },
        timeoutMs: 10_000,
        proveEffect: async () =>
          wasRunning && (await hasFallenSilent(pipeline)) ? { of: 'store', pid } : undefined,
        explainMiss: () =>
          wasRunning
            ? 'the pipeline still produces output without its store; check --store'
            : 'the store had already exited',
        undo: async () => await undo(store),
        proveHealed: async () => (store.pid() === undefined ? undefined : { of: 'store', pid: store.pid() }),
      });
    },
  });
}
