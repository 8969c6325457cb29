/** Compares a team's client settings with the configuration that the Java clients log. */
import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { isJavaSetting } from '../../../src/kafka/clients/java-settings.ts';
import { newestKafkaVersion } from '../../../src/model/cluster/mode.ts';
import { execute } from '../../entry/commands/execute.ts';

const assignor = 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor';
const common = `enable.auto.commit=false
auto.offset.reset=latest
session.timeout.ms=17000
partition.assignment.strategy=${assignor}
consumer.metadata.recovery.rebootstrap.trigger.ms=200000
linger.ms=13
`;

const experiment = {
  name: 'one-broker',
  shows: 'The clients write and read without a fault.',
  topic: { partitions: 1, replicationFactor: 1, config: { 'min.insync.replicas': '1' } },
  method: [{ do: 'wait', durationMs: 1_000 }],
  expectations: [{ name: 'nothing is lost', measure: 'safety.lost', atMost: 0 }],
};

test.each([
  { kafka: newestKafkaVersion, protocol: 'consumer', logged: /group\.protocol = consumer/i, differences: [] },
  {
    kafka: '3.9.2',
    protocol: 'classic',
    logged: `partition.assignment.strategy = [${assignor}]`,
    differences: [expect.stringContaining('metadata.recovery.rebootstrap.trigger.ms')],
  },
])(
  'settings are in effect or reported with Kafka $kafka',
  async ({ kafka, protocol, logged, differences }) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-settings-'));
    const path = join(folder.path, 'client.properties');
    writeFileSync(path, `${common}group.protocol=${protocol}`);
    const experimentPath = join(folder.path, 'one-broker.ts');
    writeFileSync(experimentPath, `export default ${JSON.stringify(experiment)};`);
    const { status, stdout, stderr } = await execute([
      ...['run', experimentPath, '--mode', 'kraft-combined', '--brokers', '1', '--kafka', kafka],
      ...['--client-config', path, '--out', join(folder.path, 'out')],
    ]);
    console.log(stderr, stdout);
    const readLog = (role: string): string =>
      readFileSync(globSync(join(folder.path, `**/java-${role}.log`))[0]!, 'utf8');
    expect(readLog('consumer')).toMatch(logged);
    expect(readLog('consumer')).toContain('enable.auto.commit = false');
    expect(readLog('producer')).toContain('linger.ms = 13');
    // The run overrides this setting, and says so.
    expect(stderr).toContain('auto.offset.reset');
    const { notes } = readResults(join(folder.path, 'out')).results.at(-1)!.run!.harness;
    const ofClient = notes.filter(({ what, qualifiesFault }) => qualifiesFault && what.includes('java'));
    expect(ofClient.map(({ what }) => what)).toEqual(differences);
    for (const role of ['producer', 'consumer'] as const) {
      const names = readLog(role).match(/(?<=\t)\S+(?= = )/g)!;
      expect(names.filter((name) => !isJavaSetting(role, name))).toEqual([]);
    }
    expect(status).toBe(0);
  },
);
