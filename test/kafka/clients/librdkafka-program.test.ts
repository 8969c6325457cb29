import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { writeClientFiles } from '../../../src/kafka/access/client-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'librdkafka-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The program beside a package that only prints its configuration. */
const program = join(folder, 'src/kafka/clients/librdkafka-program.ts');
for (const name of [
  'kafka/clients/librdkafka-program.ts',
  'kafka/clients/librdkafka-access.ts',
  'kafka/clients/librdkafka-package.ts',
  'base',
])
  cpSync(join('src', name), join(folder, 'src', name), { recursive: true });
cpSync('package.json', join(folder, 'package.json'));
const fake = join(folder, 'node_modules/@confluentinc/kafka-javascript');
mkdirSync(fake, { recursive: true });
symlinkSync(join(process.cwd(), 'node_modules/@platformatic'), join(folder, 'node_modules/@platformatic'));
writeFileSync(
  join(fake, 'index.js'),
  'exports.Producer = class { constructor(given) { console.log(JSON.stringify(given)); process.exit(); } };',
);

async function configure(properties: string): Promise<Record<string, string>> {
  const path = join(folder, 'client.properties');
  writeFileSync(path, properties);
  const access = { bootstrapServers: ['h:1'], ...(await readClientConfig(path, expect.unreachable)) };
  using files = writeClientFiles(access);
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  const env = { PATH, NODE_COMPILE_CACHE, ...files.environment, KAFKA_ACKS: 'all', KAFKA_SETTINGS: '{}' };
  const { stdout, stderr } = spawnSync(process.execPath, [program, 'produce'], { env, encoding: 'utf8' });
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

/** What librdkafka 2.16 understands: it refuses an empty value, and checks the names without any. */
test('librdkafka checks the host names of brokers, unless the file switches it off', async () => {
  const name = 'ssl.endpoint.identification.algorithm';
  const ssl = 'security.protocol=SSL\n';
  const usual = await configure(ssl);
  expect(usual).toMatchObject({ 'security.protocol': 'SSL' });
  expect(usual).not.toHaveProperty([name]);
  expect(await configure(`${ssl}${name}=`)).toHaveProperty([name], 'none');
});
