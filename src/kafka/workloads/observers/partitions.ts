import { type Access, accessThrough } from '../../../model/cluster/access.ts';
import { type Admin, openAdmin } from '../../requests/admin.ts';
import { brokerConnections } from '../../requests/broker-connections.ts';
import { fetchOffsets, findCoordinator } from '../../requests/group-offsets.ts';
import { mergeLeadership } from '../../requests/merge-leadership.ts';
import { type Observation, pause, waitForTurn } from './observation.ts';

/**
 * The resolution of every time that is computed from leadership events. Decoding the metadata of hundreds of
 * partitions takes so much processor time that it would delay the probe.
 */
const getLeadershipPollMs = (partitions: number) => Math.max(100, partitions);
/** After this time without a response, the next request uses a new connection. */
const requestTimeoutMs = 2_000;
const offsetPollMs = 1_000;

/**
 * Emits an event whenever the leader, the ISR or the replicas of a partition change, until `signal` aborts.
 * Every broker is polled separately: an isolated broker may still report the old leader.
 */
export async function observeLeadership(
  access: Access,
  topic: string,
  { emit, signal }: Observation,
  open: (access: Access) => Pick<Admin, 'topicState' | 'close'> = (access) =>
    openAdmin(access, 'kafka-chaos-observer', { requestTimeoutMs }),
): Promise<void> {
  const findChanges = mergeLeadership();
  const observeBroker = async (server: string, turn: number, servers: readonly string[]) => {
    const admin = open(accessThrough(access, server));
    try {
      while (!signal.aborted) {
        // Errors are expected: the broker may be the target of the fault.
        const state = await admin.topicState(topic).catch(() => undefined);
        for (const each of state === undefined || signal.aborted ? [] : findChanges(server, state)) {
          emit({ kind: 'leadership', ...each });
        }
        await waitForTurn(turn, servers.length, getLeadershipPollMs(state?.partitions.length ?? 0), signal);
      }
    } finally {
      await admin.close();
    }
  };
  await Promise.all(access.bootstrapServers.map(observeBroker));
}

/** Emits an event whenever a committed offset changes, until `signal` aborts. */
export async function observeCommittedOffsets(
  access: Access,
  { topic, group }: { topic: string; group: string },
  { emit, signal }: Observation,
): Promise<void> {
  const connections = brokerConnections(access, { clientId: 'kafka-chaos-committed-observer' });
  const last = new Map<number, number>();
  let coordinator: string | undefined;
  try {
    while (!signal.aborted) {
      try {
        coordinator ??= (await findCoordinator(connections, 'group', group)).server;
        const offsets = await connections.send(coordinator, (connection) =>
          fetchOffsets(connection, group, topic),
        );
        for (const { partition, offset } of signal.aborted ? [] : offsets) {
          if (last.get(partition) === offset) continue;
          last.set(partition, offset);
          emit({ kind: 'committed', group, partition, offset });
        }
      } catch {
        // The coordinator may have moved: find it again.
        coordinator = undefined;
      }
      await pause(offsetPollMs, signal);
    }
  } finally {
    await connections.close();
  }
}
