/** What the DNS faults refuse. faults.test.ts has their life cycle. */
import './mocks.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { dnsParameters } from '../../src/faults/dns-damage.ts';
import { NoEffectError } from '../../src/faults/fault.ts';
import { inject } from './cases.ts';
import { SimulatedCluster, useSimulatedTime } from './simulated-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => void vi.useRealTimers());

const ofBroker = { kind: 'dns', names: ['broker-1'] } as const;

test.each([
  [{ lookups: 'slow' }, 'use delayMs together with'],
  [{ delayMs: 100 }, 'use delayMs together with'],
  [{ lookups: 'slow', delayMs: 5_000 }, 'resolvers give up after 5 s'],
])('the parameters %j are refused', (parameters, message) => {
  expect(dnsParameters.safeParse(parameters).error?.issues[0]?.message).toContain(message);
});

test('lookups that were failing before prove no effect', async () => {
  const simulation = new SimulatedCluster('kraft');
  simulation.state.dns['broker-1'] = { lookups: 'fail' };
  await expect(inject(simulation, { ...ofBroker, with: { lookups: 'fail' } })).rejects.toThrow(
    'DNS is already broken for broker-1: a lookup failed',
  );
  expect(simulation.operations).toEqual([]);
});

test('a fault that a node has lost with its network does not count as healed', async () => {
  const simulation = new SimulatedCluster('kraft');
  const { undo, awaitHealed } = await inject(simulation, ofBroker);
  simulation.replace('broker-1');
  await undo();
  await expect(awaitHealed()).rejects.toBeInstanceOf(NoEffectError);
});
