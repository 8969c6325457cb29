/** Successive nights with a ZooKeeper session whose spread includes the objective. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { execute, resultsFolder } from '../program.ts';

const project = `kafka: 3.9.2
mode: zk
broker-config: server.properties
max-outage: 25s
# Without this, the advice withholds a shorter session.
longest-pause: 2s
# By default, ZooKeeper would shorten the doubled session to 40 s.
set: [zookeeper:maxSessionTimeout=60000]`;

const formatBrokerConfig = (sessionMs: number): string => `zookeeper.connect=zookeeper.invalid:2181
zookeeper.session.timeout.ms=${sessionMs}
default.replication.factor=3
min.insync.replicas=2`;

/** Seven nights, each of up to two runs. */
const timeout = 14 * 150_000;

test('six nights with the same session timeout have no regression, and its double is found', {
  timeout,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-project-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [config, nights] = [join(folder, 'kafka-chaos.yaml'), resultsFolder()];
  writeFileSync(config, project);
  const runNight = async (night: number, sessionMs: number) => {
    writeFileSync(join(folder, 'server.properties'), formatBrokerConfig(sessionMs));
    const options = ['--config', config, '--since', nights, '--out', join(nights, `${night}`)];
    const { status, stdout } = await execute(['run', 'broker-crashes', ...options]);
    return { status, answer: stdout.replaceAll(/\s+/g, ' ') };
  };

  for (const night of [1, 2, 3, 4, 5, 6]) {
    const { status, answer } = await runNight(night, 30_000);
    expect([0, 1], answer).toContain(status);
    // The summary of each run names the setting too, in its prediction.
    expect(answer).toMatch(
      /Lower zookeeper\.session\.timeout\.ms|timeout\.ms=30000 \(in \S*server\.properties\)/,
    );
    expect(answer).not.toMatch(/worse than|Better:|No risk was found/i);
  }

  const { status, answer } = await runNight(7, 60_000);
  expect(status, answer).toBe(1);
  expect(answer).toMatch(/Worse than (before|in the last failed run)/);
});
