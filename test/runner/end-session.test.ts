import { expect, test, vi } from 'vitest';
import { sendToCoordinator } from '../../src/kafka/requests/group-offsets.ts';
import { endSession } from '../../src/runner/steps/end-session.ts';

vi.mock('../../src/kafka/requests/group-offsets.ts');

const [dead, alive] = [{ pid: () => undefined }, { pid: () => 7 }];

test.each([
  ['are removed if the only instance is dead', {}, {}, 1],
  ['stay if another instance runs', { instances: [dead, alive] }, {}, 0],
  ['stay if they may belong to another container', { hasOtherClients: async () => true }, {}, 0],
  ['stay in an existing cluster', {}, { journal: {} }, 0],
])('the members of the group %s', async (_, changes, cluster, requests) => {
  vi.mocked(sendToCoordinator).mockClear();
  const service = { group: 'billing', instances: [dead], ...changes };
  await endSession.execute!(
    { do: 'end-session' },
    { service, cluster, admin: {}, emit() {} } as never,
    undefined as never,
  );
  expect(sendToCoordinator).toHaveBeenCalledTimes(requests);
});
