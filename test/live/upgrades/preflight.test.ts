/** What `upgrade` finds in the user's files with the real Kafka images. No cluster boots. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { readUpgradeRequest } from '../../../src/jobs/upgrade/model/upgrade-file.ts';
import { execute, resultsFolder } from '../program.ts';

const upgrade = ['--from', '3.9.2', '--to', '4.4.0'];

async function expectNoGo(args: string[], option: string, lines: string[]) {
  const out = resultsFolder();
  const path = join(dirname(out), 'setup.txt');
  writeFileSync(path, lines.join('\n'));
  const { status, stderr } = await execute(['upgrade', ...args, option, path, '--out', out]);
  expect(status, stderr).toBe(1);
  expect(globSync('**/nodes', { cwd: out })).toEqual([]);
  expect(readFileSync(join(out, 'junit.xml'), 'utf8')).toContain('failures="1"');
  const configuration = readUpgradeRequest(out)!.configuration!;
  const { findings, diff, notChecked } = configuration.preflight!;
  const { blocking = [], optional = [] } = Object.groupBy(findings, ({ severity }) => severity);
  return { configuration, blocking, optional, diff, notChecked };
}

const about = (name: string) => expect.objectContaining({ problem: expect.stringContaining(name) });
const acceptableAs = (name: string) => expect.objectContaining({ acceptableAs: [name] });
const gapOf = (name: string) => expect.objectContaining({ subject: expect.stringContaining(name) });

test('finds refused values, a removed class and a plug-in at once', async () => {
  const handler = 'listener.name.web.oauthbearer.sasl.login.callback.handler.class';
  const oauth = 'org.apache.kafka.common.security.oauthbearer';
  const { blocking, diff, notChecked } = await expectNoGo(upgrade, '--broker-config', [
    'remote.log.manager.expiration.thread.pool.size=-1',
    // Only the parser finds this one.
    'group.coordinator.rebalance.protocols=classic,unknown',
    `${handler}=${oauth}.secured.OAuthBearerLoginCallbackHandler`,
    'sasl.oauthbearer.token.endpoint.url=https://login.invalid/token',
    'create.topic.policy.class.name=com.example.Naming',
  ]);
  expect(blocking).toContainEqual(about('remote.log.manager.expiration.thread.pool.size=-1'));
  expect(blocking).toContainEqual(about('rebalance.protocols'));
  expect(blocking).toContainEqual(about(`${oauth}.secured.`));
  expect(blocking).toContainEqual(acceptableAs('oauth-urls'));
  expect(diff).toContain(`+${handler}=${oauth}.OAuthBearerLoginCallbackHandler`);
  expect(notChecked).toContainEqual(gapOf('com.example.Naming'));
});

test('finds an offsets topic with one replica, and outdated settings of topics', async () => {
  const { blocking, optional, diff } = await expectNoGo(upgrade, '--topics', [
    'Topic: __consumer_offsets PartitionCount: 25 ReplicationFactor: 1 Configs:',
    'Topic: clicks PartitionCount: 2 ReplicationFactor: 3 Configs: message.timestamp.difference.max.ms=60000',
    'Topic: views PartitionCount: 2 ReplicationFactor: 3 Configs: message.downconversion.enable=false',
  ]);
  expect(blocking).toEqual([about('__consumer_offsets')]);
  expect(diff).toContain('+message.timestamp.before.max.ms=60000');
  expect(optional).toContainEqual(about('message.downconversion.enable'));
});

test('finds the controller listener that Kafka 3.9.0 refuses', async () => {
  const { blocking } = await expectNoGo(['--from', '3.8.1', '--to', '3.9.0'], '--broker-config', [
    'process.roles=broker,controller',
    'controller.listener.names=CONTROLLER',
    'listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093',
    'advertised.listeners=PLAINTEXT://kafka.invalid:9092',
  ]);
  // The parser's own word.
  expect(blocking).toContainEqual(about('nonroutable'));
  expect(blocking).toContainEqual(
    expect.objectContaining({ acceptableAs: ['KAFKA-18281'], remedy: expect.stringContaining('3.9.2') }),
  );
});

test('finds what prevents a migration', async () => {
  const migration = ['--from', 'zk', '--to', 'kraft'];
  const { blocking, notChecked, configuration } = await expectNoGo(migration, '--broker-config', [
    'broker.id=-1',
    'log.dirs=/data/a,/data/b,/data/c',
    'inter.broker.protocol.version=3.5',
    'authorizer.class.name=com.example.Gate',
    'num.partitions=4',
  ]);
  expect(blocking).toEqual([about('broker.id'), about('inter.broker.protocol.version')]);
  expect(notChecked).toContainEqual(gapOf('com.example.Gate'));
  expect(configuration.controllerSettings).toContain('num.partitions=4');
});
