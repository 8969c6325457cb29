/** Every command finds the same mode in a team's files and options. */
import { expect, test } from 'vitest';
import { execute } from '../entry/commands/execute.ts';
import { enterProject } from './project/in-project.ts';

const brokers = (sessionMs: number) =>
  `broker.id=1\nzookeeper.connect=zk:2181\nzookeeper.session.timeout.ms=${sessionMs}\nmin.insync.replicas=2\ndefault.replication.factor=3\n`;

async function dryRun(command: string) {
  enterProject({
    'zk.properties': brokers(30_000),
    'new.properties': brokers(40_000),
    'weak.properties': 'acks=1',
  });
  const { status, stdout, stderr } = await execute([...command.split(' '), '--dry-run']);
  expect(status, stderr + stdout).toBe(0);
  const modes = stdout
    .matchAll(/^[\w-]+ (zk|kraft|kraft-combined|zk-to-kraft)[:, ]/gm)
    .map(([, mode]) => mode);
  return { modes: [...new Set(modes)], text: `${stderr} ${stdout}`.replaceAll(/\s+/g, ' ') };
}

const ofFile = '--broker-config zk.properties';

test.each([
  [`run kill-leader ${ofFile}`, ['zk']],
  [`sweep kill-leader --set broker:num.io.threads=4,8 ${ofFile}`, ['zk']],
  [`sweep --study replica-lag ${ofFile}`, ['zk']],
  [`sweep --study java-request-timeout ${ofFile}`, ['zk']],
  ['sweep --study replica-lag', ['kraft']],
  [`explore ${ofFile}`, ['zk']],
  [`bisect kill-leader --good 3.8.1 --bad 3.9.2 ${ofFile}`, ['zk']],
  ['bisect kill-leader --good zk.properties --bad new.properties', ['zk']],
  [`upgrade --from 3.8.1 --to 3.9.2 ${ofFile}`, ['zk']],
  [`upgrade --from 3.9.2 --to 4.4.0 ${ofFile}`, ['zk-to-kraft']],
  [
    `upgrade --from 3.9.2 --to 4.4.0 ${ofFile} --set controller:broker.session.timeout.ms=20000`,
    ['zk-to-kraft'],
  ],
  ['upgrade --from 3.9.2 --to 4.4.0 --zookeepers 1', ['zk-to-kraft']],
  ['upgrade --from 3.9.2 --to 4.4.0', ['kraft']],
  ['sweep kill-leader --set broker:zookeeper.session.timeout.ms=6000,18000', ['zk']],
  ['sweep kill-leader --set broker:num.io.threads=4,8 --zookeepers 1', ['zk']],
  ['sweep kill-leader --set broker:num.io.threads=4,8', ['kraft']],
  ['run kill-leader --set zookeeper:tickTime=500', ['zk']],
  ['run kill-leader --set controller:broker.session.timeout.ms=6000', ['kraft']],
  // These options do no harm in the other mode, which is there for comparison.
  ['run kill-leader --zookeepers 1', ['zk', 'kraft']],
  ['run kill-leader --set broker:zookeeper.session.timeout.ms=6000', ['zk', 'kraft']],
  ['explore --zookeepers 1 --kafka 4.4.0', ['kraft']],
])('%s runs in %j', async (command, expected) => {
  expect((await dryRun(command)).modes).toEqual(expected);
});

test.each([
  `run kill-leader ${ofFile} --mode kraft`,
  `run kill-leader ${ofFile} --kafka 4.4.0`,
  `sweep kill-leader --set controller:broker.session.timeout.ms=4000,9000 ${ofFile}`,
  `sweep --study broker-session-timeout ${ofFile}`,
])("%s uses KRaft, and says that this is not the team's mode", async (command) => {
  const { modes, text } = await dryRun(command);
  expect(modes).toEqual(['kraft']);
  expect(text).toContain('your ZooKeeper mode');
});

test.each([
  '--mode kraft --kafka 3.9.2 --set broker:zookeeper.session.timeout.ms=6000,18000',
  '--mode zk --set broker:broker.heartbeat.interval.ms=500,2000',
])('a sweep with %s is refused, because all of its runs would be the same', async (options) => {
  const { status, stderr } = await execute(['sweep', 'kill-leader', '--dry-run', ...options.split(' ')]);
  expect(stderr).toContain('has no effect in');
  expect(status).toBe(64);
});

test('the risks of a client file need no project file', async () => {
  expect((await dryRun('run kill-leader --client-config weak.properties')).text).toContain('weak-acks');
});
