/** With the new group protocols, a red night turns green with nothing but the settings that it prints. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { exitStatus } from '../../../src/base/errors.ts';
import { formatCommand } from '../../../src/base/format-command.ts';
import { javaProgram } from '../../../src/drivers/java/java-program.ts';
import { newestKafkaVersion } from '../../../src/model/cluster/mode.ts';
import { type Ended, execute, resultsFolder } from '../program.ts';
import { type NightAdvice, readNightAdvice } from './read-advice.ts';

const program = join(import.meta.dirname, '../fixtures/GroupService.java');

/** No file names the protocol, so only the requests of the service show it. */
async function crashService(protocol: string, advice: NightAdvice): Promise<Ended> {
  const { command } = await javaProgram(program, protocol, ...advice.ofClients)(console.log);
  const folder = resultsFolder();
  const config = join(folder, 'kafka-chaos.yaml');
  const project = {
    kafka: newestKafkaVersion,
    mode: 'kraft-combined',
    'service-command': `exec ${formatCommand(command)}`,
    input: 'orders',
    output: 'invoices',
    // A given rate saves the time in which the warm-up measures the service's capacity.
    'input-rate': 20,
    expect: 'at-least-once',
    'max-outage': '30s',
    ...(advice.ofCluster.length > 0 && { set: advice.ofCluster }),
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(config, stringify(project, { lineWidth: 0 }));
  const options = ['--no-retry', '--config', config, '--out', join(folder, 'night')];
  const ended = await execute(['run', 'service-crashes', ...options]);
  console.log(ended.stdout);
  return ended;
}

test.for(['consumer', 'streams'])('the advice for group.protocol=%s works', async (protocol) => {
  const red = await crashService(protocol, { ofCluster: [], ofClients: [] });
  expect(red.status, red.stderr).toBe(exitStatus.failed);
  expect(red.stdout).toContain("Shorten the consumer's session timeout");
  const advice = readNightAdvice(red.stdout);
  expect(advice.ofCluster.join()).toContain(`broker:group.${protocol}.session.timeout.ms=`);

  const green = await crashService(protocol, advice);
  expect(green.status, green.stderr).toBe(exitStatus.passed);
  expect(green.stdout).toContain('✓ service-crashes');
});
