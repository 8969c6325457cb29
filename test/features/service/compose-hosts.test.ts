import '../../with-extensions.ts';
import { expect, test, vi } from 'vitest';
import { getUse } from '../../../src/entry/extensions.ts';
import type { Service } from '../../../src/features/service/run/experiment/service.ts';
import { explainMissedService } from '../../../src/features/service/run/experiment/service-use.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { resolveSetup, type SetupOptions } from '../../../src/session/team-setup.ts';

vi.mock('../../../src/features/service/compose/command.ts', () => ({
  readComposeFile: async () => ({
    services: {
      web: { networks: { default: { aliases: ['shop', 'front'] } } },
      billing: { networks: { default: { aliases: ['front'] } } },
      db: { container_name: 'shop-db' },
    },
  }),
}));

async function plan(
  name: string,
  flags: SetupOptions,
): Promise<{ service: Service; skip: string | undefined }> {
  const options = {
    compose: ['compose.yaml'],
    output: 'receipts',
    ...flags,
  };
  const { equip } = await resolveSetup(getUse('run'), options, { say() {} });
  const { method, workload } = equip(await loadExperiment(name));
  return { service: workload.service!, skip: explainMissedService(method, workload.service!) };
}

test.each(['web', 'web,billing'])(
  'an alias of the API gives the same plan for %s as its name',
  async (service) => {
    const planWith = (host: string): ReturnType<typeof plan> =>
      plan('record-is-invalid', { service, input: `PUT http://shop:secret@${host}:8080/shop/{id}` });
    const byAlias = await planWith('shop');
    expect(byAlias).toEqual(await planWith('web'));
    expect(byAlias.skip !== undefined).toBe(service === 'web');
  },
);

test('an input command reaches the store under the name of its container', async () => {
  const inputCommand = `psql postgres://shop-db/shop -c "insert into carts values ('{id}')"`;
  const { skip } = await plan('store-is-away', { service: 'billing', store: 'db', inputCommand });
  expect(skip).toContain('the input command needs the store');
});

test('an alias that several services share stays', async () => {
  const { service } = await plan('broker-crashes', { service: 'web', input: 'http://front/carts' });
  expect(service.input).toBe('http://front/carts');
});
