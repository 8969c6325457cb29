/**
 * A fake cluster with topics, configurations, offsets, ACLs, quotas and SCRAM users. It parses real requests,
 * and rejects those for another broker. Broker 1 is the controller, broker 2 coordinates every group.
 */
import { type Acl, Reader, ResponseError, type Writer } from '@platformatic/kafka';
import type { Admin } from '../../../src/kafka/requests/admin.ts';
import type { Offer } from '../../../src/kafka/requests/apis.ts';
import type { BrokerConnections } from '../../../src/kafka/requests/broker-connections.ts';
import { fakeConnection } from './fake-connection.ts';

export const apiKeys = {
  metadata: 3,
  offsetCommit: 8,
  offsetFetch: 9,
  findCoordinator: 10,
  listGroups: 16,
  createTopics: 19,
  describeAcls: 29,
  createAcls: 30,
  deleteAcls: 31,
  describeConfigs: 32,
  alterConfigs: 44,
  reassign: 45,
  describeQuotas: 48,
  alterQuotas: 49,
  describeScram: 50,
  describeCluster: 60,
};

export interface FakeTopic {
  replicas: number[][];
  config: Record<string, string>;
  hasLeader?: boolean;
}

export interface Contents {
  topics: Record<string, FakeTopic>;
  /** For a new topic that specifies neither. */
  defaults?: { partitions: number; replicas: number };
  /** By the id of a broker; `''` for all. */
  brokerConfigs: Record<string, Record<string, string>>;
  /** By group, topic and partition. */
  offsets: Record<string, Record<string, Record<number, number>>>;
  /** null where there is no authorizer. */
  acls: Acl[] | null;
  quotas: {
    entity: { entityType: string; entityName: string | null }[];
    values: { key: string; value: number }[];
  }[];
  scram: { user: string; credentialInfos: { mechanism: number; iterations: number }[] }[];
}

const [controller, coordinator] = [1, 2];
const [unknownTopic, notCoordinator, notController, invalidRequest, securityDisabled] = [3, 16, 41, 42, 54];

/** @param options.intercept returns another response, or undefined */
export function clusterOf(
  contents: Contents,
  {
    brokers = [1, 2, 3],
    offer,
    intercept = () => undefined,
  }: { brokers?: number[]; offer?: Offer; intercept?: (apiKey: number, broker: number) => unknown } = {},
) {
  const requests: { apiKey: number; broker: number }[] = [];
  const nodes = brokers.map((id) => ({ nodeId: id, brokerId: id, host: 'b', port: id }));

  const answer = (apiKey: number, broker: number, r: Reader): unknown => {
    const error = (code: number) => new ResponseError(apiKey, 0, { '/': [code, null] }, {});
    if (apiKey === apiKeys.metadata) {
      const topics = Object.entries(contents.topics).map(([name, topic]) => ({
        name,
        topicId: `id of ${name}`,
        partitions: topic.replicas.map((replicaNodes, partitionIndex) => ({
          partitionIndex,
          replicaNodes,
          isrNodes: replicaNodes,
          leaderId: replicaNodes[0],
        })),
      }));
      const metadata = { controllerId: controller, brokers: nodes, topics };
      const isLed = Object.values(contents.topics).every(({ hasLeader = true }) => hasLeader);
      return isLed ? metadata : new ResponseError(apiKey, 12, { '/topics/0': [5, null] }, metadata);
    }
    if (apiKey === apiKeys.describeCluster) return { controllerId: controller, brokers: nodes };
    if (apiKey === apiKeys.findCoordinator) return { coordinators: [{ host: 'b', port: coordinator }] };
    if (apiKey === apiKeys.describeConfigs) {
      const resources = r.readArray(() => {
        const resource = { type: r.readInt8(), name: r.readString() };
        r.readArray(() => r.readString(), true, false);
        return resource;
      });
      const other = resources.find(({ type, name }) => type === 4 && name !== '' && name !== String(broker));
      if (other !== undefined) return error(invalidRequest);
      if (resources.some(({ type, name }) => type === 2 && !(name in contents.topics)))
        return error(unknownTopic);
      return { results: resources.map((resource) => configsOf(contents, resource)) };
    }
    if (apiKey === apiKeys.listGroups) {
      const groups = broker === coordinator ? Object.keys(contents.offsets) : [];
      return { groups: groups.map((groupId) => ({ groupId })) };
    }
    if (apiKey === apiKeys.offsetFetch) {
      if (broker !== coordinator) return error(notCoordinator);
      const groups = r.readArray(() => {
        const groupId = r.readString();
        r.readNullableArray(() => undefined);
        const topics = Object.entries(contents.offsets[groupId] ?? {}).map(([name, offsets]) => ({
          name,
          partitions: Object.entries(offsets).map(([partition, offset]) => ({
            partitionIndex: Number(partition),
            committedOffset: BigInt(offset),
          })),
        }));
        return { groupId, errorCode: 0, topics };
      });
      return { groups };
    }
    if (apiKey === apiKeys.describeAcls) {
      const resources = contents.acls?.map((acl) => ({ ...acl, acls: [acl] }));
      return resources === undefined ? error(securityDisabled) : { resources };
    }
    if (apiKey === apiKeys.describeQuotas) return { entries: contents.quotas };
    if (apiKey === apiKeys.describeScram) return { results: contents.scram };
    return change(apiKey, broker, r, error);
  };

  const change = (apiKey: number, broker: number, r: Reader, error: (code: number) => Error): unknown => {
    if (apiKey === apiKeys.offsetCommit) {
      if (broker !== coordinator) return error(notCoordinator);
      const [group, generation, member] = [r.readString(), r.readInt32(), r.readString()];
      r.readNullableString();
      if (generation !== -1 || member !== '') return error(invalidRequest);
      const topics = r.readArray(() => {
        const name = r.readString();
        const offsets = r.readArray(() => {
          const at = [r.readInt32(), Number(r.readInt64())] as const;
          r.readInt32();
          r.readNullableString();
          return at;
        });
        return [name, Object.fromEntries(offsets)] as const;
      });
      contents.offsets[group] = Object.fromEntries(topics);
      return { topics: [] };
    }
    if (apiKey === apiKeys.alterConfigs) {
      r.readArray(() => {
        const resource = [r.readInt8(), r.readString()] as const;
        const configs = r.readArray(() => {
          const [key, , value] = [r.readString(), r.readInt8(), r.readNullableString()] as const;
          return [key, value ?? ''] as const;
        });
        contents.brokerConfigs[resource[1]] = Object.fromEntries(configs);
      });
      return { responses: [] };
    }
    if (broker !== controller) return error(notController);
    if (apiKey === apiKeys.createTopics) {
      r.readArray(() => {
        const [name, partitions, replicas] = [r.readString(), r.readInt32(), r.readInt16()];
        r.readArray(() => undefined);
        const configs = r.readArray(() => [r.readString(), r.readNullableString() ?? ''] as const);
        const shape = partitions === -1 ? contents.defaults! : { partitions, replicas };
        contents.topics[name] = {
          replicas: Array.from({ length: shape.partitions }, () => brokers.slice(0, shape.replicas)),
          config: Object.fromEntries(configs),
        };
      });
      return { topics: [] };
    }
    if (apiKey === apiKeys.reassign) {
      r.readInt32();
      r.readArray(() => {
        const { replicas } = contents.topics[r.readString()]!;
        r.readArray(() => (replicas[r.readInt32()] = r.readArray(() => r.readInt32(), true, false)));
      });
      return { responses: [] };
    }
    if (apiKey === apiKeys.alterQuotas) {
      const entries = r.readArray(() => ({
        entity: r.readArray(() => ({ entityType: r.readString(), entityName: r.readNullableString() })),
        values: r.readArray(() => {
          const quota = { key: r.readString(), value: r.readFloat64() };
          r.readBoolean();
          return quota;
        }),
      }));
      contents.quotas.push(...entries);
      return { entries: [] };
    }
    if (apiKey === apiKeys.createAcls) {
      const acls = r.readArray(() => ({
        resourceType: r.readInt8(),
        resourceName: r.readString(),
        resourcePatternType: r.readInt8(),
        principal: r.readString(),
        host: r.readString(),
        operation: r.readInt8(),
        permissionType: r.readInt8(),
      })) as Acl[];
      if (contents.acls === null) return error(securityDisabled);
      contents.acls.push(...acls);
      return { results: [] };
    }
    if (apiKey === apiKeys.deleteAcls && contents.acls === null) return error(securityDisabled);
    throw new Error(`API key ${apiKey} is not known here`);
  };

  const connectionTo = (broker: number) =>
    fakeConnection(
      {
        send(apiKey: number, _version: number, create: () => Writer, ...rest: unknown[]) {
          const done = rest.at(-1) as (error: unknown, answer?: unknown) => void;
          requests.push({ apiKey, broker });
          const response = intercept(apiKey, broker) ?? answer(apiKey, broker, Reader.from(create().buffer));
          if (response instanceof Error) done(response);
          else done(null, structuredClone(response));
        },
      },
      offer,
    );
  const connections: BrokerConnections = {
    send: (server, request) => request(connectionTo(Number(server.split(':')[1]))),
    sendToAny: (request) => request(connectionTo(brokers.at(-1)!)),
    close: async () => {},
  };
  const known = brokers.map((id) => ({ id, server: `b:${id}` }));
  const topicState = async () => ({ topicId: '', partitions: [], brokers: known });
  return { admin: { connections, topicState } as Partial<Admin> as Admin, contents, requests };
}

/** Own values, a default, and a value set for all brokers. */
function configsOf(contents: Contents, { type, name }: { type: number; name: string }) {
  const isTopic = type === 2;
  const own = isTopic ? contents.topics[name]!.config : (contents.brokerConfigs[name] ?? {});
  const source = isTopic ? 1 : name === '' ? 3 : 2;
  const others =
    name === ''
      ? []
      : [
          { name: 'a.default', value: '1', configSource: 5 },
          { name: 'from.all', value: '2', configSource: 3 },
        ];
  const configs = Object.entries(own).map(([key, value]) => ({ name: key, value, configSource: source }));
  return { errorCode: 0, resourceName: name, configs: [...configs, ...others] };
}

export const emptyCluster = (): Contents => ({
  topics: {},
  brokerConfigs: {},
  offsets: {},
  acls: [],
  quotas: [],
  scram: [],
});
