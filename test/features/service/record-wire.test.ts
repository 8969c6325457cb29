import { expect, test } from 'vitest';
import { readTap } from '../../../src/drivers/docker/tap.ts';
import { recordWire } from '../../../src/features/service/run/record-wire.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { startClock } from '../../../src/model/history/clock.ts';

/** The clock of the proxy is 9,000 ns ahead. A step without events fails. */
async function record(byStep: Record<string, object[]>) {
  const events: object[] = [];
  const take = readTap(createTopology('kraft', defaultSizes), {
    callTap: async (body) => ({ nowNs: 10_000, events: byStep[(body as { step: string }).step] }),
  });
  const clock = { ...startClock(), now: () => 1_000 };
  return { events, recorder: await recordWire({ take }, { clock, emit: (body) => events.push(body) }) };
}

test('the last events are recorded once, with names, and in the order of the clock of the run', async () => {
  const requests = { kind: 'wire-requests', broker: 'broker-1', api: 0, outcome: 6, fromNs: 5, toNs: 9_700 };
  const told = { kind: 'wire-told', about: 'group', broker: 2, atNs: 9_600 };
  const { events, recorder } = await record({ start: [], end: [requests, told] });
  await recorder.endRun();
  await recorder[Symbol.asyncDispose]();
  expect(events).toEqual([
    { ...told, broker: 'broker-2', atNs: 600 },
    { ...requests, api: 'Produce', outcome: 'NOT_LEADER_OR_FOLLOWER', fromNs: 0, toNs: 700 },
  ]);
});

test('a failure is a gap, and the next run is recorded again', async () => {
  const client = { kind: 'wire-client', clientId: 'billing' };
  const { events, recorder } = await record({ start: [], continue: [client] });
  await recorder.endRun();
  await recorder.continue();
  await recorder.endRun();
  expect(events).toEqual([{ kind: 'wire-gap' }, client, { kind: 'wire-gap' }]);
});
