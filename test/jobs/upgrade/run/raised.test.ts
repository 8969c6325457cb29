/** Whether a rollback is still possible follows from what these steps record as `raised`. */
import { expect, test, vi } from 'vitest';
import { finalize } from '../../../../src/jobs/upgrade/run/finalize.ts';
import { raiseProtocol } from '../../../../src/jobs/upgrade/run/raise-protocol.ts';

const { recordAction, fetchFeatures } = vi.hoisted(() => ({ recordAction: vi.fn(), fetchFeatures: vi.fn() }));
vi.mock('../../../../src/jobs/upgrade/run/roll.ts', async (load) => ({
  ...(await load<object>()),
  upgradeContext: () => ({ recordAction }),
}));
vi.mock('../../../../src/runner/steps/step.ts', async (load) => ({
  ...(await load<object>()),
  findActiveController() {},
}));
vi.mock('../../../../src/jobs/upgrade/run/rolling-restart.ts');
vi.mock('../../../../src/kafka/requests/features.ts', () => ({
  fetchFeatures,
  upgradeFeatures: async () => new Map([['metadata.version', 30]]),
}));

const cluster = { topology: { nodes: [] }, java: { run: async () => ({ exitCode: 0, printed: '' }) } };
const context = { cluster, admin: {} } as never;
const meanwhile = { start() {} } as never;

test.each([
  [21, { 'metadata.version': '30' }],
  [30, undefined],
])('a feature upgrade from level %d raises %j', async (level, raised) => {
  fetchFeatures.mockResolvedValue(new Map([['metadata.version', level]]));
  await finalize.execute!({ do: 'finalize' }, context, meanwhile);
  expect(recordAction.mock.lastCall![0].raised).toEqual(raised);
});

const key = 'inter.broker.protocol.version';

test.each([
  ['3.6', { [key]: '3.9' }],
  ['3.9', undefined],
])('a protocol upgrade from %s raises %j', async (before, raised) => {
  await raiseProtocol.execute!(
    { do: 'raise-protocol', protocol: '3.9', brokerSettings: { [key]: before } },
    context,
    meanwhile,
  );
  expect(recordAction.mock.lastCall![0].raised).toEqual(raised);
});
