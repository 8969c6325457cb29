/** What users of the plain StatefulSet do first. */
import { join } from 'node:path';
import { expect } from 'vitest';
import type { defineExperiment } from '../../../src/index.ts';
import { helperImage } from './images.ts';
import type { Namespace } from './namespace.ts';
import type { Kafka } from './stateful-set.ts';
import type { User } from './user.ts';

export const onCluster = ['--cluster', 'cluster.yaml', '--yes', '--out', 'results'];

/** Writes cluster.yaml. @returns the output */
export async function attach(
  user: User,
  { name }: Namespace,
  kafka: Kafka,
  ...options: string[]
): Promise<string> {
  const where = ['--namespace', name, '--helper-image', helperImage];
  const { status, text } = await user.run('attach', kafka.bootstrapServers[0]!, ...where, ...options);
  expect(status).toBe(0);
  return text;
}

/** @returns the name of the file */
export function writeExperiment(
  user: User,
  method: Parameters<typeof defineExperiment>[0]['method'],
): string {
  const library = JSON.stringify(join(import.meta.dirname, '../../../src/index.ts'));
  return user.write(
    'own.ts',
    `import { defineExperiment, intact } from ${library};

export default defineExperiment({
  name: 'own',
  shows: 'An experiment of the user.',
  method: ${JSON.stringify(method)},
  expectations: intact,
});
`,
  );
}
