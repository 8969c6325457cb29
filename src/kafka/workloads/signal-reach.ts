/** Whether signals to the user's command reach the application. With `docker run`, they do not. */

import { listProcesses, listTree } from '../../base/process-table.ts';
import { remoteControl } from '../../base/remote-control.ts';
import { listRemotePorts } from '../../base/tcp-connections.ts';

/**
 * Whether a process of these process groups is connected to a broker, and no such process has left them.
 * Only ports are compared, because a broker can have several names and addresses.
 * @param servers the addresses of all brokers
 */
export async function holdsKafkaClients(
  groups: readonly number[],
  servers: readonly string[],
): Promise<boolean> {
  const ports = servers.map((server) => Number(server.split(':').at(-1)));
  const descendants = groups.flatMap(listTree);
  let hasClient = false;
  for (const { pid, group, name } of listProcesses()) {
    const isMember = groups.includes(group);
    // A tunnel such as `ssh -R` connects on behalf of another process.
    if (!(isMember || descendants.includes(pid)) || remoteControl.test(name)) continue;
    if (!(await listRemotePorts(pid)).some((port) => ports.includes(port))) continue;
    if (!isMember) return false;
    hasClient = true;
  }
  return hasClient;
}
