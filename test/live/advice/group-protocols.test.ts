/**
 * With the new group protocol, a red night turns green with nothing but the settings that it advises. The
 * gate compares the two nights.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { exitStatus } from '../../../src/base/errors.ts';
import { formatCommand } from '../../../src/base/format-command.ts';
import { javaProgram } from '../../../src/drivers/java/java-program.ts';
import { isOfCluster, type SettingChange } from '../../../src/judge/diagnosis/changes.ts';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { newestKafkaVersion } from '../../../src/model/cluster/mode.ts';
import { execute, resultsFolder } from '../program.ts';

const program = join(import.meta.dirname, '../fixtures/GroupService.java');

/** No file names the protocol, so only the requests of the service show it. */
async function crashService(out: string, changes: readonly SettingChange[]) {
  const format = (separator: string) => (each: SettingChange) =>
    `${each.target}${separator}${each.name}=${each.value}`;
  const ofCluster = changes.filter(isOfCluster).map(format(':'));
  const ofClients = changes.filter((each) => !isOfCluster(each)).map(format('.'));
  const { command } = await javaProgram(program, ...ofClients)(console.log);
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
    ...(ofCluster.length > 0 && { set: ofCluster }),
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(config, stringify(project, { lineWidth: 0 }));
  const options = ['--no-retry', '--config', config, '--since', dirname(out), '--out', out];
  const ended = await execute(['run', 'service-crashes', ...options]);
  console.log(ended.stdout);
  return { ...ended, out };
}

test('the advice for group.protocol=consumer works', async () => {
  const nights = resultsFolder();
  const red = await crashService(join(nights, '1'), []);
  expect(red.status, red.stderr).toBe(exitStatus.failed);
  const night = readResults(red.out);
  expect(night.results[0]!.run!.service!.causes.map(({ kind }) => kind)).toContain('long-session');
  const { changes } = diagnose(night);
  expect(changes).toContainEqual(
    expect.objectContaining({ target: 'broker', name: 'group.consumer.session.timeout.ms' }),
  );

  const green = await crashService(join(nights, '2'), changes);
  expect(green.status, green.stderr).toBe(exitStatus.passed);
  const { isGated, results } = readResults(green.out);
  expect({ isGated, outcome: results.at(-1)!.outcome }).toEqual({ isGated: true, outcome: 'passed' });
});
