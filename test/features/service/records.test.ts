/** Templates, schemas and the schema registry. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { maskData } from '../../../src/base/secrets/mask-data.ts';
import {
  createRecordFormat,
  type RecordOptions,
  toLineRecord,
} from '../../../src/features/service/run/records.ts';
import type { Registry } from '../../../src/features/service/run/schemas/registry.ts';
import { localReach } from '../../../src/features/service/run/service-control.ts';
import { enterProject } from '../../session/project/in-project.ts';

const avro = (types: Record<string, unknown>): string =>
  JSON.stringify({
    type: 'record',
    name: 'Order',
    fields: Object.entries(types).map(([name, type]) => ({ name, type })),
  });

beforeEach(() => {
  enterProject({
    'order.avsc': avro({ id: ['null', 'string'] }),
    'long.avsc': avro({ amount: 'double', id: 'long' }),
    'broken.avsc': avro({ id: 'text' }),
    'shop/money.proto': 'syntax = "proto3"; package shop; message Money { int32 cents = 1; }',
    'shop/shop.proto': `syntax = "proto3"; package shop;
      import "shop/money.proto"; import "google/protobuf/timestamp.proto";
      enum Kind { NEW = 0; }
      message Refund { int64 id = 1; double amount = 2; }
      message Order { string order_id = 1; Money price = 2; google.protobuf.Timestamp at = 3; }`,
  });
});

const formatOf = (options: Partial<RecordOptions>, prefix = '4711000') =>
  createRecordFormat({ record: '{"id":"{id}"}', ...options }, ['orders'], 1, prefix);
const id = '471100000000005';

test('fills keys, headers, UUIDs and times, and finds a UUID as stores print it', () => {
  const record = '{"id":"{uuid}","at":"{time}","ms":{timestamp}}';
  const format = formatOf({ record, recordKey: '{uuid}', recordHeaders: ['trace: $& a:{number}'] });
  const { key, value, headers } = format.create(5);
  const order = z.object({ id: z.uuidv4(), at: z.iso.datetime(), ms: z.int() }).parse(JSON.parse(`${value}`));
  expect([`${key}`, `${headers.trace}`, Date.parse(order.at)]).toEqual([order.id, '$& a:5', order.ms]);
  for (const printed of [order.id, order.id.toUpperCase().replaceAll('-', '')])
    expect(format.findInOutput(toLineRecord(printed))).toEqual([5]);
});

test('a token in a header is masked', () => {
  const { recordHeaders } = maskData({ recordHeaders: ['X-Api-Key:open-sesame', 'type: order'] });
  expect(recordHeaders).toEqual(['X-Api-Key:***', 'type: order']);
});

test('an invalid record has the headers of a valid one, but not its id', () => {
  const format = formatOf({ recordKey: '{uuid}', recordHeaders: ['type: order'] });
  const { key, headers } = format.create(6);
  expect(format.createInvalid(6, format.create(5))).toMatchObject({ key, headers });
});

test.each(['{"id":"{id}"}', '{"id":{"string":"{id}"}}'])('encodes %s with Avro', (record) => {
  expect(`${formatOf({ record, recordSchema: 'order.avsc' }).create(5).value}`).toBe(`\x02\x1e${id}`);
});

test.each(['long.avsc', 'shop/shop.proto#Refund'])(
  'finds an id that is a number in %s',
  async (recordSchema) => {
    const [prefixes, amounts] = [fc.integer({ min: 2e6, max: 9e6 - 1 }), fc.integer()];
    await fc.assert(
      fc.property(prefixes, fc.nat(1e6), amounts, (prefix, number, amount) => {
        const format = formatOf({ record: `{"id":{id},"amount":${amount}}`, recordSchema }, String(prefix));
        const output = { ...format.create(number), headers: {} };
        expect(format.findInOutput(output)).toEqual([number]);
        expect(formatOf({}, String(prefix + 1)).findInOutput(output)).toEqual([]);
      }),
    );
  },
);

test.each([
  ['long.avsc', 'fits long.avsc (--record): amount must be of type "double"; id must be of type "long"'],
  ['broken.avsc', 'broken.avsc: undefined type name: text'],
  ['missing.avsc', 'missing.avsc: there is no such file'],
  ['order.xsd', 'neither an Avro schema'],
  ['shop/shop.proto', 'ending the path with #Refund or #Order'],
  ['shop/shop.proto#Order', 'unknown field'],
])('explains what is wrong with %s', (recordSchema, message) => {
  expect(() => formatOf({ recordSchema }).create(0)).toThrow(message);
});

/** It is not ready for its first request. */
async function startRegistry(): Promise<Registry & { subjects: Map<string, unknown> }> {
  const subjects = new Map<string, unknown>();
  let requests = 0;
  const server = createServer(async (request, response) => {
    if (requests++ === 0) return void response.destroy();
    const [, api, subject, versions] = request.url!.split('/').map(decodeURIComponent);
    if (api === 'subjects' && versions) subjects.set(subject!, await json(request));
    const index = [...subjects.keys()].indexOf(subject!);
    response.writeHead(index === -1 ? 404 : 200).end(JSON.stringify({ id: 256 + index, version: 3 }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server[Symbol.asyncDispose]());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const { signal } = new AbortController();
  return { url, subjects, signal, reach: localReach, mayRegister: true, startsWithinMs: 10_000 };
}

test('waits for the registry, registers the imports, and writes its wire format', async () => {
  const registry = await startRegistry();
  const record = '{"order_id":"{id}","price":{"cents":7},"at":"1970-01-01T00:00:09Z"}';
  const format = formatOf({ record, recordSchema: 'shop/shop.proto#Order' });
  await format.useRegistry(registry);
  expect(`${format.create(5).value}`).toBe(
    `\0\0\0\x01\x01\x02\x02\n\x0f${id}\x12\x02\x08\x07\x1a\x02\x08\x09`,
  );
  expect(registry.subjects.get('orders-value')).toMatchObject({
    schemaType: 'PROTOBUF',
    references: [{ name: 'shop/money.proto', subject: 'shop/money.proto', version: 3 }],
  });
});

test('explains a registry that is down, shared or at another path, and registers nothing', async () => {
  const registry = await startRegistry();
  const use = (changes: Partial<Registry>) =>
    formatOf({ recordSchema: 'order.avsc' }).useRegistry({ ...registry, ...changes });
  await expect(use({ startsWithinMs: 0 })).rejects.toThrow('was not ready within');
  await expect(use({ mayRegister: false })).rejects.toThrow('register it first');
  await expect(use({ url: `${registry.url}ui` })).rejects.toThrow("use the URL of Confluent's API");
  expect(registry.subjects.size).toBe(0);
});

test.each(['{id}', '{uuid}'])('the history gets the id in the form of the records: %s', (record) => {
  const format = createRecordFormat({ record }, ['in'], 1);
  expect(String(format.create(0).value)).toBe(format.getFirstId());
});
