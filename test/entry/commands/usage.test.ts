/** Wrong usage gets one clear sentence before anything starts. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { execute } from './execute.ts';

/** As on most machines. */
vi.mock(import('../../../src/kafka/clients/librdkafka-package.ts'), async (load) => ({
  ...(await load()),
  findLibrdkafka: () => undefined,
}));

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-usage-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

function file(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** A file with an experiment that takes one step. */
function step(name: string, text: string): string {
  return file(
    `${name}.ts`,
    `export default {
      name: '${name}', shows: 'x', method: [${text}],
      expectations: [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }],
    }`,
  );
}

test.each<[string, string[], RegExp]>([
  [
    'a setting of a role that does not read it',
    ['run', 'none', '--mode', 'kraft', '--set', 'broker:broker.session.timeout.ms=4000'],
    /only controllers use this setting; set controller:broker\.session\.timeout\.ms/,
  ],
  [
    'a sweep over a setting of a role that does not read it',
    ['sweep', 'none', '--set', 'controller:replica.lag.time.max.ms=4000,5000'],
    /only brokers use this setting; set broker:replica\.lag\.time\.max\.ms/,
  ],
  [
    'an experiment file that does not find the library',
    ['run', file('far.ts', "import { intact } from './nowhere/index.ts'; export default intact")],
    /far\.ts cannot be loaded: .*; import from 'kafka-chaos'/,
  ],
  ['a folder instead of an experiment file', ['run', folder], /is a folder; specify a file in it/],
  [
    'an experiment file in the encoding of Windows',
    ['run', file('ansi.ts', Buffer.from("export default { name: 'größer' }", 'latin1'))],
    /ansi\.ts is not UTF-8; save the file as UTF-8/,
  ],
  [
    'a duration with a unit',
    ['run', 'none', '--client', 'java', '--set', 'producer:linger.ms=4s', '--dry-run'],
    /linger\.ms=4s: expected a whole number of milliseconds/,
  ],
  [
    'an option of another command',
    ['clients', '--explain'],
    /"clients" has no option --explain; it is an option of "run"/,
  ],
  ['a broken experiment file', ['run', file('broken.ts', 'export default {')], /broken\.ts cannot be loaded/],
  [
    'an experiment file with a wrong field',
    ['run', file('wrong.ts', 'export default { name: "x" }')],
    /wrong\.ts: shows/,
  ],
  [
    'a results folder that cannot be created',
    ['run', 'none', '--out', join(file('a-file', ''), 'sub')],
    /cannot be written/,
  ],
  ['an unknown mode', ['run', 'none', '--mode', 'raft'], /--mode raft is unknown/],
  ['a space after a comma', ['run', 'none', '--mode', 'zk,', 'kraft'], /do not put a space after a comma/],
  ['an experiment without "run"', ['kill-leader', '--keep'], /run it: npm run chaos -- run kill-leader/],
  ['a file without "run"', ['./mine.ts'], /run it: npm run chaos -- run \.\/mine\.ts/],
  ['a fault duration of zero', ['run', 'pause-leader', '--fault-for', '0s'], /from 1ms to 24h/],
  [
    'a fault duration for several faults',
    ['run', 'pause-leader', 'leader-pauses', '--fault-for', '5s'],
    /duration of leader-pauses cannot be changed/,
  ],
  [
    'a fault duration that fits no experiment of a suite',
    ['run', '--suite', 'replacements', '--fault-for', '5s'],
    /never comes back.*no experiment of the suite replacements/,
  ],
  ['a suite without --suite', ['run', 'extended'], /extended is a suite; use --suite extended/],
  ['a suite without "run"', ['extended'], /run it: npm run chaos -- run --suite extended/],
  [
    'an option before the command',
    ['--mode', 'kraft', 'run', 'kill-leader'],
    /put the command before its options: npm run chaos -- run --mode …/,
  ],
  ['a cluster of the user', ['run', 'none', '--bootstrap-server=a:9092'], /then use "run --cluster"/],
  ['the brokers of the user', ['up', '--brokers', 'a:9092'], /not an address; to test an existing cluster/],
  [
    'two folders of nights',
    ['trend', 'kill-leader', 'a', '--results', 'b'],
    /--results and the positional argument specify the same thing/,
  ],
  ['an empty argument', ['list', ''], /there is no "" to list/],
  [
    'two clusters to remove',
    ['down', 'a', '--cluster', 'b'],
    /--cluster and the positional argument specify the same thing/,
  ],
  ['no experiment', ['run'], /specify an experiment, such as/],
  [
    'a suite that does not exist',
    ['run', '--suite', 'weekly'],
    /--suite weekly is unknown; choose one of core, essentials, operations/,
  ],
  ['an invalid shard', ['run', 'none', '--shard', '3/2'], /--shard 3\/2 is not valid/],
  [
    'a report of a folder without results',
    ['report', folder],
    /contains no results: it has neither a suite\.json nor a run\.json/,
  ],
  ['runs for claims without --out', ['claims', '--run'], /add --out FOLDER/],
  ['an invalid count', ['run', 'none', '--brokers', 'many'], /--brokers many/],
  ['fewer brokers than replicas', ['run', 'none', '--brokers', '2'], /needs 3 brokers/],
  [
    'a negative latency',
    [
      'run',
      step(
        'negative',
        "{ do: 'inject', fault: 'latency', target: { link: 'a->b' }, with: { latencyMs: -5 } }",
      ),
    ],
    /negative\.ts: method\.0\.with\.latencyMs: must be more than 0, not -5/,
  ],
  [
    'a fault that does not exist',
    ['run', step('meteor', "{ do: 'inject', fault: 'meteor', target: { leaderOf: 0 } }")],
    /method\.0\.fault: "meteor" is not a known fault; "npm run chaos -- list faults"/,
  ],
  [
    'a target that does not exist',
    ['run', step('moon', "{ do: 'inject', fault: 'kill', target: 'moon' }")],
    /method\.0\.target: must be a node target; "npm run chaos -- list targets"/,
  ],
  [
    'a node that does not exist',
    ['run', step('ninth', "{ do: 'inject', fault: 'kill', target: { node: 'broker-9' } }")],
    /there is no node "broker-9"/,
  ],
  [
    'a ZooKeeper fault in KRaft',
    ['run', step('keeper', "{ do: 'inject', fault: 'kill', target: 'zookeeper-leader' }"), '--mode', 'kraft'],
    /the ZooKeeper leader cannot be a target: there is no such node in kraft mode/,
  ],
  [
    'a KRaft fault with ZooKeeper',
    ['run', step('strike', "{ do: 'inject', fault: 'unregister', target: { leaderOf: 0 } }"), '--mode', 'zk'],
    /unregister: brokers can be unregistered only in KRaft/,
  ],
  [
    'a target with more nodes than the cluster has',
    ['run', step('many', "{ do: 'inject', fault: 'pause', target: { any: 4, of: 'broker' } }")],
    /4 of the broker nodes cannot be a target: the cluster has only 3 of these nodes/,
  ],
  [
    'links that do not exist',
    [
      'run',
      step('shut', "{ do: 'inject', fault: 'cut', target: { from: 'clients', to: { allOf: 'quorum' } } }"),
    ],
    /there is no such link in \S+ mode/,
  ],
  [
    'an unknown client library',
    ['run', 'none', '--client', 'kafka-python'],
    /--client kafka-python is unknown; choose one of kafkajs, platformatic, librdkafka, java/,
  ],
  [
    'a client library that is not installed',
    ['run', 'none', '--client', 'librdkafka', '--dry-run'],
    /--client librdkafka needs a package: run "npm install/,
  ],
  [
    'in a dry run, a setting that no client has',
    ['run', 'none', '--client', 'kafkajs', '--set', 'producer:linger.ms=5', '--dry-run'],
    /--set producer:linger\.ms: none of the selected clients supports this setting/,
  ],
  [
    'in a dry run of a sweep, settings that no client reads',
    ['sweep', 'none', '--set', 'producer:linger.ms=5,50', '--dry-run'],
    /no client library in this run produces records; add one with --client/,
  ],
  ['unknown acks', ['run', 'none', '--acks', '2'], /--acks 2 is unknown; choose one of all, 1, 0/],
  ['a sweep without experiments', ['sweep'], /specify an experiment or --study/],
  ['a sweep with an empty value', ['sweep', 'none', '--set', 'broker:a='], /a value is empty/],
  [
    'a sweep of two modes',
    ['sweep', 'none', '--set', 'broker:a=1', '--mode', 'zk,kraft'],
    /sweep works with one mode at a time/,
  ],
  [
    'a study and settings',
    ['sweep', '--study', 'zookeeper-session-timeout', '--set', 'broker:a=1'],
    /not both/,
  ],
  ['two targets', ['upgrade', '--from', 'zk', '--to', '4.4.0', '--then', '4.3.1'], /contradicts --then/],
  ['a downgrade', ['upgrade', '--from', '4.3.1', '--to', '3.9.2'], /is newer than --to 3\.9\.2/],
  [
    'an upgrade with ZooKeeper, but without the present version',
    ['upgrade', '--from', 'zk', '--to', '3.9.2'],
    /use --mode zk and give your version to --from/,
  ],
  ['"up" in a migration mode', ['up', '--mode', 'zk-to-kraft'], /only for migrations/],
  [
    'a migration on a version without ZooKeeper',
    ['upgrade', '--from', 'zk', '--to', 'kraft', '--kafka', '4.3.1'],
    /has no ZooKeeper mode/,
  ],
  [
    'a rollback after the last phase of a migration',
    ['upgrade', '--from', 'zk', '--to', 'kraft', '--rollback-after', 'finalized'],
    /cannot be rolled back; choose one of controllers, /,
  ],
  [
    'a fault in an unknown phase',
    ['upgrade', '--from', 'zk', '--to', 'kraft', '--fault-in', 'copid=kill:broker'],
    /no phase "copid"/,
  ],
  [
    'a file of topics that does not exist',
    ['upgrade', '--from', 'zk', '--to', 'kraft', '--topics', 'nowhere.txt'],
    /--topics nowhere\.txt: there is no such file/,
  ],
  [
    'a rollback after an unknown phase',
    ['upgrade', '--from', '3.9.2', '--to', '4.3.1', '--rollback-after', 'finalize'],
    /cannot be rolled back; choose one of controllers, brokers/,
  ],
  ['a setting without a role', ['run', 'none', '--set', 'a=b'], /role:key=value/],
])('refuses %s', async (_, args, sentence) => {
  const { status, stdout, stderr } = await execute(args);
  expect(stderr).toMatch(sentence);
  expect(status).toBe(64);
  expect(stdout).toBe('');
});

test('a dry run shows the targets, the same for the same seed', async () => {
  const dryRun = async (seed: string) =>
    (await execute(['run', 'random-faults', 'kill-leader', '--dry-run', '--seed', seed])).stdout;
  const one = await dryRun('5');
  expect(one).toContain('kill: the leader of partition 0');
  expect(await dryRun('5')).toBe(one);
  expect(await dryRun('6')).not.toBe(one);
});

test('a dry run names the runs that would be refused, if others can start', async () => {
  const args = ['run', 'none', 'safe-producers', '--mode', 'kraft', '--set', 'producer:linger.ms=5'];
  const { status, stdout } = await execute([...args, '--dry-run']);
  expect(status).toBe(2);
  expect(stdout).toMatch(/^none kraft with .*\n\n {2}cannot start: --set producer:… has no effect/ms);
  expect(stdout).toMatch(/^safe-producers kraft with .*\n\n {2}boot /ms);
});

test('accepts a minor release, and modes as reports name them', async () => {
  const args = ['run', 'kill-leader', '--mode', 'ZooKeeper,KRaft', '--kafka', '3.8', '--dry-run'];
  const { stdout } = await execute(args);
  expect(stdout).toMatch(/^kill-leader zk: .* Kafka 3\.8\.1\n.*^kill-leader kraft: /ms);
});

test('lists the runs that claims still need, in the requested mode', async () => {
  const findMissing = (mode: string) =>
    execute(['claims', 'results/reference/upgrade', '--run', '--dry-run', '--mode', mode]);
  const { status, stdout, stderr } = await findMissing('zk-to-kraft');
  expect(status, stderr).toBe(0);
  expect(stdout).toMatch(/^migration-rollback-dual-write zk-to-kraft/m);
  expect(stdout).not.toContain('kill-leader kraft');
  expect(stdout).toMatch(/\n30 runs, .* Nothing was started\.\n$/);
  expect((await findMissing('kraft-combined')).status).toBe(64);
});

test('refuses a command whose options npm has kept: without --dry-run, it would boot clusters', async () => {
  vi.stubEnv('npm_lifecycle_event', 'chaos');
  vi.stubEnv('npm_config_dry_run', 'true');
  const { status, stderr } = await execute(['run', 'kill-leader']);
  expect(status).toBe(64);
  expect(stderr).toMatch(
    /npm treated --dry-run as its own option and did not pass it to kafka-chaos; put "--" before the command: .* run …/,
  );
});

test('does not mind --yes of npm, which many machines set', async () => {
  vi.stubEnv('npm_lifecycle_event', 'chaos');
  vi.stubEnv('npm_config_yes', 'true');
  const { status, stderr } = await execute(['run', 'kill-leader', '--dry-run']);
  expect(status, stderr).toBe(0);
});

test('the security of --broker-config decides which faults an upgrade can have', async () => {
  const upgrade =
    'upgrade --from 3.9.2 --to 4.3.1 --fault-in brokers=wrong-certificate:broker-1 --dry-run'.split(' ');
  expect((await execute(upgrade)).stderr).toContain('the brokers have no certificates');
  const secured = await execute([
    ...upgrade,
    '--broker-config',
    file('tls.properties', 'listeners=SSL://:9093'),
  ]);
  expect(secured).toMatchObject({ status: 0, stdout: expect.stringContaining('with cluster:security=SSL') });
});

test('extended skips its service experiment for an application that is no service', async () => {
  const app = ['--service-command', 'true', '--service-health', 'http://127.0.0.1:3000/health'];
  const { status, stderr } = await execute(['run', '--suite', 'extended', ...app, '--dry-run']);
  expect(status).toBe(0);
  expect(stderr).toMatch(
    /skipped .*kafkajs-service-dies-before-commit.*because experiments that check the records/,
  );
});

test('a suite names an experiment of the user that needs another mode, but not its own', async () => {
  const args = ['run', 'migration', '--suite', 'core', '--mode', 'kraft', '--dry-run'];
  const { status, stderr } = await execute(args);
  expect(status).toBe(0);
  expect(stderr.match(/skipped .* runs only in .* mode/g)).toEqual([
    'skipped migration, because it runs only in zk-to-kraft mode',
  ]);
});

describe.each([
  'run kill-leader --mode kraft --kafka 3.9.2',
  'sweep kill-leader --kafka 3.9.2 --set controller:broker.session.timeout.ms=4000,9000',
  'bisect kill-leader --good 3.9.2 --bad 4.4.0',
  'explore --kafka 3.9.2 --seed 1',
  'upgrade --from 3.9.2 --to 4.4.0',
])('the dry run of %s', (command) => {
  test.each([
    ['--load 10MB/s --capacity 5MB/s', "needs 10 MB/s of each broker's network"],
    ['--client java --set consumer:group.protocol=consumer', 'group.protocol=consumer needs Kafka 4.0'],
    ['--client java-share', 'java-share needs Kafka 4.2'],
  ])('refuses %s', async (options, reason) => {
    const { status, stderr } = await execute(`${command} ${options} --dry-run`.split(' '));
    expect(stderr).toContain(reason);
    expect(status).toBe(64);
  });
});

test.each([
  ['kraft', /not 3.9.2; remove the setting, or use Kafka [\d.]+$/],
  ['zk', /in zk mode; remove the setting, or use Kafka [\d.]+ with --mode kraft$/],
])('the refusal of the new group protocol in %s mode names only what must change', async (mode, message) => {
  const line = `run kill-leader --client java --set consumer:group.protocol=consumer --kafka 3.9 --mode ${mode}`;
  const { stderr } = await execute(`${line} --dry-run`.split(' '));
  expect(stderr.replaceAll(/\s+/g, ' ').trim()).toMatch(message);
});

const parallelApps = '--parallel 2 --service-command ./shop --service-health http://127.0.0.1:3000/health';
const newGroups = 'kill-leader --client java --set consumer:group.protocol=consumer';
const preview = '--set broker:group.coordinator.rebalance.protocols=classic,consumer';

test.each([
  [`run kill-leader ${parallelApps}`, 64, 'cannot be parallel'],
  [`sweep kill-leader --set broker:num.io.threads=4,8 ${parallelApps}`, 64, 'cannot be parallel'],
  [`clients ${newGroups} --mode zk`, 64, 'not 3.9.2 in zk mode'],
  [`run ${newGroups} --mode kraft`, 0, 'Nothing was started'],
  [`run ${newGroups} --mode kraft --kafka 3.9.2 ${preview}`, 0, 'Nothing was started'],
  ['run kill-leader --load 4MB/s --capacity 5MB/s --load-consumers 4', 64, 'needs 8 MB/s'],
  ['run kill-leader --load 8MB/s --capacity 5MB/s --brokers 6', 0, 'Nothing was started'],
  ['run end-txn-late-v2 --kafka 3.9.2', 64, 'transaction protocol version 2 needs Kafka 4.0'],
  ['run --suite requests --kafka 3.9.2', 0, 'skipped end-txn-late-v2'],
])('the dry run of %s exits with %i', async (command, expected, text) => {
  const { status, stdout, stderr } = await execute(`${command} --dry-run`.split(' '));
  expect(stderr + stdout).toContain(text);
  expect(status).toBe(expected);
});

test('the dry run of a migration fails for brokers with generated ids', async () => {
  const brokers = file('generated-ids.properties', 'broker.id=-1');
  const { status, stdout } = await execute([
    ...'upgrade --from zk --to kraft --dry-run --broker-config'.split(' '),
    brokers,
  ]);
  expect(stdout).toContain('+broker.id.generation.enable=false');
  expect(status).toBe(1);
});
