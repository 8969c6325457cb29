/** Work for a cluster with tiered storage: records move to the remote store, and are read from there. */

import { waitUntil } from '../../base/promises.ts';
import { namePartition } from '../../model/cluster/partitions.ts';
import { tieredStorageKey } from '../../model/cluster/tiered-storage.ts';
import type { Admin } from '../requests/admin.ts';
import { fetchPage } from '../requests/log-requests.ts';
import { listOffsets, logPositions } from '../requests/partition-offsets.ts';
import { fetchClusterState } from '../requests/partitions.ts';
import { createEntries, type Ledger, pastTopics, produce } from './ledger.ts';
import { describeAnyBroker, describeTopic } from './operations.ts';
import type { Round } from './work.ts';

const topic = pastTopics.tiered;
const movedWithinMs = 10_000;

/** @returns false if the brokers have no tiered storage */
export async function createTieredTopic(admin: Admin, replicas: number): Promise<boolean> {
  if ((await describeAnyBroker(admin)).get(tieredStorageKey)?.value !== 'true') return false;
  const spec = describeTopic(topic, 1, replicas);
  const tiers = { 'remote.storage.enable': 'true', 'local.retention.ms': '1' };
  await admin.createTopic({ ...spec, config: { ...spec.config, ...tiers } });
  return true;
}

/** The leader has to close the segment of each record, to upload and delete it, and then to serve it. */
export function moveToRemoteStore(ledger: Ledger): Round {
  return async (admin) => {
    const { connections } = admin;
    const entries = createEntries(ledger, topic, [0]);
    await ledger.record({ origin: 'remote segment', entries }, () => produce(admin, entries));
    const { brokers, partitions } = await connections.sendToAny(fetchClusterState);
    const state = partitions.get(namePartition(topic, 0))!;
    const findOffset = async (position: number): Promise<number> =>
      (await listOffsets({ brokers, connections }, [state], () => position)).get(state.name)?.offset ?? -1;
    const end = await findOffset(logPositions.highWatermark);
    if (end < 1) throw new Error('the leader does not tell its offsets');
    const hasMoved = async () => (await findOffset(logPositions.localLogStart)) >= end;
    if (!(await waitUntil(hasMoved, { atMostMs: movedWithinMs, pollMs: 250 })))
      throw new Error('the leader did not move a segment to the remote store');
    const source = { server: brokers.get(state.leader!)!, topic, topicId: state.topicId, partition: 0 };
    const { bytes } = await connections.send(source.server, (connection) =>
      fetchPage(connection, source, end - 1, 'read_uncommitted'),
    );
    if (bytes.length === 0) throw new Error('the remote store returned no record');
  };
}
