/**
 * Clusters of teams, started by Docker Compose: nothing in them knows kafka-chaos. Their published ports
 * are below 32768, because Linux may give any higher port to an outgoing connection.
 */
import { fileURLToPath } from 'node:url';
import { runCommand } from '../../../src/base/run-command.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { docker } from '../engine.ts';
import { findCompose } from '../find-compose.ts';

export const compose = await findCompose();

export interface Project extends AsyncDisposable {
  /** The words of `docker compose` for this project, and the variables that it needs. */
  command: string[];
  env: Record<string, string>;
  containers(): Promise<{ name: string; state: string; status: string }[]>;
}

/**
 * @param name of the file in projects/
 * @param secrets a folder with certificates and logins, for a cluster that is not open
 * @param more further files in projects/
 */
export async function startProject(
  name: 'kraft' | 'controllers' | 'zk',
  secrets?: string,
  more: string[] = [],
): Promise<Project> {
  if ('missing' in compose) throw new Error(compose.missing);
  const files = [name, ...(secrets === undefined ? [] : ['secure']), ...more].flatMap((each) => [
    '--file',
    fileURLToPath(new URL(`projects/${each}.yaml`, import.meta.url)),
  ]);
  const { reference } = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const [program, ...subcommand] = compose.command;
  const run = (...args: string[]) =>
    runCommand(program, [...subcommand, ...files, ...args], {
      env: { ...process.env, KAFKA_IMAGE: reference, SECRETS: secrets },
    });
  const remove = async () => void (await run('down', '--volumes', '--timeout', '2'));
  await run('up', '--detach').catch(async (error) => {
    await remove();
    throw error;
  });
  return {
    command: [...compose.command, ...files],
    env: { KAFKA_IMAGE: reference },
    async containers() {
      const lines = (await run('ps', '--all', '--format', 'json')).trim().split('\n');
      return lines
        .map((line) => JSON.parse(line))
        .map(({ Name: name, State: state, Status: status }) => ({ name, state, status }));
    },
    [Symbol.asyncDispose]: remove,
  };
}
