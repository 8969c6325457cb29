/** The example shop without a broker in its Compose file, and with its worker as a command. */
import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../../src/base/run-command.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { createFolder } from '../../jobs/init/folder.ts';
import { resultsFolder } from '../program.ts';
import { copyShop, type Edit, expectExit } from './shop.ts';

const small = ['--brokers', '1', '--input-rate', '10', '--no-retry'];
const useFile = (text: string): Edit[] => [
  ['layout.yaml', '', text],
  ['kafka-chaos.yaml', 'compose.yaml', 'layout.yaml'],
];
const extend = (service: string): string => `extends: { file: compose.yaml, service: ${service} }`;
const volumes = 'volumes: { invoices: }';

test('a project without a broker gets the test cluster, and keeps its own stop_grace_period', async () => {
  const shop = await copyShop(
    ...useFile(`
services:
  db: { ${extend('db')} }
  worker:
    ${extend('worker')}
    depends_on: !reset {}
    environment: { KAFKA: "bus.example.com:29092" }
${volumes}`),
    ['kafka-chaos.yaml', 'http://api:8080/orders', 'orders'],
    ['compose.yaml', 'command: python3 worker.py', '$&\n    stop_grace_period: 1s'],
    [
      'worker.py',
      'consumer.close()',
      'logging.warning("closing"); $&; time.sleep(4); logging.warning("closed")',
    ],
  );
  const out = resultsFolder();
  await expectExit(shop.chaos('run', 'service-is-deployed', ...small, '--out', out), 0);
  expect(readResults(out, 'not run').results[0]!.run!.service).toMatchObject({ violations: 0 });
  const log = readFileSync(globSync(`${out}/**/service-worker.log`)[0]!, 'utf8');
  expect(log.match(/(?<=WARNING:root:)(closing|closed)/g)).toEqual(['closing']);
});

test('a command finds Kafka and the copy of its store at their published ports', async () => {
  const servers = [createServer().listen(0, '127.0.0.1'), createServer().listen(0, '127.0.0.1')];
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const [dbPort, kafkaPort] = servers.map((server) => (server.address() as AddressInfo).port);
  const python = join(createFolder(), 'bin/python');
  await runCommand('python3', ['-m', 'venv', join(python, '../..')]);
  await runCommand(python, ['-m', 'pip', 'install', '--only-binary=:all:', 'confluent-kafka', 'pg8000']);
  const variables = `KAFKA=localhost:${kafkaPort} DATABASE_HOST=localhost DATABASE_PASSWORD=only-for-development`;
  const shop = await copyShop(
    // The API shows that a container beside the command reaches the test cluster too.
    ...useFile(`
services:
  kafka: { image: "apache/kafka:3.9.2", ports: ["${kafkaPort}:9092"] }
  db: { ${extend('db')}, ports: ["${dbPort}:5432"] }
  api: { ${extend('api')}, ports: !reset [] }
${volumes}`),
    ['kafka-chaos.yaml', 'service: worker', `service-command: ${variables} ${python} worker.py`],
    ['worker.py', 'password=', `port=${dbPort}, password=`],
    // The bug: it skips an order that it cannot store.
    ['worker.py', 'time.sleep(1)', 'return'],
    // With a timeout, it would also skip an order while the store is frozen.
    ['worker.py', ', timeout=5', ''],
  );
  const out = resultsFolder();
  const run = () => shop.chaos('run', 'store-is-away', 'service-dies-before-output', ...small, '--out', out);

  const refused = run();
  await expectExit(refused, 64);
  expect((await refused.ended).stderr).toContain(`localhost:${dbPort}`);

  for (const server of servers) server.close();
  await expectExit(run(), 1);
  const runs = readResults(out, 'not run').results.map(({ run }) => run!);
  expect(
    Object.fromEntries(runs.map(({ experiment, service }) => [experiment, service!.violations! > 0])),
  ).toEqual({
    'store-is-away': true,
    'service-dies-before-output': false,
  });
});
