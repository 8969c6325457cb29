import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { applyDamage, type Damage, skipFault } from '../../../../faults/damage.ts';
import { defineFault, type Fault, type FaultContext } from '../../../../faults/fault.ts';
import { isExisting } from '../../../../model/cluster/cluster.ts';
import type { ServiceControl } from '../service-control.ts';

const parameters = z.strictObject({});

export const cannotBeUndone: Pick<Damage, 'undo' | 'proveHealed'> = {
  undo: async () => {},
  proveHealed: async () => ({}),
};

export function topicFault<const Kind extends string>(options: {
  kind: Kind;
  summary: string;
  isMomentary?: true;
  damage(
    service: ServiceControl,
    context: FaultContext,
  ): Promise<Damage | { unchecked: string; reason: string }>;
}): Fault<Kind, 'cluster', typeof parameters> {
  const { damage, ...rest } = options;
  return defineFault({
    ...rest,
    target: 'cluster',
    needs: [],
    needsService: 'topics',
    explainHarm: () => 'it permanently changes the topics of your service',
    parameters,
    async inject(context) {
      const { service, cluster, signal } = context;
      if (service === undefined || isExisting(cluster))
        throw new UsageError(`the fault ${rest.kind} needs a service, and a cluster that kafka-chaos boots`);
      const planned = await damage(service, context);
      return 'reason' in planned
        ? skipFault(planned.unchecked, planned.reason)
        : await applyDamage(signal, planned);
    },
  });
}
