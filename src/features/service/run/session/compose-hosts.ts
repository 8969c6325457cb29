import { EnvironmentError, UsageError } from '../../../../base/errors.ts';
import type { Flags } from '../../../../session/installed.ts';
import { listServiceAddresses, parseCommand } from '../../command.ts';
import { type ComposeModel, listHostNames } from '../../compose/model.ts';
import { readProject } from '../../compose/plan.ts';
import { findEndpoint } from '../../endpoint.ts';

type Inputs = Pick<Flags, 'input' | 'inputCommand'>;

/**
 * Replaces an alias or a container name in the address of the inputs with the name of its service. The
 * service notices nothing, because a gateway passes on the requests in either case.
 * @returns the options that change
 */
export async function resolveInputHosts({ compose, input, inputCommand }: Flags): Promise<Inputs> {
  const url = findEndpoint(input)?.url;
  const command = parseCommand(inputCommand ?? '');
  const addresses = command.service === undefined ? listServiceAddresses(command.line) : [];
  if (compose === undefined || (url === undefined && addresses.length === 0)) return {};
  const model = await readProject(compose).catch((error) => {
    // Planning the runs reports this, after the mistakes in other options.
    if (error instanceof UsageError || error instanceof EnvironmentError) return { services: {} };
    throw error;
  });
  const resolve = (host: string): string => findService(host, model) ?? host;
  if (url !== undefined)
    return { input: input!.replace(/(?<=^[^/]*\/\/(?:[^/@]*@)?)[\w.-]+(?=(:\d+)?([/?#]|$))/, resolve) };
  const line = addresses.reduceRight(
    (text, { index }) => text.slice(0, index) + text.slice(index).replace(/^[\w.-]+/, resolve),
    command.line,
  );
  return { inputCommand: inputCommand!.slice(0, -command.line.length) + line };
}

/** @returns undefined unless exactly one service has this name, and its own name can stand in an address */
function findService(host: string, { services }: ComposeModel): string | undefined {
  const names = Object.keys(services).filter((name) => listHostNames(name, services[name]!).includes(host));
  return names.length === 1 && /^[a-z][a-z\d_-]*$/.test(names[0]!) ? names[0] : undefined;
}
