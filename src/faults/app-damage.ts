/** What the faults of a pipeline's application have in common. */
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import type { AppInstance } from '../cluster/pipeline-control.ts';
import { applyDamage } from './damage.ts';
import { defineFault, type Fault } from './fault.ts';

const parameters = z.strictObject({
  instance: z.int().positive().default(1).describe('which instance of the application, from 1'),
});

export function appFault<const Kind extends string>(options: {
  kind: Kind;
  summary: string;
  /** @returns false if the instance had ended already */
  apply(instance: AppInstance): Promise<boolean>;
  /** Without it, the instance is started again. */
  undo?(instance: AppInstance): void;
}): Fault<Kind, 'cluster', typeof parameters> {
  const { kind, summary, apply, undo } = options;
  return defineFault({
    kind,
    summary,
    target: 'cluster',
    needs: [],
    parameters,
    async inject({ pipeline, signal }, _, { instance: number }) {
      const instance = pipeline?.instances[number - 1];
      if (pipeline === undefined || instance === undefined)
        throw new UsageError(`${kind} needs a pipeline with instance ${number}, started by kafka-chaos`);
      let pid: number | undefined;
      return await applyDamage(signal, {
        effect: `${kind} hit instance ${number}`,
        async apply() {
          pid = instance.pid();
          if (!(await apply(instance))) pid = undefined;
        },
        proveEffect: async () => (pid === undefined ? undefined : { instance: number, pid }),
        undo: async () => (undo === undefined ? await pipeline.join(instance) : undo(instance)),
        proveHealed: async () => (instance.pid() === undefined ? undefined : { pid: instance.pid() }),
      });
    },
  });
}
