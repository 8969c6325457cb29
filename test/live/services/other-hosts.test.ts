/**
 * A service that also writes each order to a database beyond this machine. The test needs root and iproute2.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createFolder } from '../../jobs/init/folder.ts';
import { canCreateNamespaces, type NamespaceServer, startNamespaceServer } from '../../namespace-server.ts';
import { execute, resultsFolder } from '../program.ts';

/**
 * It connects only when it has an order, and only for a moment. The address is in its inherited environment.
 */
const service = `
import { connect } from 'node:net';
import kafkajs from '${import.meta.resolve('kafkajs')}';

const database = new URL(process.env.DATABASE_URL);
const kafka = new kafkajs.Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') });
const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: 'invoices' })];
await producer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  async eachMessage({ message: { key, value } }) {
    console.log('storing an order');
    connect(database.port, database.hostname).on('error', () => {}).end(value + '\\n');
    await producer.send({ topic: 'invoices', messages: [{ key, value }] });
  },
});
`;

async function runService({ host, port }: NamespaceServer, ...options: string[]) {
  const [program, out] = [join(createFolder({ 'service.mjs': service }), 'service.mjs'), resultsFolder()];
  const { status, stdout, stderr } = await execute(
    [
      ...['run', 'service-is-deployed', '--mode', 'kraft-combined', '--no-retry', '--out', out],
      ...[
        '--service-command',
        `"${process.execPath}" ${program}`,
        '--input',
        'orders',
        '--output',
        'invoices',
      ],
      ...['--expect', 'at-least-once', '--any-order', ...options],
    ],
    { DATABASE_URL: `postgres://${host}:${port}/staging` },
  );
  return { status, printed: (stderr + stdout).replaceAll(/\s+/g, ' '), out };
}

const hasNamespaces = canCreateNamespaces();

test.runIf(hasNamespaces)(
  'the server gets no connection, and the run stops with the log of the service',
  async () => {
    const server = await startNamespaceServer();
    const { status, printed, out } = await runService(server);
    expect(server.seen).toEqual([]);
    expect(status, printed).toBe(2);
    expect(printed).toContain(`allow-host: ${server.host}`);
    expect(readFileSync(globSync(`${out}/**/service-1.log`)[0]!, 'utf8')).toContain('storing an order');
  },
);

test.runIf(hasNamespaces)('a server that the user allows gets the records', async () => {
  const server = await startNamespaceServer();
  const { status, printed } = await runService(server, '--allow-host', server.host);
  expect(status, printed).toBe(0);
  expect(server.seen).toContainEqual(expect.stringContaining('"id"'));
});
