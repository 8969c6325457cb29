import { expect, test } from 'vitest';
import type { Request } from '../../../src/entry/commands/definitions/index.ts';
import { findSlowest } from '../../../src/entry/commands/explain.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';

const ofLibrary = { client: 'java', does: 'writes', parts: [] };
const ofHealthCheck = { client: 'app', does: 'serves', parts: [] };

const findDelays = (delays: object[], request: Partial<Request<'run'>>): unknown =>
  findSlowest([{ delays } as Run], request as Request<'run'>)?.delays;

test('a service with a health check is explained instead of the libraries', () => {
  const request = { serviceCommand: './shop', serviceHealth: 'http://127.0.0.1:3000' };
  expect(findDelays([ofLibrary, ofHealthCheck], request)).toEqual([ofHealthCheck]);
});

test('a service without a health check does not hide the delay of a library', () => {
  const request = { serviceCommand: './shop', input: 'orders', output: 'invoices', client: 'java' };
  expect(findDelays([ofLibrary], request)).toEqual([ofLibrary]);
});
