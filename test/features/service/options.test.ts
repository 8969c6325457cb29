import { expect, test } from 'vitest';
import { serviceRecords as options } from '../../../src/features/service/options.ts';
import { serviceSchema } from '../../../src/features/service/run/experiment/service.ts';
import { readServiceFlags } from '../../../src/features/service/run/session/flags.ts';
import { intact } from '../../../src/runner/experiment/expectation.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import '../../with-extensions.ts';

const own = { serviceCommand: './billing', input: 'orders', output: 'invoices' };
const ofExperiment = serviceSchema.parse({ known: 'streams', instances: 2 });

test("the user's application replaces the service of an experiment, with as many instances", () => {
  const { service } = readServiceFlags(own)(ofExperiment);
  expect(service).toMatchObject({ command: './billing', input: ['orders'], known: undefined, instances: 2 });
});

test('without options, a run has no service', () => {
  expect(readServiceFlags({ abortedInput: true })(undefined)).toEqual({});
});

test.each([
  [{ output: 'invoices' }, '--output and --output-command require --input'],
  [{ ...own, serviceCommand: undefined }, '--input requires --service-command'],
  [{ builtInService: 'stream' }, '--built-in-service stream is unknown'],
  [{ ...own, builtInService: 'streams' as const }, '--built-in-service selects a built-in service'],
  [{ ...own, output: 'orders' }, 'orders cannot be both an input topic and the output topic'],
  [{ ...own, output: 'my invoices' }, '--output: is not a valid topic name'],
  [{ ...own, record: '{"id":1}' }, 'the record must be a template that contains {id}'],
  [{ ...own, record: `{"id":"$\{id}"}` }, `the template contains $\{id}; use {id} instead`],
  [{ ...own, record: '{"id":"{{ id }}"}' }, 'the template contains {{ id }}; use {id} instead'],
  [{ ...own, record: '{"id":{id},"at":{date}}' }, 'contains {date}, but only {id}, {uuid}, {number}'],
  [{ ...own, input: 'shop:8080/orders' }, '--input: is not a valid topic name, or a URL such as'],
  [{ ...own, input: 'http://127.0.0.1/{order}' }, 'the template contains {order}'],
  [{ ...own, input: 'http://127.0.0.1', recordKey: '{id}' }, 'an HTTP request has no key'],
  [{ ...own, deadLetters: 'invoices' }, 'the topic invoices is named twice'],
  [{ ...own, recordHeader: ['type=order'] }, '--record-header: must look like "name: value"'],
  [{ ...own, schemaRegistry: 'registry:8081' }, '--schema-registry: is not a URL'],
  [{ ...own, schemaRegistry: 'http://127.0.0.1' }, '--schema-registry requires --record-schema'],
  [{ ...own, patience: 0 }, '--patience: must be more than 0, not 0'],
  [{ ...own, partitions: 201 }, '--partitions 201: the topics of a service can have at most 200 partitions'],
  [{ ...own, instances: 1 }, '--instances 1: the experiment needs at least 2'],
  [{ serviceCommand: './billing' }, 'specify the topics of your service'],
])('refuses %j', (flags, message) => {
  expect(() => readServiceFlags(flags)(ofExperiment)).toThrow(message);
});

test('accepts the documented limits, and refuses more in one sentence', () => {
  const limits = {
    inputRate: options.inputRate.read('1000', ''),
    instances: options.instances.read('10', ''),
  };
  const record = '{"order":{"id":{id}},"tags":{}}';
  const { service } = readServiceFlags({ ...own, ...limits, record, partitions: 200 })(ofExperiment);
  expect(service).toMatchObject({ rate: 1_000, instances: 10, record });
  expect(() => options.inputRate.read('1001', '--input-rate')).toThrow(
    '--input-rate 1001 is not a whole number from 1 to 1000',
  );
  expect(() => options.instances.read('11', '--instances')).toThrow(
    '--instances 11 is not a whole number from 1 to 10',
  );
});

test('an experiment is refused before its run if it breaks an instance that it does not start', () => {
  const method = [{ do: 'inject', fault: 'kill-service', with: { instance: 2 } }];
  const check = (workload: object) => () =>
    checkExperiment({ name: 'a', shows: 'A.', workload, method, expectations: intact }, 'a.ts');
  expect(check({})).toThrow('kill-service needs a service');
  expect(check({ service: { known: 'streams' } })).toThrow('kill-service needs instance 2');
  expect(check({ service: { known: 'streams', instances: 2 } })).not.toThrow();
});

test('an application in a container is refused only for faults that signal it', () => {
  const workload = { service: { command: 'docker run shop', input: ['a'], output: 'b' } };
  const check = (step: object) => () =>
    checkExperiment({ name: 'a', shows: 'A.', workload, method: [step], expectations: intact }, 'a.ts');
  for (const fault of ['kill-service', 'pause-service', 'stop-service'])
    expect(check({ do: 'inject', fault })).toThrow('a signal would reach only the docker command');
  expect(check({ do: 'await-output', atMostMs: 1_000 })).not.toThrow();
});
