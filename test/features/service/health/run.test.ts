import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { StartError } from '../../../../src/base/errors.ts';
import { startHealthCheck } from '../../../../src/features/service/run/health-check.ts';
import { listProxyGaps } from '../../../../src/judge/numbers/service-health.ts';
import { startClock } from '../../../../src/model/history/clock.ts';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { choosePort } from '../../../choose-port.ts';
import { literalRun } from '../../../judge/literal-results.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-app-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A service that prints the addresses of its brokers, and ends when someone requests /crash. */
const service = (port: number) =>
  `"${process.execPath}" -e "console.log(process.env.KAFKA_BOOTSTRAP_SERVERS); require('http').createServer((request, response) => { if (request.url === '/crash') process.exit(7); response.end('ok'); }).listen(${port}, '127.0.0.1')"`;

function start(command: string, port: number) {
  const entries: Entry[] = [];
  const app = startHealthCheck(startClock(), {
    command,
    health: `http://127.0.0.1:${port}/`,
    intervalMs: 50,
    access: { bootstrapServers: ['a:1', 'b:2'] },
    logFile: join(folder, `${port}.log`),
    record: (entry) => entries.push(entry),
    signal: new AbortController().signal,
  });
  return { app, entries };
}

// The tests run at the same time, because each mostly waits for restarts.
test.concurrent('starts the application with the addresses of the brokers, calls it, and starts it again when it ends', async ({
  expect,
}) => {
  const port = await choosePort();
  const { app, entries } = start(service(port), port);
  const running = await app;
  const listOutcomes = () => entries.flatMap((entry) => (entry.type === 'operation' ? entry.outcome : []));
  await expect.poll(listOutcomes, { timeout: 10_000 }).toContain('ok');
  await fetch(`http://127.0.0.1:${port}/crash`).catch(() => {});
  await expect.poll(() => listOutcomes().join(), { timeout: 10_000 }).toContain('unknown,ok');
  await running.stop();
  await expect(fetch(`http://127.0.0.1:${port}/`)).rejects.toThrow();
  expect(entries).toContainEqual(
    expect.objectContaining({
      kind: 'note',
      what: 'the service exited (exit code 7) and was restarted',
    }),
  );
  expect(new Set(listOutcomes())).toEqual(new Set(['ok', 'unknown']));
  expect(readFileSync(join(folder, `${port}.log`), 'utf8')).toMatch(/^\[[\dT:,-]+\] INFO a:1,b:2\n/);
});

test.concurrent.for([
  ['KafkaJSNumberOfRetriesExceeded: Closed connection', 1],
  ['TypeError: order is undefined', 0],
] as const)('an exit after "%s" leaves %i doubts about the proxy', async ([line, gaps], { expect }) => {
  const port = await choosePort();
  const { app, entries } = start(`echo ${line}; exec ${service(port)}`, port);
  const running = await app;
  await fetch(`http://127.0.0.1:${port}/crash`).catch(() => {});
  const listNotes = () => entries.filter((entry) => entry.type === 'event' && entry.kind === 'note');
  await expect.poll(listNotes, { timeout: 10_000 }).toHaveLength(1);
  await running.stop();
  const run = literalRun();
  run.cluster.images = { toxiproxy: 'kafka-chaos/toxiproxy' };
  expect(listProxyGaps({ ...run, harness: { ...run.harness, notes: listNotes() } })).toHaveLength(gaps);
});

test.concurrent('an application that does not start says why', async () => {
  const port = await choosePort();
  await expect(start('echo no such table; exit 3', port).app).rejects.toThrow(
    new StartError(
      `the service "echo no such table; exit 3" exited 3 times during startup (exit code 3)\nFrom its output: no such table\nLog: ${join(folder, `${port}.log`)}`,
    ),
  );
});

test.concurrent('an application may fail at its first start, because its topics do not exist', async () => {
  const port = await choosePort();
  const flag = join(folder, 'started');
  const { app } = start(`[ -e ${flag} ] && exec ${service(port)}; touch ${flag}; exit 1`, port);
  await (await app).stop();
});

test.concurrent('an address that another program uses', async () => {
  const server = createServer((_, response) => response.end('ok')).listen(0, '127.0.0.1');
  await new Promise((done) => server.once('listening', done));
  const { port } = server.address() as AddressInfo;
  await expect(start('true', port).app).rejects.toThrow(/another program is already responding at /);
  server.close();
});

test('sends the login of the health URL as Basic authentication', async () => {
  await using server = createServer(({ headers }, response) => {
    response.writeHead(headers.authorization === `Basic ${btoa('me:p@ss%')}` ? 200 : 401).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const entries: Entry[] = [];
  const app = await startHealthCheck(startClock(), {
    health: `http://me:p%40ss%@127.0.0.1:${(server.address() as AddressInfo).port}/`,
    intervalMs: 50,
    access: { bootstrapServers: ['a:1'] },
    logFile: join(folder, 'login.log'),
    record: (entry) => entries.push(entry),
    signal: new AbortController().signal,
  });
  await expect
    .poll(() => entries, { timeout: 10_000 })
    .toContainEqual(expect.objectContaining({ outcome: 'ok' }));
  await app.stop();
});
