import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';
import { soundTopicOptions } from '../../judge/timeouts/known-setup.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-timeouts-'));
afterAll(() => rmSync(folder, { recursive: true }));

function save(name: string, text: string) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function recommendPlainly(options: string) {
  const result = await execute(['recommend', ...options.split(' '), '--verbose']);
  return { ...result, prose: result.stdout.replaceAll(/\s+/g, ' ') };
}

/** With an objective, the team has sound topics and a known pause. */
function recommend(options: string): ReturnType<typeof recommendPlainly> {
  if (!options.includes('--max-outage')) return recommendPlainly(options);
  const pause = options.includes('--longest-pause') ? [] : ['--longest-pause', '2s'];
  return recommendPlainly([options, ...pause, ...soundTopicOptions].join(' '));
}

test('an objective of 1 s is refused with the failure that prevents it, and with what is possible', async () => {
  const { status, prose } = await recommend('--max-outage 1s');
  expect(status).toBe(1);
  expect(prose).toMatch(/The outage is longest if a .*: .* specify --max-outage [\d.]+s or more/);
  expect(prose).not.toContain('--set consumer');
});

test('nothing changes if the defaults meet the objective', async () => {
  const { status, prose } = await recommend('--max-outage 2m');
  expect(status).toBe(0);
  expect(prose).toMatch(/^No change is needed/);
  expect(prose).toContain('--set consumer:session.timeout.ms=45000');
});

test.each([
  ['java', /^ {2}request\.timeout\.ms=\d+$/m],
  ['spring', /^ {2}spring\.kafka\.consumer\.properties\.session\.timeout\.ms=\d+$/m],
  ['librdkafka', /^ {2}socket\.timeout\.ms=\d+$/m],
  ['kafkajs', /^ {2}sessionTimeout: \d+,$/m],
])('the lines for %s have its spelling', async (client, line) => {
  expect((await recommend(`--max-outage 20s --client ${client}`)).stdout).toMatch(line);
});

test.each([
  ['request.timeout.ms', 'request.timeout.ms of producers is 30000 now.'],
  ['request.timeout.ms --max-outage 20s --client librdkafka', 'Set socket.timeout.ms of producers to'],
  ['delivery.timeout.ms --max-outage 20s', 'Keep delivery.timeout.ms of producers at 120000.'],
  ['broker.session.timeout.ms', 'Writes unavailable, by broker.session.timeout.ms'],
  ['broker.session.timeout.ms --max-outage 12s', 'Set broker.session.timeout.ms of controllers to'],
])('the name of a setting is an argument: %s', async (options, answer) => {
  expect(await recommend(options)).toMatchObject({ status: 0, prose: expect.stringContaining(answer) });
});

test.each([
  ['reqest.timeout.ms', 'request.timeout.ms'],
  ['--max-outage 20s --client brod', 'specify one of java'],
  ['--max-outage 20s --mode zk,kraft', 'timeouts differ by mode'],
  ['--max-outage 20s --set broker:replica.lag.time.max.ms=10s', 'must be a whole number'],
  ['broker-session-timeout --client java', '--client does not apply'],
])('%s is refused', async (options, reason) => {
  expect(await recommend(options)).toMatchObject({ status: 64, stderr: expect.stringContaining(reason) });
});

test('with a project file, it starts from the values of the team and shows only changes', async () => {
  save(
    'server.properties',
    'zookeeper.connect=zk:2181\nreplica.lag.time.max.ms=8000\ndefault.replication.factor=3\nmin.insync.replicas=2\n',
  );
  save('application.yml', 'spring:\n  kafka:\n    producer:\n      retries: 3\n');
  const file = save(
    'kafka-chaos.yaml',
    'broker-config: server.properties\nclient-config: application.yml\nmax-outage: 20s\nlongest-pause: 3s\n',
  );
  const { prose } = await recommend(`--config ${file}`);
  expect(prose).toContain('pauses of up to 3.0 s');
  expect(prose).toContain('zookeeper.session.timeout.ms=');
  expect(prose).toMatch(/Was 3\. .* spring\.kafka\.producer\.properties\.retries=\d{3}/);
  expect(prose).not.toContain('replica.lag.time.max.ms');
});

test('the test command also works in a project whose test cluster has one broker', async () => {
  const file = save('one-broker.yaml', 'brokers: 1\nmode: kraft-combined\n');
  const { stdout } = await recommend(`--config ${file} --max-outage 20s`);
  expect(await execute([...readProofCommand(stdout), '--dry-run'])).toMatchObject({ status: 0 });
});

test('kafkajs gets no promise for a broker that hangs, and is tested with its own services', async () => {
  const { status, stdout } = await recommend('--max-outage 70s --client kafkajs --expect exactly-once');
  expect(status).toBe(1);
  expect(stdout).toMatch(/^No timeout limits the outage if a broker hangs/);
  const planned = await execute([...readProofCommand(stdout), '--dry-run', '--verbose']);
  expect(planned.stdout).toContain('kafkajs-transactions');
  expect(planned.stdout).not.toContain('java-');
});

test('a study does not read the project file', async () => {
  const file = save('strict.yaml', 'max-outage: 1s\n');
  expect(await recommend(`broker-session-timeout --config ${file}`)).toMatchObject({ status: 0, stderr: '' });
});

test("librdkafka's own request.timeout.ms does not count as its socket timeout", async () => {
  const file = save('client.properties', 'request.timeout.ms=12000\n');
  const { prose } = await recommend(`socket.timeout.ms --client librdkafka --client-config ${file}`);
  expect(prose).toContain('socket.timeout.ms of producers is 60000 now.');
});

test('with the new group protocol, the brokers get the session timeout and its lower limit', async () => {
  const { stdout } = await recommend('--max-outage 20s --set consumer:group.protocol=consumer');
  expect(stdout).toMatch(
    /group\.consumer\.session\.timeout\.ms=(\d+)\n.*group\.consumer\.min\.session\.timeout\.ms=\1\n/s,
  );
  expect(stdout).not.toMatch(/[ :]session\.timeout\.ms/);
});

test.each(['--mode kraft', '--mode zk', '--mode kraft-combined', '--client kafkajs'])(
  'run accepts the printed command, and pauses for the stated time: %s',
  async (options) => {
    const advice = await recommend(`--max-outage 20s --longest-pause 3.3s ${options}`);
    const { status, stdout, stderr } = await execute([
      ...readProofCommand(advice.stdout),
      '--dry-run',
      '--verbose',
    ]);
    expect(status, stderr).toBe(0);
    expect(stderr).not.toContain('skipped');
    expect(stdout).toContain('wait 3.3 s');
  },
);

/** Adds the lines for clients to the file, as a user would, and asks again. */
async function follow(name: string, text: string, options = '') {
  // Spring reads all of its files in a folder.
  const path = join(basename(mkdtempSync(join(folder, 'client-'))), name);
  const ask = `--max-outage 15s --longest-pause 3s --client-config ${save(path, text)}${options}`;
  const { stdout } = await recommend(ask);
  const forClients = stdout.slice(stdout.search(/^(Producers|Consumers)/m));
  const lines = Array.from(forClients.matchAll(/^ {2}([\w.]+=\w+)$/gm), ([, line]) => line!);
  save(path, `${text}\n${lines.join('\n')}\n`);
  return { lines, stdout, again: (await recommend(ask)).stdout };
}

const streams = 'processing.guarantee=exactly_once_v2\ncommit.interval.ms=30000\nsession.timeout.ms=90000';
const ofSpringStreams = (text: string) => text.replaceAll(/^/gm, 'spring.kafka.streams.properties.');

test.each([
  ['streams.properties', `application.id=orders\n${streams}`, ''],
  ['main.properties', 'application.id=orders\nmain.consumer.heartbeat.interval.ms=20000', ''],
  ['connect.properties', 'consumer.session.timeout.ms=60000\nproducer.request.timeout.ms=60000', ''],
  ['application.properties', ofSpringStreams(streams), ''],
  ['application.properties', 'spring.kafka.streams.application-id=orders', ''],
  [
    'blocking.properties',
    'transactional.id=t\nproducer.max.block.ms=1000\nconsumer.retry.backoff.ms=9000',
    '',
  ],
  [
    'derived.properties',
    'producer.transactional.id=t\nproducer.transaction.timeout.ms=20000',
    ' --client librdkafka',
  ],
  ['delivery.properties', 'transactional.id=t\nproducer.message.timeout.ms=10000', ' --client librdkafka'],
])(
  'after the lines have been added to %s, its clients need no further change',
  async (name, text, options) => {
    const { lines, again } = await follow(name, text, options);
    expect(lines).not.toEqual([]);
    expect(new Set(lines.map((line) => line.split('=')[0])).size).toBe(lines.length);
    expect(again).toMatch(/^Brokers/m);
    expect(again).not.toMatch(/^(Producers|Consumers)/m);
  },
);

test('Kafka Streams gets its own keys and defaults, and commits within the transaction timeout', async () => {
  const { lines, stdout } = await follow('application.properties', ofSpringStreams(streams));
  const values = Object.fromEntries(lines.map((line) => line.replace(ofSpringStreams(''), '').split('=')));
  expect(stdout).toContain('You have raised commit.interval.ms to 30000');
  expect(Number(values['commit.interval.ms'] ?? 30_000)).toBeLessThan(
    Number(values['producer.transaction.timeout.ms']),
  );
  expect(stdout).toMatch(/Was 10000\. A transaction outlasts/);
});

test("with the group protocol of Kafka Streams, the brokers get that protocol's settings", async () => {
  const { stdout } = await follow('protocol.properties', 'application.id=orders\ngroup.protocol=streams');
  expect(stdout).toMatch(
    /group\.streams\.session\.timeout\.ms=(\d+)\n.*group\.streams\.min\.session\.timeout\.ms=\1\n/s,
  );
  expect(stdout).not.toContain('consumer.session.timeout.ms');
});

test('commits and retries of the Java client fit the outage', async () => {
  const text = 'transactional.id=t\nmax.block.ms=4000\ndefault.api.timeout.ms=5000\nretry.backoff.ms=9000';
  const { lines } = await follow('java.properties', text);
  expect(lines).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^max\.block\.ms=\d{5}$/),
      expect.stringMatching(/^default\.api\.timeout\.ms=\d{5}$/),
      'retry.backoff.ms=1000',
    ]),
  );
});

test('a file with settings that only librdkafka has gets advice for librdkafka', async () => {
  const file = save('python.properties', 'message.timeout.ms=5000\n');
  const { stdout, stderr } = await recommend(`--max-outage 20s --client-config ${file}`);
  expect(stderr).toContain('the Java client has no message.timeout.ms');
  expect(stdout).toMatch(/^ {2}socket\.timeout\.ms=\d+$/m);
});

test('share consumers get no advice', async () => {
  const file = save('share.properties', 'share.acknowledgement.mode=explicit\n');
  expect(await recommend(`--max-outage 20s --client-config ${file}`)).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('no advice for share consumers'),
  });
});

test.each(['version: 3.9.0, ', 'version: 4.0.0, ', ''])(
  'Strimzi with %j gets no advice that relies on a setting that its operator may ignore',
  async (version) => {
    const file = save(
      'kafka.yaml',
      `apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: a}\nspec: {kafka: {${version}listeners: [{name: plain, port: 9092, tls: false}]}}\n`,
    );
    const { prose } = await recommend(`--max-outage 10s --broker-config ${file}`);
    expect(prose).toContain('Strimzi ignores them before version 0.48');
    expect(prose).not.toMatch(/broker\.(session\.timeout|heartbeat\.interval)\.ms: /);
  },
);

test('the cost of a shorter heartbeat interval says that it is a request timeout, too', async () => {
  const { prose } = await recommend('--max-outage 10s --mode kraft --longest-pause 2s');
  expect(prose.replaceAll('# ', '')).toMatch(
    /request timeout of a heartbeat.* broker\.heartbeat\.interval\.ms=/,
  );
});

test.each([
  ['4.1.0', ''],
  ['4.0.0', ' --advice-for all'],
])('Strimzi with Kafka %s%s gets the session of its brokers as YAML', async (version, option) => {
  const file = save(
    'kafka.yaml',
    `apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: a}\nspec: {kafka: {version: ${version}, listeners: [{name: plain, port: 9092, tls: false}]}}\n`,
  );
  const { prose } = await recommend(`--max-outage 10s --broker-config ${file}${option}`);
  expect(prose.replaceAll('# ', '')).toContain('before version 0.48. broker.session.timeout.ms: 3500');
});

test.each([
  ['java', 'transaction.timeout.ms=600000'],
  ['java', 'processing.guarantee=exactly_once_v2\nproducer.transaction.timeout.ms=40000'],
  ['librdkafka', 'transactional.id=t\ntransaction.timeout.ms=600001'],
])('a raised transaction timeout is kept, with its cost: %s, %j', async (client, text) => {
  const file = save('raised.properties', text);
  const { status, prose } = await recommend(`--max-outage 20s --client ${client} --client-config ${file}`);
  expect(prose.match(/transaction\.timeout\.ms=\d+/g)).toEqual(text.match(/transaction\.timeout.*/g));
  expect(prose).toMatch(
    /does not shorten it\. As a result, .* wait for up to \d.* keep the other outages within/,
  );
  expect(status).toBe(1);
});

test('a raised transaction timeout that fits the objective is no obstacle', async () => {
  const { status, prose } = await recommend('--max-outage 75s --set producer:transaction.timeout.ms=70000');
  expect(prose).not.toContain('Was 70000');
  expect(status).toBe(0);
});

const ask = (option: string, text: string, more = ''): ReturnType<typeof recommend> =>
  recommend(`--max-outage 15s --longest-pause 3s --${option}-config ${save('team.conf', text)}${more}`);

test('a static member keeps its session, and a producer without idempotence gets no more retries', async () => {
  const { stdout, prose } = await ask(
    'client',
    'enable.idempotence=false\nretries=0\ngroup.instance.id=b\nsession.timeout.ms=120000',
  );
  expect(stdout).not.toMatch(/^ {2}(retries|session\.timeout\.ms)=/m);
  expect(prose).toMatch(
    /raised session.timeout.ms to 120000.* As a result, if a consumer crashes.* A lower value has its own cost: a longer silence/,
  );
  expect(prose).toMatch(
    /withholds a change of request.timeout.ms and retries, .* change their order.* writes fail/,
  );
});

test('a crash that blocks writes until the broker is back gets no estimate', async () => {
  const file = save('team.conf', 'default.replication.factor=3\nmin.insync.replicas=3');
  const { prose, status } = await recommendPlainly(`--max-outage 60s --broker-config ${file}`);
  expect(prose).toContain('a broker crashes until it is back');
  expect(status).toBe(1);
});

test.each(['15s', '60s'])(
  'with too few replicas, %s is missed, and no other limit is offered',
  async (limit) => {
    const file = save('team.conf', 'offsets.topic.replication.factor=2\nmin.insync.replicas=2');
    const { prose, status } = await recommendPlainly(`--max-outage ${limit} --broker-config ${file}`);
    expect(status).toBe(1);
    expect(prose).toContain('No limit can be met until each partition has enough replicas');
    expect(prose).not.toMatch(/For a limit that|do not change the exit status/);
  },
);

test('a raised poll interval is kept, and counts in a rebalance', async () => {
  const { prose, status } = await ask('client', 'max.poll.interval.ms=1800000');
  expect(prose).toMatch(
    /As a result, if a rebalance waits for a slow handler, clients wait for up to 18\d\d s/,
  );
  expect(status).toBe(1);
});

test.each([
  ['broker', JSON.stringify({ ServerProperties: btoa('min.insync.replicas=2') }), ''],
  ['client', 'bootstrap.servers=example.aivencloud.com:1\nacks=all', ''],
  ['client', 'acks=all', ' --advice-for clients'],
])(
  'on a managed service, only clients change, and a crash lasts no longer: %s %j',
  async (option, text, more) => {
    const { stdout, prose } = await ask(option, text, more);
    expect(stdout).not.toMatch(/^(Brokers|Controllers)|--set (broker|controller):\S+\.ms=/m);
    expect(prose).toContain(
      'a broker crashes 13.5 s 13.5 s a broker hangs or is cut off 42.0 s 16.5 s (too long)',
    );
    const planned = await execute([...readProofCommand(stdout), '--dry-run']);
    expect(planned).toMatchObject({
      status: 0,
      stdout: expect.not.stringContaining('follower-falls-behind'),
    });
    expect((await ask(option, text, ' --advice-for all')).stdout).toMatch(/^Brokers/m);
  },
);

test('each library gets its own settings, and the cluster gets one set', async () => {
  const { stdout, prose } = await recommend('--max-outage 15s --client java,librdkafka');
  expect(prose).toMatch(
    /Producers \(java\).* request.timeout.ms=.*Producers \(librdkafka\).* socket.timeout.ms=/,
  );
  expect(stdout.match(/^ {2}replica.lag.time.max.ms=/gm)).toHaveLength(1);
});

test("only a team with transactions gets their timeouts, including the brokers' request timeout", async () => {
  expect((await ask('client', 'acks=all')).stdout).not.toContain('transaction.');
  expect((await ask('client', 'transactional.id=t')).prose).toMatch(
    /Brokers .* request.timeout.ms=.* Producers .* transaction.timeout.ms=/,
  );
});

const worker = 'group.id=connect\noffset.storage.topic=offsets\n';

test.each([
  ['session.timeout.ms', 45_000],
  ['consumer.session.timeout.ms', 10_000],
])('with %s=10000, the tasks of a Connect worker have a session of %i ms', async (name, session) => {
  const file = save('worker.properties', `${worker}${name}=10000`);
  const { prose } = await recommend(`session.timeout.ms --client-config ${file}`);
  expect(prose).toContain(`session.timeout.ms of consumers is ${session} now.`);
});

test.each([
  ['enabled', true],
  ['disabled', false],
])('exactly.once.source.support=%s decides whether a worker has transactions', async (value, has) => {
  const file = save('worker.properties', `${worker}exactly.once.source.support=${value}`);
  const { prose } = await recommend(`--max-outage 30s --client-config ${file}`);
  expect(prose.includes('Your files show no transactions')).toBe(!has);
  expect(prose.includes('producer.transaction.timeout.ms=')).toBe(has);
});

test('a Streams application beside the other clients of a Spring file is named as not checked', async () => {
  const advise = async (lines: string) =>
    (await recommend(`--max-outage 30s --client-config ${save('spring.properties', lines)}`)).prose;
  const streams = 'spring.kafka.streams.application-id=totals\n';
  const both = `${streams}spring.kafka.producer.acks=all\n`;
  expect(await advise(streams)).not.toContain('Not checked: your Kafka Streams application');
  expect(await advise(both)).toContain('Not checked: your Kafka Streams application');
  expect(
    await advise(`${both}spring.kafka.streams.properties.processing.guarantee=exactly_once_v2`),
  ).not.toContain('no transactions');
});

test.each(['session.timeout.ms=30000', 'heartbeat.interval.ms=3000', 'partition.assignment.strategy=range'])(
  '%s must be removed only with group.protocol=consumer',
  async (line) => {
    for (const protocol of ['consumer', 'classic']) {
      const file = save('leftover.properties', `group.protocol=${protocol}\n${line}`);
      const { prose } = await recommend(`--max-outage 30s --kafka 4.1 --client-config ${file}`);
      expect(prose.includes(`Remove ${line.split('=')[0]} from`)).toBe(protocol === 'consumer');
    }
  },
);

test.each([
  ['--service-client sarama', 'The settings for sarama are not tested'],
  ['--kafka 4.2 --set consumer:group.protocol=streams', 'no built-in service joins a streams group'],
])('with %s, the command says what it leaves out', async (options, sentence) => {
  expect((await recommend(`--max-outage 40s ${options}`)).prose).toContain(sentence);
});

test('a long commit interval of Kafka Streams is blamed for the outage that it prolongs', async () => {
  const file = save(
    'streams.properties',
    'application.id=totals\nprocessing.guarantee=exactly_once_v2\ncommit.interval.ms=5000\n',
  );
  const { prose } = await recommend(`--max-outage 15s --longest-pause 3s --client-config ${file}`);
  expect(prose).toContain('does not shorten it. As a result, if a consumer crashes in a transaction,');
});
