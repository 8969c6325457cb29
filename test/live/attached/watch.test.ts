/** `watch` beside changes that others make to a compose project, and all the ways in which it can end. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { docker } from '../engine.ts';
import { startImpatientClient } from '../impatient-client.ts';
import { execute } from '../program.ts';
import { measuring } from './progress.ts';
import { compose, type Project, startProject } from './projects.ts';
import { listFailedChecks } from './results.ts';
import { listWatchTopics, servers, startWatch, stateEnv, waitUntilInSync } from './watching.ts';

describe.skipIf('missing' in compose)('watch', () => {
  const admin = openAdmin({ bootstrapServers: servers }, 'watch-test');
  const brokers = [1, 2, 3].map((id) => docker.getContainer(`shop-kafka${id}-1`));
  const expectNoTopic = async () =>
    expect(
      await waitUntil(async () => (await listWatchTopics(admin)).length === 0, { atMostMs: 5_000 }),
    ).toBe(true);
  const expectHealToNameTopic = async () => {
    const topics = await listWatchTopics(admin);
    expect(topics).toHaveLength(1);
    expect((await execute(['heal'], stateEnv)).stderr).toContain(topics[0]);
  };
  let project: Project;
  beforeAll(async () => {
    project = await startProject('kraft');
    await waitUntilInSync(admin);
    await admin.createTopic({ name: 'parcels', partitions: 3, replicationFactor: 3, config: {} });
  });
  beforeEach(() => waitUntilInSync(admin, 3_000));
  afterAll(async () => {
    await admin.close();
    await project[Symbol.asyncDispose]();
  });

  test('measures a restart and a kill as an independent client sees them', async () => {
    const watch = startWatch(['--max-outage', '1m']);
    await watch.says(measuring);
    const client = startImpatientClient(servers, { everyMs: 100, giveUpAfterMs: 2_000 });
    await sleep(2_000);
    await brokers[0]!.restart({ t: 60 });
    await waitUntilInSync(admin, 2_000);
    await execute(['mark', 'a leader dies'], stateEnv);
    const { leader } = (await admin.topicState((await listWatchTopics(admin))[0]!)).partitions[0]!;
    await brokers[leader! - 1]!.kill();
    const countBrokers = async () => (await admin.topicState('parcels')).brokers.length;
    await expect.poll(countBrokers, { timeout: 90_000, interval: 200 }).toBe(2);
    // Both clients find the new leaders before the start of a broker takes the processors.
    await sleep(3_000);
    await brokers[leader! - 1]!.start();
    await waitUntilInSync(admin);
    await client.end();
    watch.process.kill('SIGINT');
    const { status, all } = await watch.ended;
    expect(status, all).toBe(1);
    expect(listFailedChecks(watch.run())).toEqual(['clean-stops']);
    expect(watch.run().decision!.reasons).toEqual([expect.stringContaining(`broker-${leader}`)]);

    const { produce, change, workload } = watch.run();
    expect(change!.happenings.filter(({ what }) => what === 'left' || what === 'mark')).toMatchObject([
      { what: 'left', broker: 1 },
      { what: 'mark', text: 'a leader dies' },
      { what: 'left', broker: leader },
    ]);
    const measured = produce.partitions.map(({ windows }) => windows.map(({ atMostMs }) => atMostMs));
    const felt = client.listGaps(produce.thresholdMs);
    console.log(
      'the client',
      felt.map((gaps) => gaps.map(Math.round)),
      'watch',
      measured,
    );
    // The probe knows each end of an outage to one interval, and slows down on a busy machine.
    const toleranceMs = Math.max(300, 2 * workload.intervalMs);
    // An outage close to the threshold may be one for only one of them.
    const hasPartner = (ms: number, others: number[]) =>
      ms < produce.thresholdMs + toleranceMs ||
      others.some((other) => Math.abs(other - ms) < Math.max(toleranceMs, 0.05 * ms));
    felt.forEach((gaps, partition) => {
      expect(Math.max(...gaps)).toBeGreaterThan(5_000);
      expect(gaps.filter((ms) => !hasPartner(ms, measured[partition]!))).toEqual([]);
      expect(measured[partition]!.filter((ms) => !hasPartner(ms, gaps))).toEqual([]);
    });
    await expectNoTopic();
  });

  test('after kill -9, "heal" writes the report and deletes the topic', async () => {
    const watch = startWatch([]);
    await watch.says(measuring);
    await sleep(1_000);
    watch.process.kill('SIGKILL');
    await watch.ended;
    await expectHealToNameTopic();
    expect(existsSync(join(watch.out, 'report.html'))).toBe(true);
    expect(watch.run().outcome).toBe('inconclusive');
    await expectNoTopic();
  });

  test('a command gets Ctrl-C first, and keeps its output and its status', async () => {
    const script = 'trap "echo undone; exit 7" INT; echo ready; while :; do sleep 0.1; done';
    const watch = startWatch(['--', 'sh', '-c', script]);
    await watch.says(/^ready$/m);
    watch.process.kill('SIGINT');
    const { status, text } = await watch.ended;
    expect(text).toMatch(/^ready undone /);
    expect(watch.run()).toMatchObject({
      decision: { verdict: 'inconclusive' },
      change: { endedBy: 'signal', exitStatus: 7 },
      safety: { lost: 0 },
    });
    expect(status).toBe(7);
    await expectNoTopic();
  });

  test('--for leaves a command running, and watches it to its end', async () => {
    const watch = startWatch(['--for', '1s', '--', 'sh', '-c', 'sleep 4; echo finished']);
    const { status, text } = await watch.ended;
    expect(text).toMatch(/^finished /);
    expect(watch.run()).toMatchObject({ decision: { verdict: 'no change' }, change: { endedBy: 'itself' } });
    expect(status).toBe(2);
    await expectNoTopic();
  });

  test('a cluster that does not come back is a no-go; its topic goes when it does', async () => {
    const watch = startWatch(['--recover-within', '10s', '--max-outage', '1m']);
    await watch.says(measuring);
    await Promise.all(brokers.map((broker) => broker.kill()));
    watch.process.kill('SIGINT');
    const { status, all } = await watch.ended;
    expect(status, all).toBe(1);
    expect(listFailedChecks(watch.run())).toContain('healthy-after');
    expect(existsSync(join(watch.out, 'report.html'))).toBe(true);
    await Promise.all(brokers.map((broker) => broker.start()));
    await waitUntilInSync(admin);
    await expectHealToNameTopic();
    await expectNoTopic();
  });
});
