import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { commandProcesses } from '../../../src/drivers/attached/commands.ts';
import type { ClusterWith } from '../../../src/model/cluster/cluster.ts';
import type { PingResult } from '../../../src/model/cluster/ping.ts';
import { requireRunning } from '../../../src/model/cluster/process-life.ts';
import type { Node } from '../../../src/model/cluster/topology.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'performance'], fakeNodeBuiltins: true }));
afterEach(() => void vi.useRealTimers());

const node: Node = { name: 'broker-1', id: 1, roles: ['broker'] };

/** @param answers those of the pings of a node with commands; the last one stays */
async function check(...answers: PingResult['answer'][]): Promise<string> {
  const ping = async () => ({ answer: answers.length > 1 ? answers.shift() : answers[0] }) as PingResult;
  const processes = commandProcesses(() => ({ ...node, roles: ['broker'], ports: {} }), ping);
  const checked = requireRunning({ processes } as ClusterWith<'processes'>, node, 'frozen').then(
    () => 'running',
    ({ message }: Error) => message,
  );
  await vi.runAllTimersAsync();
  return await checked;
}

test.each(['unreachable', 'refused', 'silent'] as const)(
  'a few %s pings do not stop a fault',
  async (answer) => {
    expect(await check(answer, answer, 'bytes')).toBe('running');
  },
);

test('of a node that never answers, the error says only what the pings have shown', async () => {
  expect(await check('refused')).toBe(
    'broker-1 cannot be frozen: it has not responded at its address for 10 s',
  );
});
