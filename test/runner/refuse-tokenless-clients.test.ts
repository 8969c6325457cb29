import { expect, test } from 'vitest';
import type { TokenLogin } from '../../src/model/cluster/token-login.ts';
import { intact } from '../../src/runner/experiment/expectation.ts';
import { parseExperiment } from '../../src/runner/experiment/experiment.ts';
import { refuseTokenlessClients } from '../../src/runner/experiment/refuse-tokenless-clients.ts';
import '../with-extensions.ts';

const check =
  (workload: object, login: object = { tokenLogin: {} as TokenLogin }) =>
  () =>
    refuseTokenlessClients(
      parseExperiment({ name: 'a', shows: 'a', method: [], expectations: intact, workload }, 'a'),
      { bootstrapServers: [], ...login },
    );

test.each([
  [{ applications: [{ client: 'librdkafka' }] }, 'client librdkafka'],
  [{ applications: [{ client: 'kafkajs' }, { client: 'java' }] }, 'client java'],
  [{ service: { known: 'streams' } }, 'service streams'],
])('refuses %j, but only with a token login', (workload, name) => {
  expect(check(workload)).toThrow(`the built-in ${name} cannot log in with tokens`);
  expect(check(workload, {})).not.toThrow();
});

test("accepts the clients of this process, and the user's own service", () => {
  const applications = [{ client: 'kafkajs' }, { client: 'platformatic' }];
  expect(check({ applications, service: { input: 'in', output: 'out' } })).not.toThrow();
});
