/** What `upgrade` finds in the user's files with the real Kafka images. No cluster boots. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { execute, resultsFolder } from '../program.ts';

const upgrade = ['--from', '3.9.2', '--to', '4.4.0'];

/** @returns upgrade.md, without the escapes of Markdown */
async function expectNoGo(args: string[], option: string, lines: string[]): Promise<string> {
  const out = resultsFolder();
  const path = join(dirname(out), 'setup.txt');
  writeFileSync(path, lines.join('\n'));
  const { status, stdout, stderr } = await execute(['upgrade', ...args, option, path, '--out', out]);
  expect(status, stderr).toBe(1);
  expect(stdout + stderr).not.toContain('booting');
  expect(readFileSync(join(out, 'junit.xml'), 'utf8')).toContain('failures="1"');
  return readFileSync(join(out, 'upgrade.md'), 'utf8').replaceAll('\\', '');
}

test('finds refused values, a removed class and a plug-in at once', async () => {
  const handler = 'listener.name.web.oauthbearer.sasl.login.callback.handler.class';
  const oauth = 'org.apache.kafka.common.security.oauthbearer';
  const report = await expectNoGo(upgrade, '--broker-config', [
    'remote.log.manager.expiration.thread.pool.size=-1',
    // Only the parser finds this one.
    'group.coordinator.rebalance.protocols=classic,unknown',
    `${handler}=${oauth}.secured.OAuthBearerLoginCallbackHandler`,
    'sasl.oauthbearer.token.endpoint.url=https://login.invalid/token',
    'create.topic.policy.class.name=com.example.Naming',
  ]);
  expect(report).toMatch(/^# No-go.*size=-1.*rebalance\.protocols.*## Not checked.*plug-in com\.example/s);
  expect(report).toContain(`+${handler}=${oauth}.OAuthBearerLoginCallbackHandler`);
  expect(report).toMatch(/^\d\. Blocking: .*allowed\.urls/m);
});

test('finds an offsets topic with one replica, and outdated settings of topics', async () => {
  const report = await expectNoGo(upgrade, '--topics', [
    'Topic: __consumer_offsets PartitionCount: 25 ReplicationFactor: 1 Configs:',
    'Topic: clicks PartitionCount: 2 ReplicationFactor: 3 Configs: message.timestamp.difference.max.ms=60000',
    'Topic: views PartitionCount: 2 ReplicationFactor: 3 Configs: message.downconversion.enable=false',
  ]);
  expect(report).toMatch(
    /^# No-go.* 1 blocking problem.*\n1\. Blocking: [^\n]*__consumer_offsets fail [^\n]*only 1 replica/s,
  );
  expect(report).toContain('+message.timestamp.before.max.ms=60000');
  expect(report).toMatch(/## Optional changes[^#]*message\.downconversion\.enable/);
});

test('finds the controller listener that Kafka 3.9.0 refuses', async () => {
  const report = await expectNoGo(['--from', '3.8.1', '--to', '3.9.0'], '--broker-config', [
    'process.roles=broker,controller',
    'controller.listener.names=CONTROLLER',
    'listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093',
    'advertised.listeners=PLAINTEXT://kafka.invalid:9092',
  ]);
  expect(report).toMatch(/^\d\. Blocking: .*nonroutable/m);
  expect(report).toContain('Upgrade to 3.9.2 instead');
});

test('finds what prevents a migration', async () => {
  const report = await expectNoGo(['--from', 'zk', '--to', 'kraft'], '--broker-config', [
    'broker.id=-1',
    'log.dirs=/data/a,/data/b,/data/c',
    'inter.broker.protocol.version=3.5',
    'authorizer.class.name=com.example.Gate',
    'num.partitions=4',
  ]);
  expect(report).toMatch(/^# No-go.*generated id.*several log directories.*Gate works without ZooKeeper/s);
  expect(report.match(/^\d\. Blocking: /gm)).toHaveLength(2);
  expect(report).toContain('Set num.partitions=4, super.users=User:kraft-node on the controllers');
});
