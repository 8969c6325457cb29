import {
  type Command,
  entersOwnProject,
  explainMissedCopy,
  listServiceAddresses,
  parseCommand,
} from '../../command.ts';

type CommandFields = Partial<Record<'inputCommand' | 'outputCommand' | 'store', string | undefined>> & {
  afterStart?: readonly string[] | undefined;
  compose?: unknown;
  command?: string | undefined;
};

function listCommands(fields: CommandFields): (Command & { option: string })[] {
  const { afterStart = [], inputCommand, outputCommand, store } = fields;
  return [
    ...afterStart.map((step) => ({ option: '--after-start', ...parseCommand(step) })),
    ...(inputCommand ? [{ option: '--input-command', ...parseCommand(inputCommand) }] : []),
    ...(outputCommand ? [{ option: '--output-command', ...parseCommand(outputCommand, store) }] : []),
  ];
}

/** The services in which commands run. */
export const listCommandServices = (fields: CommandFields): string[] => [
  ...new Set(listCommands(fields).flatMap(({ service }) => service ?? [])),
];

/** The addresses of services that commands on this machine connect to. */
export function listCommandUrls(fields: CommandFields): string[] {
  const local = listCommands(fields).filter(({ service }) => service === undefined);
  return [...new Set(local.flatMap(({ line }) => listServiceAddresses(line).map(({ url }) => url)))];
}

/** @returns why an instance may have data on its own disk that these commands write or read */
export function explainLocalData(
  fields: CommandFields & { composeService?: string | undefined },
): string | undefined {
  const { store, composeService } = fields;
  const used = [
    ...listCommandServices(fields),
    ...listCommandUrls(fields).map((url) => new URL(url).hostname),
  ];
  return composeService !== undefined &&
    used.includes(composeService) &&
    [undefined, composeService].includes(store)
    ? `your commands use ${composeService} itself, which may keep its data in its container (if it has a database, set --store)`
    : undefined;
}

/** @returns what is wrong with the place of a command, as a sentence; undefined if nothing */
export function validateCommands(fields: CommandFields): string | undefined {
  const hasLocalPorts = fields.compose !== undefined && fields.command !== undefined;
  if (hasLocalPorts && entersOwnProject(fields.command!))
    return '--service-command: a Docker command would reach your own project instead of its copy; remove it, because --compose starts the containers';
  for (const { option, service, line } of listCommands(fields)) {
    if (fields.compose === undefined && service !== undefined)
      return `${option} can run in the service ${service} only with --compose`;
    if (fields.compose === undefined || service !== undefined) continue;
    const miss = explainMissedCopy(line, hasLocalPorts);
    if (miss !== undefined) return `${option}: ${miss}`;
    // A step may need only Kafka, or a login service outside of the project.
    if (hasLocalPorts || option === '--after-start' || listServiceAddresses(line).length > 0) continue;
    const orStore = option === '--output-command' && !fields.store ? '--store, ' : '';
    return `with --compose, ${option} requires ${orStore}the service in which it runs ("SERVICE: command"), or the address of a service as an argument (http://api:8080/orders)`;
  }
  return undefined;
}

/** Lines for a dry run. */
export const describeSteps = ({ afterStart = [] }: CommandFields): string[] =>
  afterStart.map((step) => {
    const { service, line } = parseCommand(step);
    return `after the start, run ${service === undefined ? 'on this machine' : `in ${service}`}: ${line}`;
  });
