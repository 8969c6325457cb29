/** Undoes changes of what Kafka stores, in the process that made them or in a later one. */
import type { KafkaRepair } from '../../model/cluster/repairs.ts';
import { acl, deleteAcls } from './acls.ts';
import type { Admin } from './admin.ts';
import { reassign } from './administration.ts';
import { alterConfig } from './configuration.ts';

/** A rule that forbids is stronger than all that allow, and nothing of them has to be restored. */
export const denial = ({ user, operation, topic }: Extract<KafkaRepair, { do: 'allow' }>) =>
  acl(user, ['DENY', operation], ['TOPIC', topic]);

export async function repairKafka(admin: Admin, repair: KafkaRepair): Promise<void> {
  if (repair.do === 'configure') await alterConfig(admin, repair.resource, repair.values);
  else if (repair.do === 'allow') await deleteAcls(admin, [denial(repair)]);
  else await reassign(admin, repair.topic, repair.partition, repair.replicas);
}
