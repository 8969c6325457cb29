import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { CommandName } from '../../../src/entry/commands/definitions/index.ts';
import { commands, getUse } from '../../../src/entry/extensions.ts';
import { checkAcceptedNames } from '../../../src/session/project/known-experiments.ts';
import type { Project } from '../../../src/session/project/project.ts';
import { readProjectFile } from '../../../src/session/project/read-file.ts';
import { selectValues } from '../../../src/session/project/select-values.ts';

async function readProject(text: string, command = 'run'): Promise<Project> {
  const folder = mkdtempSync(join(tmpdir(), 'limited-names-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'kafka-chaos.yaml');
  writeFileSync(path, text);
  const { project } = await selectValues(
    readProjectFile(path, commands),
    getUse(command as CommandName),
    [],
    {},
  );
  if (command === 'run') await checkAcceptedNames(project, []);
  return project;
}

test.each([
  ['errors.NOT_ENOUGH_REPLICA', 'line 2: there is no error'],
  ['clients.jaav.produce.fail', 'there is no test client "jaav"; did you mean java'],
  ['groups.billing.safety.skipped', 'add your own program to "client"'],
  ['zones.x.produce.fail', 'there is no zone "x"'],
  ['clients.java.errors.RecordToLarge', 'there is no error "RecordToLarge"'],
])('refuses a limit for %s', async (measure, message) => {
  for (const command of ['run', 'upgrade', 'watch'])
    await expect(readProject(`limits:\n  ${measure}: 0`, command)).rejects.toThrow(message);
  await expect(readProject(`accept:\n  all: {why: old, limits: {${measure}: 9}}`)).rejects.toThrow(message);
});

test('accepts the names that only other runs of the project have', async () => {
  const limits = '{clients.java.produce.fail: 0, zones.b.produce.fail: 0, clients.shop.errors.OutboxFull: 0}';
  await expect(readProject(`upgrade:\n  client: ./shop.py\nlimits: ${limits}`)).resolves.toBeDefined();
});

test('gives all spellings of an error one limit, so that an acceptance replaces it', async () => {
  const { limits, accept } = await readProject(
    'limits: {errors.NotEnoughReplicas: 0, errors.NOT_ENOUGH_REPLICAS: 5}\naccept:\n  all: {why: old, limits: {errors.NotEnoughReplicasException: 9}}',
  );
  expect(limits).toEqual({ 'errors.NOT_ENOUGH_REPLICAS': 0 });
  expect(accept.all!.limits).toEqual({ 'errors.NOT_ENOUGH_REPLICAS': 9 });
});
