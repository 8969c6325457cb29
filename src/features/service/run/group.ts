import { isDeepStrictEqual } from 'node:util';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { listForeignGroups } from '../../../kafka/requests/foreign-clients.ts';
import { describeGroups, type GroupMembers } from '../../../kafka/requests/group-members.ts';
import { fetchOffsets, findCoordinator } from '../../../kafka/requests/group-offsets.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { GroupMember } from '../../../model/cluster/group-member.ts';
import { getTopic, namePartition } from '../../../model/cluster/partitions.ts';
import type { Emit } from '../../../model/history/clock.ts';
import type { ServiceProgress } from '../progress/progress.ts';

const pollMs = 250;

export interface NewGroups {
  /** The topics that they read. */
  listTopics(): Promise<string[]>;
  /**
   * The group that reads the input; undefined unless there is exactly one.
   * @param own the groups of the service, if its requests have shown any. The input may then be unknown
   */
  findReader(input: readonly string[], own?: ReadonlySet<string>): Promise<string | undefined>;
}

/**
 * Finds the groups whose members are all new. Call it before the service starts, because other
 * applications may read the same topics.
 */
export async function expectGroups(admin: Admin): Promise<NewGroups> {
  const oldMembers = (await listForeignGroups(admin)).flatMap(({ members }) => members);
  const oldIds = new Set(oldMembers.map(({ id }) => id));
  const listNew = async (): Promise<GroupMembers[]> =>
    (await listForeignGroups(admin)).filter(({ members }) => members.every(({ id }) => !oldIds.has(id)));
  const listTopics = ({ members }: GroupMembers): string[] =>
    members.flatMap(({ partitions }) => partitions.map(getTopic));
  return {
    listTopics: async () => [...new Set((await listNew()).flatMap(listTopics))],
    async findReader(input, own) {
      const found = (await listNew())
        .filter(({ id }) => !own?.size || own.has(id))
        .filter(
          (group) =>
            listTopics(input.length === 0 && own?.size ? group : selectInput(group, input)).length > 0,
        );
      return found.length === 1 ? found[0]!.id : undefined;
    },
  };
}

/**
 * Requests also show share groups, and a group that is rebalancing.
 * @returns the only group that reads these topics, or else the only one that commits there
 */
export function findJoinedReader(
  { partitions }: ServiceProgress,
  topics: readonly string[],
): string | undefined {
  const readers = partitions
    .flatMap(({ source, readers }) => (topics.includes(getTopic(source)) ? readers : []))
    .filter(({ protocol }) => protocol !== undefined);
  return [readers, readers.filter(({ ownCommits }) => ownCommits.length > 0)]
    .map((some) => [...new Set(some.map(({ group }) => group))])
    .find(({ length }) => length === 1)?.[0];
}

export interface GroupObserver extends AsyncDisposable {
  /** At the last poll, with their input partitions. */
  listMembers(): GroupMember[];
}

/**
 * Polls the coordinator of the group until the result is disposed. It returns after the first poll, because a
 * fault can only be explained with the state of the group before it.
 */
export async function observeGroup(
  { connections }: Admin,
  group: string,
  input: readonly string[],
  emit: Emit,
): Promise<GroupObserver> {
  const stop = new AbortController();
  const committed = new Map<string, number>();
  let previous: GroupMembers | undefined;
  let server: string | undefined;
  const poll = async () => {
    server ??= (await findCoordinator(connections, 'group', group)).server;
    await connections.send(server, async (coordinator) => {
      const [described] = await describeGroups(coordinator, [group]);
      const current = described && selectInput(described, input);
      if (current !== undefined && !isDeepStrictEqual(current, previous)) {
        emit({ kind: 'pipeline-group', group, isStable: current.isStable, members: current.members });
        previous = current;
      }
      for (const { topic, partition, offset } of await fetchOffsets(coordinator, group)) {
        const source = namePartition(topic, partition);
        if (!input.includes(topic) || committed.get(source) === offset) continue;
        committed.set(source, offset);
        emit({ kind: 'pipeline-committed', group, source, offset });
      }
    });
  };
  // A fault can take the coordinator away.
  const forgetCoordinator = () => {
    server = undefined;
  };
  await poll().catch(forgetCoordinator);
  const observing = (async () => {
    while (!stop.signal.aborted) {
      await poll().catch(forgetCoordinator);
      await pause(pollMs, stop.signal);
    }
  })();
  return {
    listMembers: () => previous?.members ?? [],
    async [Symbol.asyncDispose]() {
      stop.abort();
      await observing;
    },
  };
}

/** Keeps only the input partitions. Everything is sorted, so that equal states compare as equal. */
function selectInput(group: GroupMembers, input: readonly string[]): GroupMembers {
  const members = group.members.map((member) => ({
    ...member,
    partitions: member.partitions.filter((partition) => input.includes(getTopic(partition))).sort(),
  }));
  return { ...group, members: members.sort((a, b) => a.id.localeCompare(b.id)) };
}
