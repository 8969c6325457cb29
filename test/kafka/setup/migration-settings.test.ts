/** The nodes of a rehearsed migration get what the printed procedure says, and nothing else. */
import { expect, test } from 'vitest';
import { nodeProperties } from '../../../src/drivers/docker/configuration.ts';
import { fitBrokerConfig, listControllerSettings } from '../../../src/kafka/setup/broker-config.ts';
import { spreadOverRoles } from '../../../src/kafka/setup/fit-setup.ts';
import type { Coordination } from '../../../src/model/cluster/migration.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology, findNodes, type Role } from '../../../src/model/cluster/topology.ts';

const written = {
  'num.partitions': '7',
  'default.replication.factor': '3',
  'min.insync.replicas': '2',
  'unclean.leader.election.enable': 'true',
  'log.retention.hours': '12',
  'inter.broker.protocol.version': '3.9',
  'zookeeper.metadata.migration.enable': 'false',
};
const topology = createTopology('zk-to-kraft', defaultSizes);
const ofFile = spreadOverRoles(fitBrokerConfig(written).kept, 'zk-to-kraft');

function listLines(role: Role, coordinatedBy: Coordination, settings = ofFile): Set<string> {
  const context = { topology, settings, coordinatedBy, clientPorts: new Map() };
  return new Set(nodeProperties(findNodes(topology, role)[0]!, context).split('\n'));
}

test.each(['both', 'quorum'] as const)('controllers get only the printed values of the file (%s)', (by) => {
  const added = listLines('controller', by).difference(listLines('controller', by, {}));
  expect(added).toEqual(new Set(listControllerSettings(written)));
  expect(added).toContain('num.partitions=7');
});

test('brokers keep their protocol version until they restart in KRaft mode', () => {
  expect(listLines('broker', 'both')).toContain('inter.broker.protocol.version=3.9');
  expect(listLines('broker', 'quorum')).not.toContain('inter.broker.protocol.version=3.9');
});

test('the phase decides whether a broker is in migration mode, whatever the file says', () => {
  expect(listLines('broker', 'both')).toContain('zookeeper.metadata.migration.enable=true');
});
