/** Every kind of input, output and start of a service: what a night plans, and what it refuses. */
import { existsSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { enterProject } from '../../session/project/in-project.ts';
import { execute } from './execute.ts';

vi.mock('../../../src/features/service/compose/command.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  runCompose: async () => '',
  readComposeFile: async () => ({
    name: 'shop',
    services: { kafka: { image: 'apache/kafka:4.4.0' }, app: { image: 'app' }, db: { image: 'postgres' } },
  }),
}));

const starts = {
  command: ['service-command: sleep 9'],
  compose: ['compose: compose.yaml', 'service: app'],
  'compose with a store': ['compose: compose.yaml', 'service: app', 'store: db'],
};
type Start = keyof typeof starts;

const inputs = {
  topic: () => 'input: orders',
  'two topics': () => 'input: [orders, payments]',
  http: (start: Start) => `input: http://${start === 'command' ? '127.0.0.1' : 'app'}:8080/orders`,
  command: (start: Start) => `input-command: '${start === 'command' ? '' : 'app: '}echo {id}'`,
};
const query = (start: Start) => `output-command: '${start === 'command' ? '' : 'db: '}cat ids'`;
const outputs = {
  topic: () => ['output: invoices'],
  command: (start: Start) => [query(start)],
  both: (start: Start) => ['output: invoices', query(start)],
};

const keysOf = <T extends object>(table: T) => Object.keys(table) as (keyof T)[];
const kinds = keysOf(starts).flatMap((start) =>
  keysOf(inputs).flatMap((input) => keysOf(outputs).map((output) => ({ start, input, output }))),
);
type Kind = (typeof kinds)[number];

function enter(lines: string[]): void {
  enterProject({
    'kafka-chaos.yaml': ['mode: kraft', ...lines].join('\n'),
    'compose.yaml': 'services: {}',
    'check.ts': 'export default { check: () => [] };',
  });
}
const describeService = ({ start, input, output }: Kind): string[] => [
  ...starts[start],
  inputs[input](start),
  ...outputs[output](start),
];

/** No engine listens in these tests, so a real run that refuses nothing ends when it looks for one. */
async function runBoth(...args: string[]) {
  const dry = await execute(['run', ...args, '--dry-run']);
  const real = await execute(['run', ...args, '--out', 'out']);
  if (dry.status === 0) {
    expect(real.status).toBe(2);
    expect(real.stderr).toContain('cannot connect to Docker');
    // Both have skipped the same experiments.
    expect(real.stderr).toContain(dry.stderr.split('not checked:')[0]);
  } else {
    expect(real).toEqual(dry);
    expect(existsSync('out')).toBe(false);
  }
  const names = /if all pass:\n((?: .*\n)+)/.exec(dry.stdout)?.[1]?.match(/[\w-]+/g) ?? [];
  return { status: dry.status, said: dry.stderr.replaceAll(/\s+/g, ' '), names };
}

const ofKafka = [
  ...['add-latency', 'broker-crashes', 'broker-hangs', 'broker-is-cut-off', 'brokers-restart'],
  'broker-misses-changes',
  ...['controller-crashes', 'disk-is-full', 'disk-is-slow', 'drop-quorum', 'not-enough-replicas'],
  'follower-falls-behind',
  'all-brokers-crash',
  'stalled-disk',
];
const ofEveryService = [
  ...['service-crashes', 'service-is-deployed', 'service-dies-before-commit', 'service-starts-without-kafka'],
  ...['broker-stops-while-idle', 'coordinator-crashes', 'coordinator-is-slow'],
  ...['fetch-is-rejected', 'instance-joins-and-leaves', 'service-restarts-at-rest'],
];
const ofConsumers = [
  ...['record-is-invalid', 'records-are-unusual', 'offsets-are-out-of-range'],
  ...['partitions-are-added', 'leaders-move-during-backlog'],
];

function listExpected({ start, input, output }: Kind): string[] {
  // Between an API and a store, Kafka is of use only if a consumer reads it.
  const readsTopic = input.includes('topic') || output !== 'topic';
  const canStopStore = start === 'compose with a store';
  // Only a Compose project can be cut off from its store.
  const canHoldOutput = output !== 'command' || start !== 'command';
  // What takes requests or commands has to write them to a topic.
  const writesTopic = output !== 'command' || !input.includes('topic');
  return [
    ...ofKafka,
    ...ofEveryService,
    ...(readsTopic ? ofConsumers : []),
    ...(canStopStore ? ['store-is-away', 'store-hangs', 'store-stays-away'] : []),
    ...(writesTopic ? ['send-is-rejected'] : []),
    ...(canHoldOutput ? ['service-dies-before-output'] : []),
  ];
}

describe.each(kinds)('started by $start, with input: $input, and output: $output', (kind) => {
  test('a night has the experiments that can hit it', async () => {
    enter(describeService(kind));
    const { status, said, names } = await runBoth();
    expect(status, said).toBe(0);
    expect(names.toSorted()).toEqual(listExpected(kind).toSorted());
  });

  test('a check function needs topics at both ends', async () => {
    enter([...describeService(kind), 'record: check.ts']);
    const { status, said } = await runBoth('service-crashes');
    const hasOnlyTopics = kind.input.includes('topic') && kind.output === 'topic';
    expect(status, said).toBe(hasOnlyTopics ? 0 : 64);
    expect(said.includes('a "check" function needs topics')).toBe(!hasOnlyTopics);
  });
});

test.each([
  ['no service', [], [...ofKafka, 'client-crashes', 'coordinator-crashes']],
  ['a health check', ['service-command: sleep 9', 'service-health: http://127.0.0.1:1/'], ofKafka],
  [
    'a built-in service',
    ['built-in-service: kafkajs-loop'],
    [...ofKafka, ...ofEveryService, ...ofConsumers, 'service-dies-before-output', 'send-is-rejected'],
  ],
])('a night with %s', async (_, lines, expected) => {
  enter(lines);
  const { names, said } = await runBoth();
  expect(names.toSorted(), said).toEqual(expected.toSorted());
});

const relay = ['service-command: sleep 9', 'input: orders', 'output: invoices'];

test.each([
  [['input: orders', 'output: invoices'], '--input requires --service-command'],
  [['input-command: echo {id}', 'output: invoices'], '--input-command requires --service-command'],
  [['service-command: sleep 9', 'input-command: echo {id}'], '--output or --output-command is required'],
  [[...relay.with(2, 'output-command: cat totals'), 'record: check.ts'], 'use --results instead'],
  [[...relay.slice(0, 2), 'record: check.ts'], 'a "check" function needs an output'],
  [[...relay, 'results: sums'], 'must be last-per-key, count-per-key, sum-per-key'],
  [[...relay, 'results: sum-per-key'], 'requires {amount} in --record'],
  [[...relay, 'results: last-per-key', "record-key: '{uuid}'"], 'requires {key} in --record'],
  [[...relay, 'results: 2-per-input', 'output-command: cat ids'], 'requires either one topic'],
  [['service-command: sleep 9'], 'requires either --service-health'],
  [['compose: compose.yaml', 'service: app'], '--compose requires --input'],
  [[...starts.compose.with(1, 'service: ap'), ...relay.slice(1)], 'has no service ap'],
  [relay.with(1, `input: http://127.0.0.1:1/?token=\${UNSET_TOKEN}`), 'UNSET_TOKEN, which is not set'],
  [[...relay, 'record: missing.json'], 'there is no file'],
  [['client: kafkajs@b'], 'zone b, which the cluster does not have'],
  [['client: kafkajs', 'set: [producer:lingre=5]'], 'none of the selected clients supports this setting'],
  [['set: [zookeeper:tickTime=500]'], 'a cluster in kraft mode has no zookeeper'],
])('both refuse %j', async (lines, reason) => {
  enter(lines);
  const { status, said } = await runBoth('broker-crashes');
  expect(status).toBe(64);
  expect(said).toContain(reason);
});

test('a consumer without an output gets the night, except what only its results could show', async () => {
  enter(relay.slice(0, 2));
  const { names, said } = await runBoth();
  expect(names, said).toContain('service-crashes');
  expect(names).not.toContain('service-dies-before-output');
});

test('a dry run refuses a missing program, as the run does', async () => {
  enter(['service-command: ./relay', ...relay.slice(1)]);
  const stderr = expect.stringMatching(/your service cannot start: \S+relay does\s+not\s+exist/);
  for (const args of [['run', '--dry-run'], ['run']])
    expect(await execute(args)).toMatchObject({ status: 2, stderr });
});

test('without the image, a dry run says that it has not checked the settings', async () => {
  enter(['set: [broker:num.io.thread=3]']);
  expect((await runBoth('broker-crashes')).said).toContain(
    'not checked: whether Kafka 4.4.0 accepts your settings',
  );
});
