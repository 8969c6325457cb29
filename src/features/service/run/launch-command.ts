import { type Ending, type LaunchCommand, launch } from '../../../base/launch.ts';
import { unlessAborted } from '../../../base/promises.ts';
import { type Command, listServiceAddresses } from '../command.ts';
import type { ServiceReach } from './service-control.ts';

export interface CommandContext {
  reach: ServiceReach;
  /** The variables that steps have set so far. */
  variables: Record<string, string>;
}

interface CommandOptions {
  signal: AbortSignal;
  input?: Buffer;
  /** Further variables for a command on this machine. */
  environment?: Readonly<Record<string, string>>;
  mayCreate?: boolean;
  /** Starts a command on this machine. */
  launchLocally?: LaunchCommand | undefined;
}

interface CommandResult {
  /** Undefined if the signal has ended the command. */
  ending: Ending | undefined;
  stdout: string;
  stderr: string;
}

/** @throws EnvironmentError if the service of the command is not running */
export async function launchCommand(
  { service, line }: Command,
  { reach, variables }: CommandContext,
  { signal, input, environment, mayCreate = false, launchLocally = launch }: CommandOptions,
): Promise<CommandResult> {
  const mapping: Promise<string | readonly string[]> =
    service === undefined ? mapAddresses(line, reach) : reach.enter!({ service, line, variables, mayCreate });
  const command = await unlessAborted(mapping, signal);
  const options: Parameters<LaunchCommand>[1] = {
    group: 'dependent',
    env: { ...process.env, ...environment, ...variables },
    stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
  };
  const { child, closed, end } =
    typeof command === 'string' ? launchLocally(command, options) : launch(command, options);
  child.stdin?.end(input);
  const printed = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream]!.setEncoding('utf8').on('data', (text: string) => {
      printed[stream] += text;
    });
  const ending = await unlessAborted(closed, signal).catch(() => undefined);
  await end('SIGKILL');
  return { ending, ...printed };
}

async function mapAddresses(line: string, reach: ServiceReach): Promise<string> {
  if (reach.enter === undefined) return line;
  let mapped = line;
  for (const { host, index, url } of listServiceAddresses(line).reverse())
    mapped =
      mapped.slice(0, index) + new URL(await reach.mapUrl(url)).host + mapped.slice(index + host.length);
  return mapped;
}
