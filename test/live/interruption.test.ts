/** However the program ends, it leaves nothing in Docker, and does not touch the containers of others. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { listTree } from '../../src/base/process-table.ts';
import { findToxiproxyImage } from '../../src/drivers/docker/images/toxiproxy-image.ts';
import { readHistory } from '../../src/judge/formats/read-history.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { fullDiskReason, interruptionReason } from '../../src/runner/suite/run-suite.ts';
import { docker, listResources } from './engine.ts';
import { moments } from './moments.ts';
import { execute, resultsFolder, start } from './program.ts';

const fixture = (name: string) => fileURLToPath(new URL(`fixtures/${name}.ts`, import.meta.url));
const experiment = fixture('quick-kill');
const quickKill = (out: string) => start(['run', experiment, '--mode', 'kraft-combined', '--out', out]);
/** Three runs in a row. The second has begun when the output matches {@link second}. */
const threeTimes = (out: string) =>
  start(['run', experiment, '--mode', 'kraft-combined', '--repeat', '3', '--no-retry', '--out', out]);
const second = new RegExp([moments.finalRead, moments.warmUp].map(RegExp.escape).join('.*'), 's');
/** The fault and its target. */
const injection = /kill: node-/;

/** @returns the id of the cluster whose first node has a container */
const findCluster = async () => /kafka-chaos-(\w+)-node-1/.exec((await listResources()).join())?.[1];

/** The container of somebody else, which must keep running. */
let foreign: Awaited<ReturnType<typeof docker.createContainer>>;
beforeAll(async () => {
  foreign = await docker.createContainer({
    Image: await findToxiproxyImage(docker, { say: () => {} }),
    name: `somebody-elses-${process.pid}`,
  });
  await foreign.start();
});
afterAll(async () => {
  await foreign.remove({ force: true });
});

describe.each(['boot', 'fault'])('killed with SIGKILL during the %s', (phase) => {
  test('its cluster is removed, and nothing else; the history is readable up to its end', async () => {
    const out = resultsFolder();
    const program = quickKill(out);
    await expect.poll(findCluster, { timeout: 60_000 }).toBeDefined();
    if (phase === 'fault') await program.says(injection);
    program.process.kill('SIGKILL');
    await program.ended;

    await expect.poll(listResources, { timeout: 60_000 }).toEqual([]);
    expect((await foreign.inspect()).State.Running).toBe(true);

    if (phase === 'boot') return;
    const history = join(out, 'quick-kill', 'kraft-combined-4.4.0-1', 'history.ndjson');
    const entries = await Array.fromAsync(readHistory(history, { allowTruncated: true }));
    const attempts = entries.filter((each) => each.type === 'operation' && each.kind === 'produce');
    expect(attempts.length).toBeGreaterThan(50);
  });
});

test('"clean" removes the leftovers if all processes were killed, and nothing else', async () => {
  const program = quickKill(resultsFolder());
  await program.says(moments.warmUp);
  const cluster = await findCluster();
  // The children first, so that none of them notices the end of the program.
  for (const pid of listTree(program.process.pid!).toReversed()) process.kill(pid, 'SIGKILL');
  await program.ended;

  const { status, stderr } = await execute(['clean']);
  expect(stderr).toContain(cluster);
  expect(status, stderr).toBe(0);
  expect(await listResources()).toEqual([]);
  expect((await foreign.inspect()).State.Running).toBe(true);
});

test('a suite goes on after a cluster that does not boot, and Ctrl-C keeps the results of its finished runs', async () => {
  const out = resultsFolder();
  const options = ['--mode', 'kraft-combined', '--repeat', '2', '--no-retry', '--out', out];
  const program = start(['run', fixture('does-not-boot'), experiment, ...options]);
  await program.says(second);
  program.process.kill('SIGINT');
  const { status, stderr } = await program.ended;
  expect(status, stderr).toBe(2);
  const { results } = readResults(out);
  expect(results.filter(({ outcome }) => outcome === 'not run')).toHaveLength(3);
  const [finished, interrupted] = results.filter(({ experiment }) => experiment === 'quick-kill');
  // The run is too short to warm up, so it may be inconclusive.
  expect(finished!.outcome).toMatch(/^(passed|inconclusive)$/);
  expect(interrupted!.reason).toBe(interruptionReason);
  for (const report of ['summary.md', 'junit.xml']) {
    const text = readFileSync(join(out, report), 'utf8');
    expect(text, report).toContain('log.segment.bytes');
    expect(text, report).toContain(interruptionReason);
  }
  expect(readdirSync(out)).toContain('report.html');
  expect(await listResources()).toEqual([]);
});

// Only root may mount a disk that is small enough to be filled.
test.runIf(process.getuid?.() === 0)(
  'a full disk during a suite keeps the results of the finished runs',
  async () => {
    const out = onSmallDisk();
    const program = threeTimes(out);
    await program.says(second);
    fillDisk(dirname(out));
    const { status, stderr } = await program.ended;
    expect(status, stderr).toBe(2);
    const [first, ...rest] = readResults(out).results;
    expect(first!.outcome).toMatch(/^(passed|inconclusive)$/);
    expect(rest.map(({ outcome }) => outcome)).toEqual(['not run', 'not run']);
    expect(rest[0]!.reason).toMatch(/no space/);
    expect(rest[1]!.reason).toContain(fullDiskReason);
    for (const report of ['summary.md', 'junit.xml'])
      expect(readFileSync(join(out, report), 'utf8'), report).toContain(fullDiskReason);
    expect(readFileSync(join(out, 'report.html'), 'utf8')).toMatch(/<\/html>\s*$/);
    expect(await listResources()).toEqual([]);
  },
);

test('SIGTERM heals, removes everything, and ends with status 2', async () => {
  const program = quickKill(resultsFolder());
  await program.says(injection);
  program.process.kill('SIGTERM');
  const { status, stderr } = await program.ended;
  expect(status, stderr).toBe(2);
  expect(stderr).not.toMatch(/^\s+at /m);
  expect(await listResources()).toEqual([]);
});

test('the cluster of a test is removed even if its process was killed', async () => {
  const script = `
    const { startCluster } = await import('./src/index.ts');
    await startCluster({ mode: 'kraft-combined' });
    console.log('ready');
    setInterval(() => {}, 1000);`;
  const program = spawn(process.execPath, ['--input-type=module', '--eval', script], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(program.stdout, 'data');
  expect(await listResources()).not.toEqual([]);
  program.kill('SIGKILL');
  await expect.poll(listResources, { timeout: 60_000 }).toEqual([]);
});

/** A new results folder on a small disk. */
function onSmallDisk(): string {
  const out = resultsFolder();
  const disk = dirname(out);
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=32m', 'kafka-chaos', disk]);
  onTestFinished(() => {
    execFileSync('umount', [disk]);
  });
  return out;
}

/** Fills the disk, like another program that writes files there. */
function fillDisk(disk: string): void {
  mkdirSync(join(disk, 'of-others'));
  try {
    for (;;) appendFileSync(join(disk, 'of-others', 'file'), Buffer.alloc(4096));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
  }
}
