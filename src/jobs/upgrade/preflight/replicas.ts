/** Reports the brokers that are down in the user's cluster. In the test cluster, all are running. */

import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findBrokerStates } from '../../../kafka/setup/real-nodes.ts';
import { type DescribedPartition, listHosts } from '../../../model/cluster/description.ts';
import { listNames, type SetupProblem, type Upgrade } from './finding.ts';

export function checkReplicas(files: SetupFiles, { mode }: Upgrade): SetupProblem[] {
  const { partitions = [] } = files;
  return Array.from(findBrokerStates(files).down, (id) =>
    describeAbsentBroker(id, partitions, mode === 'zk-to-kraft'),
  );
}

/** A broker that is in no ISR seems to be down or retired. */
function describeAbsentBroker(
  id: string,
  partitions: readonly DescribedPartition[],
  isMigration: boolean,
): SetupProblem {
  const topics = new Set(partitions.flatMap((each) => (listHosts(each).includes(id) ? each.topic : [])));
  const consequence = isMigration
    ? 'a migration does not begin until every broker with a replica is running'
    : 'the rehearsal assumes that all replicas are in sync';
  return {
    names: ['broker-down'],
    severity: isMigration ? 'blocking' : 'required',
    problem: `broker ${id} has replicas of ${listNames(topics)} but seems to be down (none is in sync), and ${consequence}`,
    remedy: `start broker ${id} or reassign its replicas, and then update the file of --topics`,
  };
}
