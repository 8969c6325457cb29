/** Gives the controllers the policy of ReplicationPolicy.java. It needs a JDK on this machine. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import type { Cluster } from './cluster.ts';
import { controllers } from './layout.ts';

export async function installTopicPolicy({ nodes, kafka }: Cluster): Promise<void> {
  const jar = `kafka-clients-${nodes.version}.jar`;
  const inFolder = { cwd: nodes.classFolder };
  await writeFile(join(nodes.classFolder, 'jar.tar'), await nodes.readArchive(`/opt/kafka/libs/${jar}`));
  await runCommand('tar', ['-xf', 'jar.tar'], inFolder);
  const source = join(import.meta.dirname, 'ReplicationPolicy.java');
  await runCommand('javac', ['--release', '11', '-cp', jar, '-d', '.', source], inFolder);

  for (const id of controllers)
    nodes.configure(id, { 'create.topic.policy.class.name': 'ReplicationPolicy' });
  await Promise.all(controllers.map(nodes.kill));
  await Promise.all(controllers.map(nodes.start));
  await kafka.waitForQuorum();
  await kafka.waitUntilInSync();
}
