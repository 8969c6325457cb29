import { repairKafka } from '../kafka/requests/repair.ts';
import type { KafkaRepair } from '../model/cluster/repairs.ts';
import type { FaultContext } from './fault.ts';

/**
 * A change of what Kafka stores. What undoes it is written down before, because an attached cluster keeps the
 * change even if this process is killed.
 */
export function storedChange(
  { cluster: { journal }, admin }: Pick<FaultContext, 'cluster' | 'admin'>,
  repairs: readonly KafkaRepair[],
  change: () => Promise<unknown>,
) {
  return {
    async apply(): Promise<void> {
      for (const repair of repairs) journal?.add(repair);
      await change();
    },
    async undo(): Promise<void> {
      for (const repair of repairs) {
        await repairKafka(admin, repair);
        journal?.remove(repair);
      }
    },
  };
}
