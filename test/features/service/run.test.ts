import { expect, onTestFinished, test, vi } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { killService, pauseService } from '../../../src/features/service/run/faults/instances.ts';
import { trackPendingInputs } from '../../../src/features/service/run/pending-inputs.ts';
import { createRecordFormat } from '../../../src/features/service/run/records.ts';
import { partitionOfKey } from '../../../src/kafka/requests/keyed-producer.ts';
import { supervise } from '../../../src/kafka/workloads/supervise.ts';

const output = (value: string, key = '', headers = {}) => ({
  key: Buffer.from(key),
  value: Buffer.from(value),
  headers,
});

test('finds an input in the value, else in the key, else in a header, and ignores other runs', () => {
  const format = createRecordFormat({ record: '{id}' }, ['in'], 3);
  const [five, six] = [5, 6].map((number) => String(format.create(number).value)) as [string, string];
  const headers = { trace: Buffer.from(six) };
  expect(format.findInOutput(output(`\u001e${five}é{"again":${five}}`, six, headers))).toEqual([5]);
  expect(format.findInOutput(output('', five, headers))).toEqual([5]);
  expect(format.findInOutput(output('', '', headers))).toEqual([6]);
  expect(format.findInOutput(output(`[${five},${six}]`))).toEqual([5, 6]);
  expect(format.findInOutput(output('100000000000005'))).toEqual([]);
  expect(format.findInInput(format.create(5))).toBe(5);
});

test("uses the user's functions, and names the one that fails", () => {
  const format = createRecordFormat(
    {
      record: {
        create: ({ number }) => ({ value: Uint8Array.of(number), topic: 'b' }),
        find: ({ value }) => JSON.parse(String(value)),
      },
    },
    ['a', 'b'],
    3,
  );
  expect(format.create(7)).toMatchObject({ topic: 'b', value: Buffer.of(7) });
  expect(format.findInOutput(output('{"number":7}'))).toEqual([7]);
  // A real order with a short id is no input.
  expect(format.findInOutput(output('7'))).toEqual([]);
  expect(format.findInOutput(output('null'))).toEqual([]);
  expect(() => format.findInOutput(output('{'))).toThrow(/^your "find" function failed: /);
});

test('a partition is behind until a new input of it has come out, and a row needs each input', () => {
  const pending = trackPendingInputs();
  for (const number of [0, 1, 2, 3]) pending.send({ number, role: 'judged', source: `in-${number % 2}` });
  for (const number of [1, 2]) pending.receive(number);
  expect(pending.listBehind(2)).toEqual(['in-1']);
  expect(pending.listMissing()).toEqual([0, 3]);
  expect([pending.hasRow(0, 2), pending.hasRow(0, 3)]).toEqual([true, false]);
});

test('a partition is not silent while the service works off the backlog of another one', () => {
  using now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const pending = trackPendingInputs();
  for (const number of [0, 1]) pending.send({ number, role: 'judged', source: `in-${number}` });
  now.mockReturnValue(200_000);
  pending.send({ number: 2, role: 'trailing', source: 'in-1' });
  pending.receive(2);
  expect(pending.getSilenceMs(['in-0'])).toBe(200_000);
  pending.receive(1);
  expect(pending.getSilenceMs(['in-0'])).toBe(0);
});

test('inputs that were never written make no row', () => {
  const pending = trackPendingInputs();
  for (const number of [0, 150]) {
    pending.send({ number, role: 'trailing', source: 'in-0' });
    pending.receive(number);
  }
  expect([pending.hasRow(0, 2), pending.hasRow(0, 3)]).toEqual([true, false]);
});

test.each([
  ['a bulk load of others excuses silence', 50_000, 0],
  ['steady traffic of others does not', 20, 200_000],
])('%s', (_, recordsAhead, silenceMs) => {
  using now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const pending = trackPendingInputs();
  for (const number of [0, 1]) {
    pending.send({ number, role: 'judged', source: 'in-0' });
    pending.acknowledge(number, number * recordsAhead);
  }
  pending.receive(0);
  now.mockReturnValue(200_000);
  for (let i = 0; i < 1_000; i++) pending.receiveForeign();
  expect(pending.getSilenceMs(['in-0'])).toBe(silenceMs);
});

test('a fault that does not stop the output has no proof', async () => {
  const instance = supervise({ command: 'exec sleep 60', environment: {}, onExit: () => true });
  onTestFinished(instance.close);
  const ended = new AbortController();
  const service = {
    instances: [instance],
    canSignal: async () => true,
    isIdle: () => false,
    hasOutput: async () => ended.abort(new Error('no proof')) ?? true,
  };
  const context = { service, cluster: {}, signal: ended.signal } as never;
  await expect(pauseService.inject(context, null, { instance: 1 })).rejects.toThrow('no proof');
});

test('a killed instance stays down until it is healed, and one that ends by itself is started again', async () => {
  const endings: string[] = [];
  const instance = supervise({
    command: 'exec sleep 60',
    environment: {},
    onExit: (reason) => endings.push(reason) > 0,
  });
  onTestFinished(instance.close);
  const service = {
    instances: [instance],
    canSignal: async () => true,
    join: async () => instance.start(),
    isIdle: () => false,
    hasOutput: async () => false,
  };
  const context = { service, cluster: {}, signal: new AbortController().signal } as never;
  const first = instance.pid()!;

  const fault = await killService.inject(context, null, { instance: 1 });
  expect(() => process.kill(first, 0)).toThrow('ESRCH');
  expect([instance.pid(), endings]).toEqual([undefined, []]);
  await fault.undo();
  const { pid } = await fault.awaitHealed();

  process.kill(Number(pid), 'SIGTERM');
  expect(await waitUntil(async () => (instance.pid() ?? pid) !== pid, { atMostMs: 10_000 })).toBe(true);
  expect(endings).toEqual(['SIGTERM']);
  await expect(killService.inject(context, null, { instance: 2 })).rejects.toThrow(
    'targets instance 2 of the service',
  );
});

test('each partition gets inputs at regular intervals', () => {
  const format = createRecordFormat({ record: '{id}' }, ['in'], 6);
  for (let number = 0; number < 2 * format.round; number++)
    expect(partitionOfKey(format.create(number).key, 6)).toBe(Math.floor(number / 2) % 6);
});
