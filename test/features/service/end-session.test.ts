import { expect, test, vi } from 'vitest';
import { endSession } from '../../../src/features/service/run/steps.ts';
import { describeGroups } from '../../../src/kafka/requests/group-members.ts';
import { removeMembers, sendToCoordinator } from '../../../src/kafka/requests/group-offsets.ts';

vi.mock('../../../src/kafka/requests/group-members.ts');
vi.mock('../../../src/kafka/requests/group-offsets.ts');

const groupOf = (...ids: string[]) => [{ members: ids.map((id) => ({ id })) }] as never;

test.each([
  ['is removed when the only instance has joined again', {}, {}, ['old']],
  ['stays if another instance runs', { instances: [{}, {}] }, {}, []],
  ['stays if it may belong to another container', { hasOtherClients: async () => true }, {}, []],
  ['stays if no instance has ended', { untilFlowingOrEnded: async () => false }, {}, []],
  ['stays in an existing cluster', {}, { journal: {} }, []],
])('the old member %s', async (_, changes, cluster, removed) => {
  vi.resetAllMocks();
  vi.mocked(sendToCoordinator).mockImplementation((_connections, _group, send) => send({} as never));
  vi.mocked(describeGroups).mockResolvedValueOnce(groupOf('old')).mockResolvedValue(groupOf('old', 'new'));
  const service = {
    group: 'billing',
    instances: [{ pid: () => 1 }],
    listMembersBeforeFault: () => ['old'],
    untilFlowingOrEnded: async () => true,
    ...changes,
  };
  const context = { service, cluster, admin: {}, emit() {} };
  await endSession.execute!({ do: 'end-session' }, context as never, undefined as never);
  expect(vi.mocked(removeMembers).mock.calls.flatMap(([, , ids]) => ids)).toEqual(removed);
  expect(describeGroups).toHaveBeenCalledTimes(2 * removed.length);
});

test('while the only instance is down, members that joined after the first fault are removed too', async () => {
  vi.mocked(describeGroups).mockReset().mockResolvedValue(groupOf('second'));
  vi.mocked(sendToCoordinator).mockImplementation((_connections, _group, send) => send({} as never));
  const service = {
    group: 'billing',
    instances: [{ pid() {} }],
    listMembersBeforeFault: () => ['first'],
    untilFlowingOrEnded: async () => true,
  };
  await endSession.execute!(
    { do: 'end-session' },
    { service, cluster: {}, admin: {}, emit() {} } as never,
    undefined as never,
  );
  expect(removeMembers).toHaveBeenLastCalledWith({}, 'billing', ['second']);
});
