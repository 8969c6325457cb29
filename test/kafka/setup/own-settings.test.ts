/** The reported use of each setting must agree with the files that the test brokers really get. */
import { parse } from 'dot-properties';
import { expect, test } from 'vitest';
import { nodeProperties } from '../../../src/drivers/docker/configuration.ts';
import { protect } from '../../../src/drivers/docker/security/protection.ts';
import { fitBrokerConfig, selectUsed } from '../../../src/kafka/setup/broker-config.ts';
import { spreadOverRoles } from '../../../src/kafka/setup/fit-setup.ts';
import { defaultSizes, type Mode } from '../../../src/model/cluster/mode.ts';
import { getSecurity } from '../../../src/model/cluster/security.ts';
import { mergeSettings, parseSettings } from '../../../src/model/cluster/settings.ts';
import { createTopology, findNodes, type Role } from '../../../src/model/cluster/topology.ts';

const written = {
  'log.dirs': '/a,/b',
  'metadata.log.dir': '/c',
  'broker.rack': 'north',
  'control.plane.listener.name': 'CONTROL',
  'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
  'super.users': 'User:boss',
  'allow.everyone.if.no.acl.found': 'false',
  'zookeeper.connect': 'zk.invalid:2181',
  'zookeeper.session.timeout.ms': '30000',
  'zookeeper.set.acl': 'true',
  'zookeeper.ssl.client.enable': 'true',
  'ssl.keystore.location': '/keys',
  'ssl.client.auth': 'requested',
  'ssl.cipher.suites': 'TLS_AES_256_GCM_SHA384',
  'sasl.mechanism.inter.broker.protocol': 'GSSAPI',
  'password.encoder.secret': 'hush',
  'default.replication.factor': '5',
  'num.io.threads': '16',
  'num.partitions': '4',
};

async function boot(mode: Mode, set: string[], zones?: number) {
  const cluster = { modes: [mode], sizes: zones ? { zones } : {}, settings: parseSettings(set) };
  const fitted = fitBrokerConfig(written, undefined, cluster);
  const topology = createTopology(mode, { ...defaultSizes, ...cluster.sizes });
  const settings = mergeSettings(spreadOverRoles(fitted.kept, mode), cluster.settings);
  const security = getSecurity(settings);
  const protection = security.protocol === 'PLAINTEXT' ? undefined : await protect(security, topology.nodes);
  const context = { topology, settings, protection, clientPorts: new Map() };
  const readFile = (role: Role) => parse(nodeProperties(findNodes(topology, role)[0]!, context));
  return { fitted, readFile };
}

test.each<[Mode, string[], number?]>([
  ['zk-to-kraft', []],
  ['zk', []],
  ['zk', ['cluster:security=SASL_PLAINTEXT:PLAIN']],
  ['kraft', ['broker:num.io.threads=2'], 3],
  ['kraft', ['cluster:authorizer=true']],
  ['kraft', ['cluster:security=SSL']],
])('each setting is used, replaced or ignored, as the brokers have it (%s, %j)', async (mode, set, zones) => {
  const { fitted, readFile } = await boot(mode, set, zones);
  const file = readFile('broker');
  const used = selectUsed(written, fitted);
  expect(file).toMatchObject(used);
  expect(fitted.replaced.toSorted()).toEqual(
    Object.keys(written)
      .filter((key) => key in file && !(key in used))
      .toSorted(),
  );
  expect(fitted.leftOut).toEqual(Object.keys(written).filter((key) => !(key in file)));
});

test.each<[Mode, string[]]>([
  ['zk-to-kraft', []],
  ['kraft', ['cluster:authorizer=true']],
])("the file's permissions do not lock out the nodes of an open cluster (%s)", async (mode, set) => {
  const { readFile } = await boot(mode, set);
  for (const role of ['broker', 'controller'] as const) {
    expect(readFile(role)).toMatchObject({
      'authorizer.class.name': expect.stringMatching(/Authorizer$/),
      'allow.everyone.if.no.acl.found': 'false',
      'super.users': 'User:ANONYMOUS',
    });
  }
});
