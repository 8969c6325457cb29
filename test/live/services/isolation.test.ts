/** The team's own project runs beside the copy, with the same container name, port and volume name. */
import { expect, onTestFinished, test } from 'vitest';
import { docker, listResources } from '../engine.ts';
import { resultsFolder } from '../program.ts';
import { announceFault, copyShop } from './shop.ts';

test.each(['SIGINT', 'SIGKILL'] as const)('after %s, only the unchanged original is left', async (signal) => {
  const { chaos, compose } = await copyShop(['compose.yaml', 'shop-invoices', 'original-shop-invoices']);
  onTestFinished(async () => void (await compose('down', '--volumes', '--rmi', 'local', '--timeout', '0')));
  await compose('up', '--wait', '--no-deps', 'db', 'api');
  const query = (sql: string) => compose('exec', '-T', 'db', 'psql', '-U', 'postgres', '-Atc', sql);
  await query("create table invoices as select 'real' order_id, 5 cents");
  const describeOriginal = async () => {
    const ids = (await compose('ps', '--quiet')).split(' ').sort();
    const containers = await Promise.all(ids.map((id) => docker.getContainer(id).inspect()));
    const volumes = (await docker.listVolumes()).Volumes.map(({ Name }) => Name).sort();
    return [volumes, containers.map(({ Id, State }) => [Id, State.Status, State.StartedAt])];
  };
  const before = await describeOriginal();

  const running = chaos('run', 'service-dies-before-output', '--out', resultsFolder());
  await running.says(announceFault('hold-output'));
  expect((await listResources()).join()).toMatch(/project-db-1.*project_default.*project_invoices/);
  running.process.kill(signal);
  await running.ended;

  await expect.poll(listResources, { timeout: 60_000, interval: 1_000 }).toEqual([]);
  expect(await describeOriginal()).toEqual(before);
  expect(await query('select * from invoices')).toBe('real|5');
});
