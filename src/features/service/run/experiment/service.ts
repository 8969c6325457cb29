import { z } from 'zod';
import { isLoopback } from '../../../../base/loopback.ts';
import type { Say } from '../../../../base/say.ts';
import { allowedHost } from '../../../../kafka/workloads/allowed-hosts.ts';
import { milliseconds } from '../../../../runner/experiment/data-file.ts';
import type { WrittenExpectation } from '../../../../runner/experiment/expectation.ts';
import { parseCommand } from '../../command.ts';
import type { ProjectRequest } from '../../compose/project.ts';
import { commandInlet, findEndpoint } from '../../endpoint.ts';
import { type Guarantee, guarantees } from '../../events.ts';
import {
  describeResults,
  hidesDuplicates,
  isTotal,
  type Results,
  resultsPattern,
} from '../../result-kinds.ts';
import { builtInServiceNames, findBuiltInService } from '../built-in/index.ts';
import { maxRate } from '../inputs.ts';
import { findNumericKey } from '../keys.ts';
import { listSinks } from '../outputs.ts';
import { returnedIdPattern } from '../returned-ids.ts';
import type { ServiceOptions } from '../service-options.ts';
import { defaultTemplate, headerPattern, validatePlaceholders, variablePattern } from '../template.ts';
import { listTopics } from '../topics.ts';
import { readVariables } from '../variables.ts';
import {
  explainLocalData,
  listCommandServices,
  listCommandUrls,
  validateCommands,
} from './service-commands.ts';
import { describeFirstRecord, loadRecord, validateRecord } from './service-record.ts';
import { getResults, requirePlaceholders, validateResults } from './service-results.ts';

const topic = z.string().regex(/^[\w.-]{1,249}$/, 'is not a valid topic name');
const topics = z.union([topic, z.array(topic).nonempty()], { error: 'is not a valid topic name' });
const neitherTopicNorUrl = 'is not a valid topic name, or a URL such as http://127.0.0.1:8080/orders';
const topicOrUrl = z
  .string()
  .refine((text) => topic.safeParse(text).success || findEndpoint(text), neitherTopicNorUrl);

/** What experiments, the command line and `cluster.service` have in common. */
export const serviceFields = {
  /** The input topic, several topics for a join, or a URL to which each input is posted. */
  input: z.union([topicOrUrl, z.array(topic).nonempty()], { error: neitherTopicNorUrl }),
  /** The output topic, or several. */
  output: topics.optional(),
  /** A shell command that prints all results so far, with the id of one input in each line. */
  outputCommand: z.string().min(1).optional(),
  /** Where the answer to an input has the id that the service made: a JSON field, or `Location`. */
  returnedId: z
    .string()
    .regex(returnedIdPattern, 'must look like "order.id", "Location" or "id as orderId"')
    .optional(),
  /** The dead-letter topic, or several. Inputs that arrive there are counted, and are not lost. */
  deadLetters: topics.optional(),
  /** A template for the key of each input. Default: `{key}`. */
  recordKey: z.string().min(1).optional(),
  /** Headers of each input record or HTTP request, as `name: template`. */
  recordHeaders: z.array(z.string().regex(headerPattern, 'must look like "name: value"')).optional(),
  /** The path of a schema with which the JSON of `record` is encoded: order.avsc, or shop.proto#Order. */
  recordSchema: z.string().min(1).optional(),
  /** The URL of the schema registry that the service uses. It may start after Kafka. */
  schemaRegistry: z
    .url({ protocol: /^https?$/, error: 'is not a URL such as http://127.0.0.1:8081' })
    .optional(),
  /** Host names, IP addresses or ranges beyond this machine that may receive test records. `*` allows all. */
  allowedHosts: z.array(allowedHost).optional(),
  /** How many processes of the service share the work. */
  instances: z.int().min(1).max(10).default(1),
  /** Input records per second. */
  rate: z.int().min(1).max(maxRate).default(50),
  /** Whether the service may reorder records with the same key. */
  anyOrder: z.boolean().default(false),
  /**
   * Whether a few inputs are written in a transaction that is aborted. Default: if exactly once is expected.
   */
  abortedInput: z.boolean().optional(),
  /** After this time without any output, the service is stuck. */
  patienceMs: milliseconds.default(120_000),
};

type CommonFields = z.output<ReturnType<z.ZodObject<typeof serviceFields>['partial']>> & {
  inputCommand?: string | undefined;
};

/** @returns what is wrong with the inputs and outputs, as a sentence; undefined if nothing */
export function validateEnds(fields: CommonFields, needsOutput = true): string | undefined {
  const { input, output = [] } = fields;
  if ((input ?? fields.inputCommand) === undefined || (needsOutput && listSinks(fields).length === 0))
    return 'to check the records of a service, specify an input, and an output topic or an output command';
  const twice = listTopics(fields).find((name, index, all) => all.indexOf(name) < index);
  if (twice === undefined) return undefined;
  return [input, output].every((names) => [names].flat().includes(twice))
    ? `${twice} cannot be both an input topic and the output topic`
    : `the topic ${twice} is named twice`;
}

function validateCompose(
  fields: Partial<Record<'compose' | 'composeService' | 'store' | 'command' | 'known', unknown>>,
): string | undefined {
  const { compose, composeService, store, command, known } = fields;
  if (compose === undefined)
    return (composeService ?? store) ? '--service and --store require --compose' : undefined;
  if (known) return '--compose cannot be combined with --built-in-service';
  if (command && composeService)
    return '--service and --service-command both name your service; remove one of them';
  if ((command ?? composeService) === undefined)
    return '--compose requires --service with the name of the service to break, or --service-command if the file has only its databases';
  return undefined;
}

/** @returns what is wrong with the keys, headers and schemas, as a sentence; undefined if nothing */
export function validateRecordOptions(fields: CommonFields): string | undefined {
  const { input, recordKey, recordHeaders = [], recordSchema, schemaRegistry } = fields;
  const url = findEndpoint(input)?.url;
  if (url !== undefined && (recordKey ?? schemaRegistry) !== undefined)
    return 'an HTTP request has no key and uses no schema registry; remove --record-key and --schema-registry';
  if (fields.returnedId !== undefined && (url ?? fields.inputCommand) === undefined)
    return '--returned-id requires a URL as --input, or --input-command';
  if (/\{\w+:(long|int|integer)\}/i.test(recordKey ?? '') && !findNumericKey(recordKey!))
    return 'a key that is a number must be {key:long}, {key:int}, {number:long}, {number:int} or {id:long}, without other text';
  if (schemaRegistry !== undefined && recordSchema === undefined)
    return '--schema-registry requires --record-schema with the schema of the inputs; outputs need neither';
  const withoutVariables = [url, ...recordHeaders].join('\n').replaceAll(variablePattern, '');
  return validatePlaceholders([withoutVariables, recordKey].join('\n'));
}

function validateInputCommand(
  fields: CommonFields & { record: string; results?: Results },
): string | undefined {
  const { input, inputCommand, record, recordKey, recordHeaders, schemaRegistry, returnedId } = fields;
  if (inputCommand === undefined) return undefined;
  if ((input ?? recordKey ?? recordHeaders ?? schemaRegistry) !== undefined)
    return '--input-command cannot be combined with --input, --record-key, --record-header or --schema-registry';
  if (
    record === defaultTemplate &&
    returnedId === undefined &&
    !isTotal(fields.results) &&
    !/(?<!\$)\{(uu)?id\}/.test(inputCommand)
  )
    return '--input-command must contain {id} or {uuid}, or read your --record from its standard input';
  if (/\bcurl [^|]*$/.test(inputCommand) && !/\s(--fail|-[a-zA-Z]*f)/.test(inputCommand))
    return '--input-command: add --fail to curl, because a refused input would otherwise count as accepted';
  return undefined;
}

export const serviceSchema = z
  .strictObject({
    ...serviceFields,
    /** The input topic, several topics for a join, or a URL. Required without `known`. */
    input: serviceFields.input.optional(),
    /** A command that sends one input, instead of `input`. It is a template, such as an insert of `{id}`. */
    inputCommand: z.string().min(1).optional(),
    /** What the output has, unless it is one result for each input (docs/reference/records.md). */
    results: z
      .string()
      .regex(
        resultsPattern,
        'must be last-per-key, count-per-key, sum-per-key, or a number from 2 to 100 as in 3-per-input',
      )
      .optional(),
    /** Commands that run in this order when the service has started, before the first input. */
    afterStart: z.array(z.string().min(1)).optional(),
    /** A built-in service, which has its own command and topics. */
    known: z.enum(builtInServiceNames).optional(),
    /** Whether a similar built-in service over the first library of `--client` replaces `known`. */
    matchesClient: z.boolean().optional(),
    /** A shell command. Omit it if the service is already running. */
    command: z.string().min(1).optional(),
    /** A Compose file with the service, or the databases of `command`. Also its folder, or several files. */
    compose: z.union([z.string().min(1), z.array(z.string().min(1)).nonempty()]).optional(),
    /** Starts only these services, those that other fields name, and their dependencies. */
    composeUp: z.array(z.string().min(1)).optional(),
    /** The service of that file that faults kill, freeze and redeploy. */
    composeService: z.string().min(1).optional(),
    /** Several services, including that one. `run` repeats the faults of a service for each. */
    composeServices: z.array(z.string().min(1)).min(2).optional(),
    /** The service of that file that faults stop and freeze. By default, `outputCommand` runs in it. */
    store: z.string().min(1).optional(),
    /** Other services of that file that faults can cut off, in addition to the schema registry. */
    dependencies: z.array(z.string().min(1)).optional(),
    /**
     * A template with `{id}`, or the path of a file that has one or exports functions
     * (docs/guides/services.md).
     */
    record: z.string().default(defaultTemplate),
    /** Whether the warm-up lowers `rate` if the service is too slow for it. */
    fitsRate: z.boolean().optional(),
    /** `--since` sets it. The warm-up then lowers `rate` only if the service cannot keep up with it. */
    isRateOfBaseline: z.boolean().optional(),
    /**
     * Default: exactly once if the requests of the service show transactions, or what a built-in service
     * promises.
     */
    expect: z.enum(guarantees).optional(),
  })
  .superRefine((fields, context) => {
    const { known, command, input, output, outputCommand, record } = fields;
    const refuse = (message?: string) => message && context.addIssue({ code: 'custom', message });
    if (known === undefined) refuse(validateEnds(fields, false));
    else if ((command ?? input ?? fields.inputCommand ?? output ?? outputCommand) !== undefined)
      refuse('a built-in service has its own command and topics, so you cannot set them');
    refuse(validateCompose(fields) ?? validateInputCommand(fields) ?? validateCommands(fields));
    if (fields.dependencies && fields.compose === undefined) refuse('--dependency requires --compose');
    if (fields.composeUp && fields.compose === undefined) refuse('--compose-up requires --compose');
    refuse(validateResults(fields));
    refuse(
      validateRecord(record, { ...fields, results: getResults(fields) }) ?? validateRecordOptions(fields),
    );
  });
export type Service = z.output<typeof serviceSchema>;

export function requestProject(service: Service): ProjectRequest | undefined {
  const { compose, store, input, inputCommand, outputCommand, schemaRegistry = [] } = service;
  if (compose === undefined) return undefined;
  const ofInputs = [findEndpoint(input)?.url ?? [], schemaRegistry, listCommandUrls({ inputCommand })]
    .flat()
    // On this machine, the command answers itself, or a published port of the copy does.
    .filter((url) => service.command === undefined || !isLoopback(new URL(url).hostname));
  const sideUrls = listCommandUrls(service).filter((url) => !ofInputs.includes(url));
  return {
    file: compose,
    up: service.composeUp,
    service: service.composeService,
    isScaled: service.instances > 1,
    attacked: service.composeServices,
    alsoNeeded: [...(service.composeServices ?? []), ...listCommandServices(service)],
    store,
    resultsIn: outputCommand && parseCommand(outputCommand, store).service,
    dependencies: [service.dependencies ?? [], schemaRegistry].flat(),
    urls: [...ofInputs, ...sideUrls],
    sideUrls,
  };
}

/** @returns undefined if the requests of the service decide */
export function getGuarantee(service: Service): Guarantee | undefined {
  const { expect, known, results } = service;
  if (getResults(service) === 'none') return 'at-least-once';
  if (known !== undefined) return expect ?? findBuiltInService(known).promises;
  return expect ?? (hidesDuplicates(results) ? 'at-least-once' : undefined);
}

/** Completes "the service …". */
function describeDuty(service: Service): string {
  const results = getResults(service);
  if (results === 'none') return 'keeps consuming';
  if (results === 'last-per-key') return `keeps ${describeResults(results)}`;
  const guarantee = getGuarantee(service)?.replaceAll('-', ' ');
  return guarantee ? `processes each input ${guarantee}` : 'keeps its delivery guarantee';
}

/** Every run with a service has it. */
export const expectGuarantee = (service: Service): WrittenExpectation => ({
  name: `the service ${describeDuty(service)}`,
  measure: 'service.violations',
  equals: 0,
});

/** @throws UsageError if a variable is not set, or the record cannot be made or does not fit the service */
export async function loadServiceRecord(service: Service): Promise<ServiceOptions['record']> {
  const { input = service.inputCommand && commandInlet } = service;
  readVariables(service);
  const described = { ...service, results: getResults(service) };
  const record = await loadRecord(service.record, described);
  requirePlaceholders(service, record);
  if (input !== undefined) describeFirstRecord(described, [input].flat());
  return record;
}

/** Does what takes time or can fail before a cluster boots: a built-in service may have to be built. */
export async function prepareService(service: Service, say: Say): Promise<ServiceOptions> {
  const { known, input = service.inputCommand && commandInlet } = service;
  const record = await loadServiceRecord(service);
  return {
    ...service,
    ...(known === undefined ? { input: [input!].flat() } : await findBuiltInService(known).prepare(say)),
    project: requestProject(service),
    mayHoldResults: explainLocalData({ ...service, afterStart: undefined }),
    mayNeedDisk: explainLocalData(service),
    results: getResults(service),
    record,
    expect: getGuarantee(service),
  };
}

/** A line for a dry run. */
export function describeServiceLoad(service: Service): string {
  const { known, command, instances, rate, input = 'its input topic', outputCommand, deadLetters } = service;
  const program = known === undefined ? command : `the built-in service ${known}`;
  const start = program === undefined ? '' : `run ${program}${instances > 1 ? ` ${instances} times` : ''}, `;
  const guarantee = getGuarantee(service)?.replaceAll('-', ' ') ?? 'at least once';
  const results = getResults(service);
  const first = service.inputCommand
    ? undefined
    : describeFirstRecord({ ...service, results }, [input].flat());
  const example = first === undefined ? '' : `; a sample record has ${first}`;
  const endpoint = findEndpoint(input);
  const send = service.inputCommand
    ? `run the input command ${rate} times per second (${service.inputCommand})`
    : endpoint === undefined
      ? `write ${rate} records per second to ${[input].flat().join(', ')}`
      : `send ${rate} ${endpoint.method} requests per second to ${endpoint.url}`;
  const sinks = listSinks(service).join(' or ') || 'its output topic';
  const query = outputCommand === undefined ? '' : ` (${outputCommand})`;
  const orDead =
    deadLetters === undefined ? '' : `, or as a dead letter in ${[deadLetters].flat().join(', ')}`;
  const registry =
    service.schemaRegistry === undefined ? '' : ` with a schema id from ${service.schemaRegistry}`;
  const returned = service.returnedId ? `, take each id from the answer (${service.returnedId})` : '';
  const expected =
    results === 'none'
      ? 'its group to commit them (without an output, losses and duplicates are not checked)'
      : `${results ? describeResults(results) : `each ${guarantee}`} in ${sinks}${query}${orDead}`;
  return `${start}${send}${registry}${returned}, and expect ${expected}${example}`;
}
