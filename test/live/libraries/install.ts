/**
 * services/ has one ordinary service for each library. It reads `orders` in the group `billing`, and writes
 * `invoices` at least once, with the library's default timeouts and retries. PRODUCER_SETTINGS and
 * CONSUMER_SETTINGS change them, as "name=value;name=value" with the library's own names.
 */
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDirectory } from '../../../src/base/cache.ts';
import { formatCommand } from '../../../src/base/format-command.ts';
import { withLock } from '../../../src/base/lock.ts';
import { ensurePrograms } from '../../../src/drivers/docker/engine/install.ts';
import type { ServiceLibrary } from '../../../src/model/cluster/libraries/index.ts';
import { go } from './languages/go.ts';
import { java } from './languages/java.ts';
import type { Language } from './languages/language.ts';
import { node } from './languages/node.ts';
import { python } from './languages/python.ts';

export const packages: Record<ServiceLibrary, [language: Language, name: string, currentVersion: string]> = {
  java: [java, 'org.apache.kafka:kafka-clients', '4.4.0'],
  spring: [java, 'org.springframework.boot:spring-boot-starter-kafka', '4.2.1'],
  librdkafka: [python, 'confluent-kafka', '2.16.2'],
  kafkajs: [node, 'kafkajs', '2.2.4'],
  platformatic: [node, '@platformatic/kafka', '2.15.0'],
  'kafka-python': [python, 'kafka-python', '3.0.13'],
  aiokafka: [python, 'aiokafka', '0.15.0'],
  sarama: [go, 'github.com/IBM/sarama', '1.62.0'],
  'franz-go': [go, 'github.com/twmb/franz-go', '1.22.5'],
  'kafka-go': [go, 'github.com/segmentio/kafka-go', '0.4.51'],
};

/**
 * Builds a service, once for each version and each state of its source.
 * @param program another file of services/, without its extension
 * @param others further packages, as in `Project`
 * @returns the shell command that starts it, from any folder
 */
export async function installService(
  library: ServiceLibrary,
  version: string = packages[library][2],
  program: string = library,
  others: readonly string[] = [],
): Promise<string> {
  const [{ extension, needs, build, getCommand }, name, current] = packages[library];
  const readSource = (file: string): string =>
    readFileSync(join(import.meta.dirname, 'services', `${file}.${extension}`), 'utf8');
  const sources = { billing: readSource(program), settings: readSource('settings') };
  const id = `${program}-${version}-${hash('sha256', JSON.stringify([sources, others])).slice(0, 8)}`;
  const folder = join(cacheDirectory(), 'test-libraries', id);

  await ensurePrograms(needs, `to run the service for ${library}`, console.log);
  await withLock(id, async () => {
    if (existsSync(join(folder, 'installed'))) return;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    for (const [file, text] of Object.entries(sources))
      writeFileSync(join(folder, `${file}.${extension}`), text);
    await build(folder, name, version, others, version !== current);
    writeFileSync(join(folder, 'installed'), '');
  });
  return formatCommand(getCommand(folder));
}
