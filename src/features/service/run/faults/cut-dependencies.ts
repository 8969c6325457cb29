/**
 * Makes the dependencies of a service refuse connections. They keep running, because a schema registry for
 * development often has its schemas only in memory.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { applyDamage } from '../../../../faults/damage.ts';
import { defineFault } from '../../../../faults/fault.ts';

export const cutDependencies = defineFault({
  kind: 'cut-dependencies',
  summary:
    'resets all connections of the schema registry and of each --dependency; healed by accepting them again',
  target: 'cluster',
  needs: ['compose'],
  needsFor: () => ['refusedDependencies'],
  needsService: 'dependencies',
  parameters: z.strictObject({}),
  async inject({ service, signal }) {
    const dependencies = service?.backends?.dependencies;
    if (service === undefined || dependencies === undefined)
      throw new UsageError(
        'the fault cut-dependencies needs --compose, and --dependency or --schema-registry',
      );
    const names = dependencies.names.join(', ');
    const switches = dependencies.refuse();
    const evidence = { of: 'dependencies', names };
    let rejected = 0;
    return await applyDamage(signal, {
      effect: `connections to ${names} are refused`,
      apply: switches.on,
      // A service with a cache needs them only later.
      proveEffect: () => sleep(service.getBatchMs(), evidence, { signal }),
      async undo() {
        rejected ||= await switches.countLost().catch(() => 0);
        await switches.off();
      },
      proveHealed: async () => ({ ...evidence, 'rejected packets': rejected }),
    });
  },
});
