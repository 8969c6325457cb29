/** The examples for Go and Spring, built as the guide describes, as client programs and as services. */
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { getRunSchema } from '../../../src/judge/formats/run-json.ts';
import { execute, resultsFolder } from '../program.ts';

const examples = mkdtempSync(join(tmpdir(), 'kafka-chaos-examples-'));
const programs = ['go/bin/franz-go', 'go/bin/sarama', 'go/bin/kafka-go', 'spring/spring'];

beforeAll(() => {
  cpSync(join(import.meta.dirname, '../../../docs/examples'), examples, { recursive: true });
  const options = { cwd: examples, env: { ...process.env, CGO_ENABLED: '0' }, stdio: 'inherit' } as const;
  execFileSync('go', ['-C', 'go', 'vet', './...'], options);
  execFileSync('go', ['-C', 'go', 'build', '-o', 'bin/', './...'], options);
  execFileSync('mvn', ['--quiet', '--batch-mode', '--file', 'spring', 'package'], options);
});
afterAll(() => rmSync(examples, { recursive: true }));

async function run(experiment: string, ...args: string[]) {
  const out = resultsFolder();
  const { status, stdout, stderr } = await execute([
    'run',
    experiment,
    '--mode',
    'kraft-combined',
    '--no-retry',
    '--out',
    out,
    ...args,
  ]);
  expect([0, 1], stderr + stdout).toContain(status);
  const [path] = globSync(join(out, '**/run.json'));
  return getRunSchema().parse(JSON.parse(readFileSync(path!, 'utf8')));
}

test('the log of each library names the timeout that delayed it', async () => {
  const timeouts = [
    'consumer:RequestTimeoutOverhead',
    'producer:Net.ReadTimeout',
    'producer:WriteTimeout',
    'producer:request.timeout.ms',
  ];
  const { clients, delays } = await run(
    'frozen-leader',
    ...[
      '--fault-for',
      '45s',
      '--partitions',
      '1',
      '--client',
      programs.map((path) => join(examples, path)).join(','),
    ],
    ...timeouts.flatMap((setting) => ['--set', `${setting}=20000`]),
  );
  const named = delays.flatMap(({ client, does, parts }) =>
    parts.map(({ setting }) => `${client} ${does} ${setting}`),
  );
  expect(named).toEqual(
    expect.arrayContaining([
      'franz_go reads RequestTimeoutOverhead',
      'sarama writes Net.ReadTimeout',
      'kafka_go writes WriteTimeout',
      'spring writes request.timeout.ms',
    ]),
  );
  expect(Object.values(clients).map(({ safety }) => safety.lost)).toEqual([0, 0, 0, 0]);
});

const asService = (command: string) => [
  ...['--service-command', join(examples, command), '--input', 'orders', '--output', 'invoices'],
  ...['--expect', 'at-least-once', '--input-rate', '10', '--patience', '20s'],
];

test.each(programs)('%s loses nothing if it dies before its output is written', async (program) => {
  const { service } = await run(
    'streams-service-dies-before-output',
    ...asService(program),
    '--set',
    'consumer:session.timeout.ms=6000',
  );
  expect(service).toMatchObject({ lost: 0, violations: 0 });
});
