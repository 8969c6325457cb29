import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  describeServiceLoad,
  prepareService,
  serviceSchema,
} from '../../../src/features/service/run/experiment/service.ts';

const folder = mkdtempSync(join(tmpdir(), 'records-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function describeFile(name: string, content?: string): Promise<string> {
  const record = join(folder, name);
  if (content !== undefined) writeFileSync(record, content);
  const service = serviceSchema.parse({ input: 'orders', output: 'invoices', record });
  await prepareService(service, () => {});
  return describeServiceLoad(service);
}

test.each([
  ['order.json', '{\n  "id": "{id}"\n}\n', '{ "id": "471100000000000" }'],
  ['bytes.ts', 'export default { create: () => ({ value: Uint8Array.of(0, 255) }) };', '0x00ff'],
])('the dry run shows a record of %s', async (name, content, value) => {
  expect(await describeFile(name, content)).toContain(
    `a sample record has the key key-0-4711000 and the value ${value}`,
  );
});

test.each([
  ['missing.json', undefined, 'there is no file '],
  [
    'fixed.json',
    '{"id":7}',
    'fixed.json: the template does not contain {id}; add {id} where the id of each record should be inserted',
  ],
  ['mustache.json', '{"id":"{{id}}"}', 'mustache.json: the template contains {{id}}; use {id} instead'],
  [
    'create.ts',
    'export default { create: async () => ({ value: "" }) };',
    'your "create" function is async; ',
  ],
  ['leaves.ts', 'export default { leavesOut: async () => false };', 'your "leavesOut" function is async; '],
  ['promise.ts', 'export default { create: () => Promise.reject(new Error()) };', 'it returns a promise; '],
  [
    'object.ts',
    'export default { create: ({ id }) => ({ value: { id } }) };',
    'the value of the returned record is neither',
  ],
])('%s is refused before a cluster boots', async (name, content, message) => {
  await expect(describeFile(name, content)).rejects.toThrow(message);
});
