/** Builds descriptions of clusters from the words in which their differences are printed. */
import type {
  AclRule,
  ByName,
  DescribedTopic,
  Inventory,
  Properties,
} from '../../../src/model/cluster/description.ts';

export interface WrittenInventory extends Omit<Inventory, 'topics' | 'groups' | 'acls'> {
  /** The id, the settings, and partitions such as `'partition 0': 'on 1,2'`. */
  topics: ByName<Properties>;
  /** Such as `'offset of orders-0': 5`. */
  groups: ByName<Properties>;
  acls: readonly string[] | null;
}

export const describeTopic = (
  name: string,
  replicas: number[][],
  config: DescribedTopic['config'] = {},
): DescribedTopic => ({
  name,
  isInternal: name.startsWith('__'),
  partitions: replicas.map((ids, index) => ({
    topic: name,
    index,
    replicas: ids.map(String),
    inSync: ids.map(String),
  })),
  config,
});

function toTopic([name, { id, ...properties }]: [string, Properties]): DescribedTopic {
  const { partitions = [], config = [] } = Object.groupBy(Object.entries(properties), ([key]) =>
    key.startsWith('partition ') ? 'partitions' : 'config',
  );
  const replicas = partitions.map(([, on]) => `${on}`.match(/\d+/g)!.map(Number));
  return { ...describeTopic(name, replicas, Object.fromEntries(config) as ByName<string>), id: id as string };
}

const toOffsets = (offsets: Properties) =>
  Object.entries(offsets).map(([key, offset]) => {
    const [, topic = key, partition = 0] = /^offset of (.+)-(\d+)$/.exec(key) ?? [];
    return { topic, partition: Number(partition), offset: Number(offset) };
  });

const aclPattern =
  /^(?<principal>.+) from host (?<host>\S+) (?<permission>ALLOW|DENY) (?<operation>\w+) on (?<resourceType>\w+) (?<resourceName>.+) \((?<patternType>\w+)\)$/;

export const toAcl = (text: string): AclRule => ({
  ...(aclPattern.exec(text)!.groups as unknown as AclRule),
});

export const writeAcl = (user: string, right = 'ALLOW READ'): string =>
  `User:${user} from host * ${right} on TOPIC orders (LITERAL)`;

export const toInventory = ({ topics, groups, acls, ...others }: WrittenInventory): Inventory => ({
  ...others,
  topics: Object.entries(topics).map(toTopic),
  groups: Object.fromEntries(Object.entries(groups).map(([name, offsets]) => [name, toOffsets(offsets)])),
  acls: acls?.map(toAcl) ?? null,
});
