import '../../with-extensions.ts';
import { expect, test } from 'vitest';
import { getUse } from '../../../src/entry/extensions.ts';
import { splitAttackName } from '../../../src/judge/formats/attack-name.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { resolveSetup } from '../../../src/session/team-setup.ts';

async function listAttacks(name: string, service: string, only: string[] = []) {
  const options = { compose: ['compose.yaml'], service, input: 'http://api:8080/', output: 'invoices' };
  const { equipForEachService } = await resolveSetup(getUse('run'), options, { say() {} });
  return equipForEachService(await loadExperiment(name), only).map(({ name, workload }) => [
    name,
    workload.service!.composeService,
  ]);
}

test('each service crashes, but a broker crashes once, and a consumer is observed then', async () => {
  expect(await listAttacks('service-crashes', 'api,billing')).toEqual([
    ['service-crashes@billing', 'billing'],
    ['service-crashes@api', 'api'],
  ]);
  expect(await listAttacks('broker-crashes', 'api,billing')).toEqual([['broker-crashes', 'billing']]);
});

test('with one service, an experiment keeps the name that its baselines have', async () => {
  expect(await listAttacks('service-crashes', 'billing')).toEqual([['service-crashes', 'billing']]);
});

test('a name selects one of the services', async () => {
  expect(await listAttacks('service-crashes', 'api,billing', ['api'])).toEqual([
    ['service-crashes@api', 'api'],
  ]);
  await expect(listAttacks('service-crashes', 'api,billing', ['db'])).rejects.toThrow(
    'add db to the services',
  );
});

test.each([
  ['mine.yaml@billing', 'billing'],
  ['node_modules/@team/mine.ts', undefined],
  ['mine@2.yaml', undefined],
])('the service of %s is %s', (name, service) => expect(splitAttackName(name).service).toBe(service));
