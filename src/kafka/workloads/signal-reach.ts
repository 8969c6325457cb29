/** Whether signals to the user's command reach the application. With `docker run`, they do not. */
import { basename } from 'node:path';
import { listProcesses, listTree } from '../../base/process-table.ts';
import { listRemotePorts } from '../../base/tcp-connections.ts';

const remoteControl = /^(?:(?:docker|podman)(?:-compose)?|nerdctl|kubectl|oc|ssh|sshpass|systemctl)$/;
/** Words that can come before the program of a command. */
const prefix = /^(?:\w+=.*|-.*|exec|env|sudo|nohup|time)?$/;
const shellHelper = /^(?:cd|export|set|echo|sleep|tee|wait|true)$/;
const quotedOrRedirected = /'[^']*'|"(?:\\.|[^"\\])*"|\$\([^)]*\)|\\\n|\d?>&\d/g;

/**
 * Finds the plain cases before a cluster boots. `docker compose up -d db && ./app` is not one of them.
 * @returns the program, such as docker, if the command line runs nothing that could be the application itself
 */
export function findRemoteControl(commandLine: string): string | undefined {
  const programs = commandLine
    .replaceAll(quotedOrRedirected, '_')
    .split(/[;&|\n]/)
    .flatMap((command) => command.split(/\s+/).find((word) => !prefix.test(word)) ?? [])
    .map((program) => basename(program))
    .filter((program) => !shellHelper.test(program));
  return programs.every((program) => remoteControl.test(program)) ? programs.at(-1) : undefined;
}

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
