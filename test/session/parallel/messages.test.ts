import { expect, test } from 'vitest';
import * as errors from '../../../src/base/errors.ts';
import { loadAllExperiments } from '../../../src/runner/experiment/load.ts';
import { packErrors, unpackErrors } from '../../../src/session/parallel/messages.ts';
import '../../with-extensions.ts';

const transfer = (error: unknown): Error => unpackErrors(structuredClone(packErrors(error)));

test('every experiment can be sent to another process', async () => {
  const experiments = await loadAllExperiments();
  expect(structuredClone(experiments)).toStrictEqual(experiments);
});

test('an error keeps its class and its stack, and so do the errors of the cleanup', () => {
  const [first, second] = [new errors.StartError('first'), new errors.EnvironmentError('second')];
  const describe = (error: Error) => [error.constructor, error.message, error.stack];
  const received = errors.causes(transfer(new SuppressedError(second, first)));
  expect(received.map(describe)).toEqual([first, second].map(describe));
});

test('a full disk, a failed request and a defect can still be told apart', () => {
  const create = (fields: object) => Object.assign(new Error('inner'), fields);
  expect(errors.isDiskFull(transfer(new Error('outer', { cause: create({ code: 'ENOSPC' }) })))).toBe(true);
  const ofClient = new AggregateError([create({ code: 'PLT_KFK_TIMEOUT' })]);
  expect(errors.findClientError(transfer(ofClient))?.message).toBe('inner');
  expect(errors.isDefect(transfer(create({ syscall: 'open' })))).toBe(false);
  expect(errors.isDefect(transfer(new TypeError('a bug')))).toBe(true);
});
