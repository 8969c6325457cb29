/**
 * A client that connects for the first time and knows only the bootstrap servers. It fetches the topic's
 * metadata, connects to the leader of partition 0 and requests its end offset: the same steps as before a
 * first record is written or read.
 *
 * It writes no record itself, so that too few replicas in sync do not count as a failed connection.
 */
import type { Admin } from './admin.ts';
import type { Attempt } from './attempt.ts';
import { platformaticError } from './client-errors.ts';
import { fetchEndOffset, findServer } from './log-requests.ts';

/**
 * Connects, sends the requests, and closes its connections. Every request has a timeout, so it always ends.
 * @param admin must be unused
 */
export async function connectNewClient(admin: Admin, topic: string): Promise<Attempt> {
  const refused = (name: string): Attempt => ({ outcome: 'fail', error: { name } });
  try {
    const state = await admin.topicState(topic);
    const [first] = state.partitions;
    if (first === undefined) return refused('UNKNOWN_TOPIC_OR_PARTITION');
    const server = findServer(state, first.leader);
    if (server === undefined) return refused('LEADER_NOT_AVAILABLE');
    await fetchEndOffset(admin, { server, topic, partition: first.partition }, 'read_uncommitted');
    return { outcome: 'ok' };
  } catch (error) {
    // The requests change nothing, so without a response the outcome is `fail`, never `unknown`.
    return { outcome: 'fail', error: platformaticError(error as Error) };
  } finally {
    // Not awaited: closing is not part of the measurement.
    void admin.close();
  }
}
