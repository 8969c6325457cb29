import type { Connection } from '@platformatic/kafka';
import type { Admin } from './admin.ts';
import { createUnsupportedError, type ResponseOf, sendRequest } from './apis.ts';
import { getResponse } from './client-errors.ts';
import { errorNamesOf, ifOffered, sendWithRetries } from './request.ts';

/** A topic, one broker, the levels of its loggers, or the dynamic default of all brokers. */
export type ConfigResource = { topic: string } | { broker: number } | { loggersOf: number } | 'all-brokers';

/** Values by key; sensitive values are null. */
export type Config = ReadonlyMap<
  string,
  {
    value: string | null;
    /** Whether it was set at run time, and on this resource. */
    isOverridden: boolean;
    /** Whether it is from the broker's server.properties. */
    isStatic?: boolean;
    /** Whether nobody has set it. */
    isDefault?: boolean;
  }
>;

/**
 * Fetches a configuration with its defaults; for `all-brokers` only values set at run time.
 * @param fromBroker the id of the broker that reports it
 */
export async function describeConfig(
  admin: Admin,
  resource: ConfigResource,
  fromBroker?: number,
): Promise<Config> {
  const { name, receiver } = toWire(resource);
  const [config] = await sendWithRetries(
    admin.connections,
    fromBroker ?? receiver,
    `${name} cannot be read`,
    (connection) => fetchConfigs(connection, [resource]),
  );
  return config!;
}

/** "delete", "compact", or both with a comma. */
export const readCleanupPolicy = async (admin: Admin, topic: string): Promise<string> =>
  (await describeConfig(admin, { topic })).get('cleanup.policy')?.value ?? 'delete';

/** Fetches several configurations from one broker. A broker only knows its own configuration. */
export async function fetchConfigs(
  connection: Connection,
  resources: readonly ConfigResource[],
  configurationKeys?: string[],
): Promise<Config[]> {
  const { results } = await requestConfigs(connection, resources, configurationKeys).catch(
    (error: unknown) => {
      // Azure Event Hubs treats every resource as a topic.
      const hasTopic = resources.some((each) => each !== 'all-brokers' && 'topic' in each);
      if (hasTopic || !errorNamesOf(error).includes('UNKNOWN_TOPIC_OR_PARTITION')) throw error;
      throw createUnsupportedError('DescribeConfigs', 'DescribeConfigs requests for broker settings');
    },
  );
  return resources
    .map(toWire)
    .map(({ resourceName, dynamicSource }) =>
      toConfig(results.find((each) => each.resourceName === resourceName)!, dynamicSource),
    );
}

type Described = ResponseOf<'DescribeConfigs'>;

function requestConfigs(
  connection: Connection,
  resources: readonly ConfigResource[],
  configurationKeys?: string[],
): Promise<Described> {
  const wanted = resources.map(toWire).map(({ resourceType, resourceName }) => ({
    resourceType,
    resourceName,
    ...(configurationKeys && { configurationKeys }),
  }));
  return sendRequest(connection, 'DescribeConfigs', wanted, false, false);
}
const [staticSource, defaultSource] = [4, 5];

const toConfig = ({ configs }: Described['results'][number], dynamicSource: number): Config =>
  new Map(
    configs.map(({ name, value, configSource }) => [
      name,
      {
        value: value ?? null,
        isOverridden: configSource === dynamicSource,
        isStatic: configSource === staticSource,
        isDefault: configSource === defaultSource,
      },
    ]),
  );

/**
 * Leaves out topics that are gone, and those whose configuration the login may not read or the broker cannot
 * report.
 */
export async function fetchTopicConfigs(
  connection: Connection,
  topics: readonly string[],
  configurationKeys?: string[],
): Promise<Map<string, Config>> {
  const { dynamicSource } = toWire({ topic: '' });
  const resources = topics.map((topic) => ({ topic }));
  const response = await ifOffered(
    requestConfigs(connection, resources, configurationKeys).catch(getResponse<Described>),
  );
  const readable = (response?.results ?? []).filter(({ errorCode }) => errorCode === 0);
  return new Map(readable.map((each) => [each.resourceName, toConfig(each, dynamicSource)]));
}

/** Sets values at run time; null deletes a value, so that the default or the static value applies again. */
export async function alterConfig(
  admin: Admin,
  resource: ConfigResource,
  changes: Readonly<Record<string, string | null>>,
): Promise<void> {
  const { name, receiver, resourceType, resourceName } = toWire(resource);
  const configs = Object.entries(changes).map(([key, value]) =>
    value === null
      ? { name: key, configOperation: operations.delete }
      : { name: key, configOperation: operations.set, value },
  );
  await sendWithRetries(admin.connections, receiver, `${name} cannot be changed`, (connection) =>
    sendRequest(connection, 'IncrementalAlterConfigs', [{ resourceType, resourceName, configs }], false),
  );
}

const operations = { set: 0, delete: 1 } as const;

/** A resource in Kafka's protocol, its receiver, and the config source of its own values. */
function toWire(resource: ConfigResource) {
  if (resource === 'all-brokers') {
    const wire = { resourceType: 4, resourceName: '', dynamicSource: 3 } as const;
    return { ...wire, name: 'the configuration of all brokers', receiver: 'any' } as const;
  }
  if ('topic' in resource) {
    const wire = { resourceType: 2, resourceName: resource.topic, dynamicSource: 1 } as const;
    return { ...wire, name: `the configuration of topic ${resource.topic}`, receiver: 'any' } as const;
  }
  if ('loggersOf' in resource) {
    const { loggersOf: id } = resource;
    const wire = { resourceType: 8, resourceName: String(id), dynamicSource: 6 } as const;
    return { ...wire, name: `the logger configuration of broker ${id}`, receiver: id } as const;
  }
  const { broker } = resource;
  const wire = { resourceType: 4, resourceName: String(broker), dynamicSource: 2 } as const;
  return { ...wire, name: `the configuration of broker ${broker}`, receiver: broker } as const;
}
