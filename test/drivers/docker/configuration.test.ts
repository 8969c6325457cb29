import { parse } from 'dot-properties';
import { describe, expect, test } from 'vitest';
import { nodeProperties } from '../../../src/drivers/docker/configuration.ts';
import { hostArguments } from '../../../src/drivers/docker/links.ts';
import { dataFiles } from '../../../src/drivers/docker/storage.ts';
import type { Coordination } from '../../../src/model/cluster/migration.ts';
import { defaultSizes, type Mode } from '../../../src/model/cluster/mode.ts';
import { createTopology, findNode } from '../../../src/model/cluster/topology.ts';
import { randomUuid } from '../../../src/model/cluster/uuid.ts';

function propertiesOf(
  mode: Mode,
  name: string,
  settings = {},
  sizes = defaultSizes,
  coordinatedBy?: Coordination,
): Record<string, string> {
  const topology = createTopology(mode, sizes);
  const clientPorts = new Map(topology.nodes.map((node, index) => [`clients->${node.name}`, 40_000 + index]));
  const by = coordinatedBy && { coordinatedBy };
  const text = nodeProperties(findNode(topology, name), { topology, settings, clientPorts, ...by });
  return parse(text) as Record<string, string>;
}

describe("a node's configuration", () => {
  test('a broker advertises the published port of its proxy to clients', () => {
    expect(propertiesOf('kraft', 'broker-2')['advertised.listeners']).toBe(
      'CLIENT://127.0.0.1:40004,REPLICATION://broker-2:9205',
    );
  });

  test('every voter has its own port', () => {
    expect(propertiesOf('kraft', 'broker-1')['controller.quorum.voters']).toBe(
      '101@controller-1:9301,102@controller-2:9302,103@controller-3:9303',
    );
  });

  test('settings apply only to nodes of their role', () => {
    const settings = { broker: { 'replica.lag.time.max.ms': '10000' }, controller: { 'node.id': '7' } };
    expect(propertiesOf('kraft', 'broker-1', settings)['replica.lag.time.max.ms']).toBe('10000');
    expect(propertiesOf('kraft', 'broker-1', settings)['node.id']).toBe('1');
    expect(propertiesOf('kraft', 'controller-1', settings)['replica.lag.time.max.ms']).toBeUndefined();
    expect(propertiesOf('kraft-combined', 'node-1', settings)['node.id']).toBe('7');
  });

  test('values can have backslashes', () => {
    const settings = { broker: { 'broker.rack': 'a\\b' } };
    expect(propertiesOf('kraft', 'broker-1', settings)['broker.rack']).toBe('a\\b');
  });

  test('a ZooKeeper server listens for its peers behind the host program', () => {
    const properties = propertiesOf('zk', 'zookeeper-2');
    expect(properties['server.1']).toBe('zookeeper-1:2201:2301');
    expect(properties['server.2']).toBe('zookeeper-2:3202:2302');
    const { nodes } = createTopology('zk', defaultSizes);
    expect(hostArguments(nodes, nodes[1]!)).toEqual(['2202:3202']);
    expect(hostArguments(nodes, nodes[3]!)).toEqual([]);
  });

  test('does not change any timeout of Kafka', () => {
    const keys = (['zk', 'kraft', 'kraft-combined'] as const).flatMap((mode) =>
      createTopology(mode, defaultSizes)
        .nodes.filter((node) => !node.roles.includes('zookeeper'))
        .flatMap((node) => Object.keys(propertiesOf(mode, node.name))),
    );
    expect(keys.filter((key) => /timeout|\.ms$|interval|replication\.factor|isr/.test(key))).toEqual([]);
  });

  test('internal topics have fewer replicas if there are fewer than three brokers', () => {
    const small = propertiesOf('kraft', 'broker-1', {}, { ...defaultSizes, brokers: 1 });
    expect(small['offsets.topic.replication.factor']).toBe('1');
  });

  test.each([
    [{}, '1'],
    [{ 'transaction.state.log.replication.factor': '2' }, '2'],
    [{ 'transaction.state.log.min.isr': '2' }, '2'],
  ])('with two brokers and %j, transactions need %s of them', (broker, minIsr) => {
    const properties = propertiesOf('kraft', 'broker-1', { broker }, { ...defaultSizes, brokers: 2 });
    expect(properties['transaction.state.log.min.isr']).toBe(minIsr);
  });
});

describe('the configuration of a node during a migration', () => {
  const inMigration = (name: string, by?: Coordination, settings = {}) =>
    propertiesOf('zk-to-kraft', name, settings, defaultSizes, by);
  const zookeepers = 'zookeeper-1:2101,zookeeper-2:2102,zookeeper-3:2103';
  const voters = '101@controller-1:9307,102@controller-2:9308,103@controller-3:9309';
  const everywhere = {
    'log.dirs': '/var/lib/kafka/data',
    'log.index.size.max.bytes': '65536',
    'listener.security.protocol.map': 'CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT',
    'super.users': 'User:ANONYMOUS',
    'allow.everyone.if.no.acl.found': 'true',
  };
  const broker = {
    ...everywhere,
    listeners: 'CLIENT://:9105,REPLICATION://:9205',
    'advertised.listeners': 'CLIENT://127.0.0.1:40004,REPLICATION://broker-2:9205',
    'inter.broker.listener.name': 'REPLICATION',
    'log.cleaner.dedupe.buffer.size': '4194304',
    'offsets.topic.num.partitions': '3',
  };
  const controller = {
    ...everywhere,
    listeners: 'CONTROLLER://controller-2:9308',
    'process.roles': 'controller',
    'node.id': '102',
    'controller.listener.names': 'CONTROLLER',
    'controller.quorum.voters': voters,
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  };

  test('a broker first uses only ZooKeeper', () => {
    const initial = {
      ...broker,
      'broker.id': '2',
      'zookeeper.connect': zookeepers,
      'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
    };
    expect(inMigration('broker-2')).toEqual(initial);
    expect(inMigration('broker-2', 'zookeeper')).toEqual(initial);
  });

  test('a broker in migration mode uses ZooKeeper and also knows the controllers', () => {
    expect(inMigration('broker-2', 'both')).toEqual({
      ...broker,
      'broker.id': '2',
      'zookeeper.connect': zookeepers,
      'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
      'zookeeper.metadata.migration.enable': 'true',
      'controller.listener.names': 'CONTROLLER',
      'controller.quorum.voters': voters,
    });
  });

  test('a KRaft broker has node.id instead of broker.id, and no key of ZooKeeper', () => {
    expect(inMigration('broker-2', 'quorum')).toEqual({
      ...broker,
      'process.roles': 'broker',
      'node.id': '2',
      'controller.listener.names': 'CONTROLLER',
      'controller.quorum.voters': voters,
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    });
  });

  test('a controller uses ZooKeeper until the migration is finalized', () => {
    const both = {
      ...controller,
      'zookeeper.connect': zookeepers,
      'zookeeper.metadata.migration.enable': 'true',
      'inter.broker.listener.name': 'REPLICATION',
    };
    expect(inMigration('controller-2')).toEqual(both);
    expect(inMigration('controller-2', 'both')).toEqual(both);
    expect(inMigration('controller-2', 'quorum')).toEqual(controller);
  });

  test('only settings of ZooKeeper disappear with it', () => {
    const set = { 'zookeeper.session.timeout.ms': '9000', 'replica.lag.time.max.ms': '8000' };
    const settings = { broker: set, controller: set };
    for (const by of ['zookeeper', 'both'] as const) {
      expect(inMigration('broker-1', by, settings)).toMatchObject(set);
    }
    for (const name of ['broker-1', 'controller-1']) {
      const properties = inMigration(name, 'quorum', settings);
      expect(properties['replica.lag.time.max.ms']).toBe('8000');
      expect(Object.keys(properties).filter((key) => key.startsWith('zookeeper.'))).toEqual([]);
    }
  });

  test('other modes have no ACLs', () => {
    for (const [mode, name] of [
      ['zk', 'broker-1'],
      ['kraft', 'controller-1'],
    ] as const) {
      expect(propertiesOf(mode, name)).not.toHaveProperty('authorizer.class.name');
    }
  });
});

describe('the data directory before the first start', () => {
  const formatted = [
    {
      name: 'meta.properties',
      content: '#written by the tool\nversion=1\ncluster.id=any\nnode.id=1\ndirectory.id=any\nnew.key=x\n',
    },
    { name: '__cluster_metadata-0/', content: '' },
    { name: '__cluster_metadata-0/0.checkpoint', content: 'features' },
  ];
  const names = formatted.map(({ name }) => name);

  test('is formatted for a KRaft node, with its own directory id', () => {
    const topology = createTopology('kraft', defaultSizes);
    const [meta, ...others] = dataFiles(findNode(topology, 'controller-1'), 'quorum', 'cluster', formatted);
    expect(meta!.content).toMatch(
      /^#written by the tool\nversion=1\ncluster.id=cluster\nnode.id=101\ndirectory.id=[\w-]{22}\nnew.key=x\n$/,
    );
    expect(others).toEqual(formatted.slice(1));
  });

  test('has equal log directories before Kafka 3.7, which has no directory ids', () => {
    const broker = findNode(createTopology('kraft', defaultSizes), 'broker-2');
    const old = [{ name: 'meta.properties', content: 'cluster.id=any\nversion=1\nnode.id=1\n' }];
    const files = dataFiles(broker, 'quorum', 'cluster', old, { directories: ['log-1', 'log-2'] });
    expect(files.filter(({ name }) => name.endsWith('.properties')).map(({ content }) => content)).toEqual(
      Array(2).fill('cluster.id=cluster\nversion=1\nnode.id=2\n'),
    );
  });

  test('has myid for a ZooKeeper server, and is empty for a broker in ZooKeeper mode', () => {
    const topology = createTopology('zk', defaultSizes);
    expect(dataFiles(findNode(topology, 'zookeeper-3'), 'zookeeper', 'c', [])).toEqual([
      { name: 'myid', content: '3\n' },
    ]);
    expect(dataFiles(findNode(topology, 'broker-1'), 'zookeeper', 'c', [])).toEqual([]);
  });

  test.each<[string, Coordination, string[]]>([
    ['zookeeper-1', 'zookeeper', ['myid']],
    ['broker-1', 'zookeeper', []],
    ['broker-1', 'both', []],
    ['broker-1', 'quorum', names],
    ['controller-1', 'both', names],
    ['controller-1', 'quorum', names],
  ])('during a migration, of %s coordinated by %s', (name, by, files) => {
    const node = findNode(createTopology('zk-to-kraft', defaultSizes), name);
    expect(dataFiles(node, by, 'cluster', formatted).map((file) => file.name)).toEqual(files);
  });

  test("randomUuid has 22 characters and does not begin with a dash, like Kafka's ids", () => {
    for (let i = 0; i < 500; i++) expect(randomUuid()).toMatch(/^[A-Za-z0-9_][\w-]{21}$/);
  });
});
