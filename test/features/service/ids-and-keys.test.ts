/** Ids that the service returns, and keys that are numbers. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { watchKeyMismatch } from '../../../src/features/service/run/launch-service.ts';
import { createRecordFormat, toLineRecord } from '../../../src/features/service/run/records.ts';
import { trackReturnedIds } from '../../../src/features/service/run/returned-ids.ts';
import { partitionOfKey } from '../../../src/kafka/requests/keyed-producer.ts';

const uuid = '0b9f3c1e-55aa-4d21-9c7e-1f2e3d4c5b6a';
const objectId = '65f1c2d3e4a5b6c7d8e9f001';

test.each([
  ['id', '{"id":7}', '{"id":7,"cents":7}', [], []],
  ['id', '{"id":7,"text":"a","isDone":false}', '{"text":"a","id":7,"isDone":true}', [], [3]],
  ['id', '{"id":7,"text":"a","isDone":false}', '{"id":7,"text":"a","cents":1}', [], []],
  ['id', '{"id":7}', '7', [], []],
  ['id as order.id', '{"id":7}', '{"id":7,"order":{"id":8}}', [], []],
  ['id as order.id', '{"id":7}', '[{"order":{"id":"7"}}]', [3], []],
  ['id as orderId', '{"id":7}', '{"orderId":7.5,"id":7}', [], []],
  ['id as payload.orderId', '{"id":7}', JSON.stringify({ payload: '{"orderId":7}' }), [3], [3]],
  ['orderId as key', '{"orderId":9}', '{"order_id":9}', [3], [3]],
  ['id as id', '{"id":9007199254740993}', '{"id":9007199254740992}', [], []],
  ['order.id', `{"order":{"id":"${uuid}"}}`, `H${uuid.toUpperCase()}b`, [3], [3]],
  ['_id', `{"_id":"${objectId}"}`, `0${objectId}`, [3], [3]],
])(
  'with "%s" and the answer %s, %s is an output of %j and a copy of %j',
  (written, body, value, ...found) => {
    const returned = trackReturnedIds(written, vi.fn());
    const format = createRecordFormat({ record: '{}', returned }, ['in'], 1);
    returned.expect(3).read({ body });
    const record = { ...toLineRecord(value), key: Buffer.of(0, 0, 0, 9) };
    expect([format.findInOutput(record), format.findInCopy(record)]).toEqual(found);
  },
);

test('an answer needs an id, and a repeated id ends the run', () => {
  const fail = vi.fn();
  const returned = trackReturnedIds('id', fail);
  expect(() => returned.expect(0).read({ body: 'OK' })).toThrow('no JSON field id (--returned-id): OK');
  returned.expect(1).read({ body: '{"id":1}' });
  expect(() => returned.expect(2).read({ body: '{"id":1}' })).toThrow('two inputs got the id 1');
  expect(fail).toHaveBeenCalledOnce();
});

test.each([
  ['{key:long}', 8],
  ['{key:int}', 4],
])('%s has %i bytes, and reaches each partition in turn', (recordKey, bytes) => {
  const format = createRecordFormat({ record: '{key}', recordKey }, ['in'], 3);
  for (const partition of [0, 1, 2]) {
    const { key, value } = format.create(2 * partition);
    expect([key.length, key.readInt32BE(bytes - 4), partitionOfKey(key, 3)]).toEqual([
      bytes,
      Number(value),
      partition,
    ]);
  }
});

test('an id is found in a key that is a long', () => {
  const format = createRecordFormat({ record: '{}', recordKey: '{id:long}' }, ['in'], 1);
  expect(format.findInOutput({ ...format.create(5), headers: {} })).toEqual([5]);
});

test.each([false, true])('a complaint about a long ends the start unless inputs come out: %s', (works) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [fail, hasAny] = [vi.fn(), vi.fn(() => false)];
  const onLine = watchKeyMismatch(createRecordFormat({ record: '{id}' }, ['in'], 1), { hasAny }, fail);
  onLine('Caused by: SerializationException: Size of data received by LongDeserializer is not 8');
  hasAny.mockReturnValue(works);
  vi.runAllTimers();
  expect(String(fail.mock.calls).includes("--record-key '{key:long}'")).toBe(!works);
});

test('an invalid record gets an event id of its own, and keeps the other headers', () => {
  const headers = { id: Buffer.from(uuid), tenant: Buffer.from(uuid) };
  const invalid = createRecordFormat({ record: '{}' }, ['in'], 1).createInvalid(1, {
    ...toLineRecord(''),
    headers,
  });
  expect(invalid.headers.tenant).toEqual(headers.tenant);
  expect(invalid.headers.id).toHaveLength(uuid.length);
  expect(invalid.headers.id).not.toEqual(headers.id);
});
