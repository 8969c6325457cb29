/** What users of the plain StatefulSet do first. */

import { join } from 'node:path';
import { expect } from 'vitest';
import { type ClusterFile, readClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import type { defineExperiment } from '../../../src/index.ts';
import { helperImage } from './images.ts';
import type { Namespace } from './namespace.ts';
import type { Kafka } from './stateful-set.ts';
import type { User } from './user.ts';

export const onCluster = ['--cluster', 'cluster.yaml', '--yes', '--out', 'results'];

export const readCluster = (user: User): ClusterFile => readClusterFile(join(user.folder, 'cluster.yaml'));

/** Writes cluster.yaml. @returns the pods that it has found, in the order of their nodes */
export async function attach(
  user: User,
  { name }: Namespace,
  kafka: Kafka,
  ...options: string[]
): Promise<(string | undefined)[]> {
  const where = ['--namespace', name, '--helper-image', helperImage];
  const { status } = await user.run('attach', kafka.bootstrapServers[0]!, ...where, ...options);
  expect(status).toBe(0);
  return readCluster(user).nodes.map(({ pod }) => pod?.name);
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
