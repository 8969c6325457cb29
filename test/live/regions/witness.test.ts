/** The counts of a failover equal those of Kafka's own client, with a MirrorMaker that has a known bug. */
import { spawn } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { groupNames } from '../../../src/features/mirror/model.ts';
import { findMirrorMaker } from '../../../src/features/mirror/run/mirror-maker.ts';
import { regionMessages } from '../../../src/features/mirror/run/regions.ts';
import type { Event } from '../../../src/model/history/entry.ts';
import { describeEvent } from '../../../src/reports/terminal.ts';
import { follow } from '../follow.ts';
import { resultsFolder, start } from '../program.ts';
import { beside, readProperties, readRun } from './run-folder.ts';

const quick = ['refresh.groups', 'emit.checkpoints', 'sync.group.offsets'].flatMap((name) => [
  '--set',
  `mirror:${name}.interval.seconds=1`,
]);

const healed = describeEvent({ kind: 'fault-healed', fault: 'cut' } as Event);

// With this bug, one run has lost, skipped and reread records.
test('MirrorMaker 3.4.0, which has KAFKA-12468', async () => {
  // Its class path has Kafka's client.
  const [java, ...options] = (await findMirrorMaker('4.3.1', console.log)).command.slice(0, -1);
  const out = resultsFolder();
  const args = ['--mirror-version', '3.4.0', ...quick, '--no-retry', '--out', out];
  const program = start(['run', beside('region-isolated.ts'), ...args]);
  onTestFinished(async () => {
    program.process.kill('SIGINT');
    await program.ended;
  });
  await program.says(regionMessages.observing);
  const { topics: topic, ...properties } = readProperties(out);
  const servers = ['primary', 'standby'].map((alias) => properties[`${alias}.bootstrap.servers`]!);
  const groups = groupNames.map((group) => topic!.replace(/mirrored$/, group));
  const child = spawn(java!, [
    ...options,
    beside('Witness.java'),
    ...servers,
    topic!,
    `primary.${topic}`,
    ...groups,
  ]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const witness = follow(child);
  await program.says(healed);
  child.stdin.end();

  const { status, stdout } = await program.ended;
  const { lost, failover } = readRun(out).mirror!;
  const counts = groupNames.map((group, i) => {
    const { reread, skipped } = failover!.groups[group];
    return `${groups[i]} ${reread} ${skipped}`;
  });
  const witnessed = await witness.ended;
  console.log(`${stdout}\nThe witness counted:\n${witnessed.stdout}`);
  expect(witnessed.stdout.trim().split('\n'), witnessed.stderr).toEqual([`lost ${lost}`, ...counts]);
  expect(lost).toBeGreaterThan(0);
  expect(failover!.skipped).toBeGreaterThan(0);
  expect(stdout).toContain('KAFKA-12468');
  expect(status).toBe(1);
});
