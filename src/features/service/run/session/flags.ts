/** Options that describe a service. */

import { UsageError } from '../../../../base/errors.ts';
import { describeIssue } from '../../../../base/text/parse-data.ts';
import { nameOnCommandLine } from '../../../../session/options/option.ts';
import type { WorkloadFlags } from '../../../../session/options/shared-options.ts';
import { oneOf } from '../../../../session/options/values.ts';
import { findEndpoint } from '../../endpoint.ts';
import { builtInServiceNames, builtInServices } from '../built-in/index.ts';
import { maxPartitions, type Service, serviceSchema } from '../experiment/service.ts';
import { listTopics } from '../topics.ts';
import { refusePlaceholders } from './placeholders.ts';

/** The options whose fields have other names. */
const optionOf: Readonly<Record<string, string>> = {
  command: 'serviceCommand',
  rate: 'inputRate',
  dependencies: 'dependency',
  recordHeaders: 'recordHeader',
  patienceMs: 'patience',
};

/** Each input starts a process. */
const commandRate = 5;

const splitNames = (text?: string): string[] | undefined => text?.split(',').map((name) => name.trim());
/** A URL can contain commas. */
const splitInput = (text?: string): string | string[] | undefined =>
  text?.includes('/') ? text : splitNames(text);

export const listServiceTopics = ({ input, output, deadLetters }: WorkloadFlags): string[] =>
  listTopics({ input: splitInput(input), output: splitNames(output), deadLetters: splitNames(deadLetters) });

/** While Kafka fails, the first service is observed most closely, so that should be a consumer. */
function readComposeServices({
  service,
  input,
}: WorkloadFlags): Pick<Service, 'composeService' | 'composeServices'> {
  const isApi = (name: string): boolean => name === URL.parse(findEndpoint(input)?.url ?? '')?.hostname;
  const names = [...new Set(splitNames(service))].sort((a, b) => Number(isApi(a)) - Number(isApi(b)));
  return { composeService: names[0], composeServices: names.length > 1 ? names : undefined };
}

function matchClient(service: Service, client = ''): Service {
  const ofClient = builtInServices.filter(
    (each) => service.matchesClient && each.client === client.split(/[,@]/)[0],
  );
  const style = service.known?.split('-').at(-1);
  const match = ofClient.find(({ name }) => name.endsWith(`-${style}`)) ?? ofClient[0];
  return match === undefined ? service : { ...service, known: match.name };
}

/**
 * @returns what replaces the service of an experiment. It keeps the number of instances, which the faults
 *   need.
 * @throws UsageError if the options contradict each other, or describe no service
 */
export function readServiceFlags(
  flags: WorkloadFlags & { cluster?: string | undefined },
  { mayRunAlready = false } = {},
): (ofExperiment: Service | undefined, defaultRate?: number) => { service?: Service } {
  const {
    builtInService: known,
    serviceCommand: command,
    input,
    output,
    record,
    expect,
    anyOrder,
    instances,
  } = flags;
  refusePlaceholders(flags);
  if (known !== undefined) oneOf(builtInServiceNames)(known, '--built-in-service');
  const { inputCommand, outputCommand } = flags;
  const source = input ?? inputCommand;
  const result = output ?? outputCommand;
  const abortedInput = flags.abortedInput === false ? false : undefined;
  const given = {
    ...readComposeServices(flags),
    compose: flags.compose?.length === 1 ? flags.compose[0] : flags.compose,
    composeUp: splitNames(flags.composeUp),
    store: flags.store,
    dependencies: splitNames(flags.dependency),
    results: flags.results,
    record,
    afterStart: flags.afterStart,
    returnedId: flags.returnedId,
    recordKey: flags.recordKey,
    recordHeaders: flags.recordHeader,
    recordSchema: flags.recordSchema,
    schemaRegistry: flags.schemaRegistry,
    deadLetters: splitNames(flags.deadLetters),
    expect,
    anyOrder,
    instances,
    abortedInput,
    rate: flags.inputRate,
    patienceMs: flags.patience,
  };
  const details = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined));
  const isChosen = (known ?? source ?? result) !== undefined;
  if (known !== undefined && (command ?? source ?? result) !== undefined)
    throw new UsageError(
      '--built-in-service selects a built-in service with its own topics, so it cannot be combined with --service-command, --input or --output',
    );
  const inputOption = inputCommand === undefined ? '--input' : '--input-command';
  if (source === undefined && result !== undefined)
    throw new UsageError('--output and --output-command require --input or --input-command');
  if (source !== undefined && (command ?? flags.compose) === undefined && !mayRunAlready)
    throw new UsageError(
      `${inputOption} requires --service-command with the command that starts your service, or --compose`,
    );
  return (ofExperiment, defaultRate) => {
    if (!isChosen && flags.compose !== undefined && ofExperiment?.compose === undefined)
      throw new UsageError('--compose requires --input or --input-command');
    if (!isChosen && ofExperiment === undefined) {
      if (Object.keys(details).length === 0) return {};
      if (flags.afterStart) throw new UsageError('--after-start requires a service with --input');
      throw new UsageError(
        'options about the records of a service require either --input or --built-in-service',
      );
    }
    if (!isChosen && command !== undefined)
      throw new UsageError(
        'this experiment checks the records of a service; specify the topics of your service with --input and --output',
      );
    // On a cluster that runs already, the topics may exist.
    if (flags.cluster === undefined && (flags.partitions ?? 0) > maxPartitions)
      throw new UsageError(
        `--partitions ${flags.partitions}: the topics of a service can have at most ${maxPartitions} partitions`,
      );
    const needed = ofExperiment?.instances ?? 1;
    if (instances !== undefined && instances < needed)
      throw new UsageError(`--instances ${instances}: the experiment needs at least ${needed} instances`);
    const chosen = {
      known,
      command,
      input: splitInput(input),
      output: output?.includes(',') ? splitNames(output) : output,
      outputCommand,
      instances: needed,
      rate: defaultRate,
      ...(known === undefined && flags.inputRate === undefined && { fitsRate: true }),
      ...(inputCommand !== undefined && { inputCommand, rate: commandRate, fitsRate: false }),
    };
    const { data, error } = serviceSchema.safeParse(
      { ...(isChosen ? chosen : matchClient(ofExperiment!, flags.client)), ...details },
      { error: describeIssue },
    );
    if (data !== undefined) return { service: data };
    const { path, message } = error.issues[0]!;
    const [field] = path as string[];
    throw new UsageError(
      field === undefined ? message : `${nameOnCommandLine(optionOf[field] ?? field)}: ${message}`,
    );
  };
}
