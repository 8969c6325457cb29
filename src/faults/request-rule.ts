import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { fetchMetadata } from '../kafka/requests/request.ts';
import { encodeMetadata } from '../kafka/requests/stored-metadata.ts';
import {
  type BrokerError,
  describeRequests,
  errorCodes,
  errorsByApi,
} from '../model/cluster/broker-errors.ts';
import { type Api, apiKeys, type RequestRule, requestActions } from '../model/cluster/requests.ts';
import type { FaultContext } from './fault.ts';

const api = z.enum(Object.keys(apiKeys) as [Api, ...Api[]]);
/** `findImpossibleError` checks the name, because it can list the errors of the API. */
const errorName = z.string().meta({ enum: Object.keys(errorCodes) }) as z.ZodType<BrokerError, BrokerError>;
const eachLibrary = 'each-library';
const withDelay: readonly string[] = ['delay-request', 'delay-answer', 'repeat-request'];

const fields = z.strictObject({
  api: z
    .union([api, z.array(api).nonempty()], {
      error: `must be one or more of ${Object.keys(apiKeys).join(', ')}`,
    })
    .describe('name of the Kafka API, such as Produce, or a list of names'),
  do: z.enum(requestActions).describe(`what to do with matching requests: ${requestActions.join(', ')}`),
  times: z
    .int()
    .positive()
    .max(1_000)
    .optional()
    .describe('number of requests to affect (default: all, until the fault is healed)'),
  client: z
    .string()
    .min(1)

    .optional()
    .describe(
      `the client whose requests are affected: a client id, the name of a client library in the run, "probe" or "transactions" (built-in clients of kafka-chaos), "${eachLibrary}" (every client library in the run that sends such requests), or "service" (all clients that do not belong to kafka-chaos)`,
    ),
  topic: z.string().min(1).max(249).optional().describe('affect only requests for this topic'),
  group: z
    .string()
    .min(1)
    .max(1_000)
    .optional()
    .describe('affect only requests for this consumer group or transactional id'),
  delayMs: z
    .int()
    .positive()
    .max(120_000)
    .optional()
    .describe('how long to delay the request, its repeated copy or the response (depending on `do`), in ms'),
  error: errorName
    .optional()
    .describe("an error that a broker returns for this API, such as NOT_COORDINATOR; only for do: 'error'"),
  connection: z
    .enum(['closes', 'hangs'])
    .optional()
    .describe(
      'what the connection does after a request or response is dropped: closes (default), or hangs until the client gives up',
    ),
  withoutPartition: z
    .int()
    .nonnegative()
    .optional()
    .describe(
      "a partition to leave out of the outdated Metadata response that clients receive with do: 'old-answer'; not allowed with other values of `do`",
    ),
  mayMiss: z
    .boolean()
    .optional()
    .describe(
      'if true, the run is valid even if the fault affected no request, and waits only briefly for one',
    ),
  waits: z
    .boolean()
    .optional()
    .describe(
      'whether the experiment waits for the fault to affect matching requests before it starts the next step (default: true, but false if `do` is old-answer)',
    ),
});
export type RequestParameters = z.output<typeof fields>;

export const requestParameters = fields.superRefine((parameters, context) => {
  const message = findContradiction(parameters);
  if (message !== undefined) context.addIssue({ code: 'custom', message });
});

function findContradiction({ api, do: action, ...others }: RequestParameters): string | undefined {
  const belongs = {
    delayMs: withDelay.includes(action),
    error: action === 'error',
    connection: action.startsWith('lose-'),
    withoutPartition: action === 'old-answer',
  };
  for (const [name, isMeant] of Object.entries(belongs) as [keyof typeof belongs, boolean][]) {
    if (!isMeant && others[name] !== undefined) return `${action} does not accept ${name}`;
    if (isMeant && others[name] === undefined && (name === 'delayMs' || name === 'error'))
      return `${action} needs ${name}`;
  }
  const apis = [api].flat();
  if (action === 'old-answer' && apis.join() !== 'Metadata')
    return "do: 'old-answer' works only for Metadata requests";
  return others.error === undefined ? undefined : findImpossibleError(apis, others.error);
}

function findImpossibleError(apis: readonly Api[], error: string): string | undefined {
  for (const name of apis) {
    const errors = errorsByApi[name];
    if (errors === undefined)
      return `do: 'error' works only for these requests: ${Object.keys(errorsByApi).join(', ')}`;
    if (!Object.hasOwn(errors, error))
      return `a broker never returns ${error} for ${name} requests; choose one of ${Object.keys(errors).sort().join(', ')}`;
  }
  return undefined;
}

/** "a broker returns NOT_ENOUGH_REPLICAS only for Produce requests with acks=all", for each such API. */
export function listErrorConditions({ api, error }: RequestParameters): string[] {
  if (error === undefined) return [];
  return [api].flat().flatMap((name) => {
    const requests = describeRequests(errorsByApi[name]?.[error] ?? {});
    return requests === '' ? [] : `a broker returns ${error} only for ${name} requests ${requests}`;
  });
}

const verbs: Record<RequestRule['do'], string> = {
  'lose-request': 'drop',
  'lose-answer': 'drop the responses to',
  'delay-request': 'delay',
  'delay-answer': 'delay the responses to',
  'repeat-request': 'duplicate',
  error: 'reject',
  'old-answer': 'send outdated responses to',
};

/** "drop Produce requests of the service (connection hangs)". It omits how the effect is proven. */
export function describeRule({
  api,
  do: action,
  client,
  mayMiss,
  waits,
  ...others
}: RequestParameters): string {
  const sender = client === undefined ? '' : ` of ${client === 'service' ? 'the service' : client}`;
  const details = Object.entries(others).map(([name, value]) => `${name} ${value}`);
  const rule = `${verbs[action]} ${[api].flat().join(' and ')} requests${sender}`;
  return details.length === 0 ? rule : `${rule} (${details.join(', ')})`;
}

/** Whether the parameter `client` can only mean clients that kafka-chaos starts. */
export const isClientOfRun = (client: string | undefined): boolean =>
  client === eachLibrary || client === 'probe' || client === 'transactions';

/** The connections with which kafka-chaos itself observes and administers. */
const spared = '^kafka-chaos(-.*observer|-access|-attach)?$';

/**
 * @returns the rule, and a name for each of its patterns of clients
 * @throws UsageError for `each-library` without a library that sends such requests
 */
export async function createRule(
  { admin, topic: topicOfRun, libraries }: FaultContext,
  {
    api,
    do: action,
    times = 0,
    client,
    topic,
    group,
    delayMs = 0,
    error,
    connection,
    withoutPartition,
  }: RequestParameters,
): Promise<{ rule: RequestRule; clients: string[] }> {
  const apis = [api].flat();
  const clients = client === eachLibrary ? listSenders(apis, libraries) : [client ?? 'any client'];
  if (clients.length === 0)
    throw new UsageError(
      `no client library in this run sends ${apis.join(' or ')} requests; add one with --client`,
    );
  const topicId = topic === undefined ? '' : (await admin.topicState(topic)).topicId.replaceAll('-', '');
  const rule: RequestRule = {
    apis: apis.map((name) => apiKeys[name]),
    clients: client === undefined || client === 'service' ? [''] : clients.map(matchClient),
    spared: client === 'service' ? '^kafka-chaos' : spared,
    contains: [
      ...(topic === undefined
        ? []
        : [[...spell(topic), ...(/[^0]/.test(topicId) ? [Buffer.from(topicId, 'hex')] : [])]]),
      ...(group === undefined ? [] : [spell(group)]),
    ].map((spellings) => spellings.map((bytes) => bytes.toString('base64'))),
    do: action,
    times,
    delayMs,
    hangs: connection === 'hangs',
    error: error === undefined ? 0 : errorCodes[error],
    errorCases: Object.fromEntries(apis.map((name) => [apiKeys[name], error && errorsByApi[name]?.[error]])),
    storedAnswers: {},
  };
  if (action !== 'old-answer') return { rule, clients };
  const metadata = await admin.connections.sendToAny((each) => fetchMetadata(each, null));
  const changed = metadata.topics.find(({ name }) => name === (topic ?? topicOfRun));
  if (changed)
    changed.partitions = changed.partitions.filter((each) => each.partitionIndex !== withoutPartition);
  const topics = metadata.topics.filter(({ isInternal }) => !isInternal);
  return { rule: { ...rule, storedAnswers: encodeMetadata({ ...metadata, topics }) }, clients };
}

function listSenders(
  apis: readonly Api[],
  { writers = [], readers = [] }: Partial<FaultContext['libraries']> = {},
): string[] {
  const ofWriters = (name: Api) => ['Produce', 'InitProducerId', 'Metadata'].includes(name);
  return [...new Set(apis.flatMap((name) => (ofWriters(name) ? writers : readers)))];
}

/**
 * The clients of a run have ids such as `kafka-chaos-java`. Its own group, which has a number, is over
 * kafkajs.
 */
export function matchClient(name: string): string {
  const exact = name.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return `^(${exact}|kafka-chaos-(${exact}${name === 'kafkajs' ? '|consumer' : ''})(-\\d+)?)$`;
}

/** A text in a request begins with its length: in two bytes, or in newer versions as a varint of one more. */
function spell(text: string): Buffer[] {
  const bytes = Buffer.from(text);
  const { length } = bytes;
  const varint = length + 1 < 128 ? [length + 1] : [((length + 1) & 127) | 128, (length + 1) >> 7];
  return [[length >> 8, length & 255], varint].map((prefix) => Buffer.concat([Buffer.from(prefix), bytes]));
}
