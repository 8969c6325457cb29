/** `watch` with a login that may do little. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hasForeignRecords } from '../../../src/jobs/watch/topic.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { acl, createAcls } from '../../../src/kafka/requests/acls.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { alterConfig } from '../../../src/kafka/requests/configuration.ts';
import { docker } from '../engine.ts';
import { runInit } from '../run-init.ts';
import { measuring } from './progress.ts';
import { compose, startProject } from './projects.ts';
import { password, writeSecrets } from './secrets.ts';
import { servers, startWatch, waitUntilInSync } from './watching.ts';

test.skipIf('missing' in compose)(
  'names missing permissions, and needs only those for one topic',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-secure-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const security = await readClientConfig(await writeSecrets(folder), () => {});
    await using _ = await startProject('kraft', folder);
    const admin = openAdmin({ bootstrapServers: servers, ...security }, 'watch-test');
    onTestFinished(() => admin.close());
    await waitUntilInSync(admin, 5_000);
    const asGuest = (...args: string[]) =>
      startWatch(['--client-config', join(folder, 'guest.properties'), ...args]);
    const expectRefusal = async (watch: ReturnType<typeof startWatch>, reason: RegExp | string) => {
      const { status, said } = await watch.ended;
      expect(said).toMatch(reason);
      expect(status).toBe(64);
    };
    const expectBlindness = async (watch: ReturnType<typeof startWatch>) => {
      const { status, all } = await watch.ended;
      expect(status, all).toBe(2);
      expect(all).not.toContain(password);
      const { decision, change } = watch.run();
      expect(decision!.verdict).toBe('inconclusive');
      expect(change!.findings).toContainEqual(
        expect.objectContaining({ statement: 'topics-visible', state: 'unknown' }),
      );
    };
    const allow = (operation: 'READ' | 'WRITE', topic: string) =>
      createAcls(admin, [acl('guest', ['ALLOW', operation], ['TOPIC', topic])]);

    await admin.createTopic({ name: 'canary', partitions: 3, replicationFactor: 3, config: {} });
    await alterConfig(admin, 'all-brokers', { 'log.cleaner.threads': '2' });
    await alterConfig(admin, { topic: 'canary' }, { 'retention.ms': '86400000' });
    const project = await runInit(servers[0]!, join(folder, 'client.properties'));
    expect(project.options).toMatchObject({ mode: 'kraft-combined', brokers: 3, zones: 3 });
    expect(project.all).toContain('\ndefault.replication.factor=3\n');
    expect(project.all).toContain('\nlog.cleaner.threads=2\n');
    expect(project.all).toMatch(/^Topic: canary\t.*\tConfigs: retention.ms=86400000$/m);
    for (const hidden of [password, 'kafka1', 'localhost']) expect(project.all).not.toContain(hidden);
    expect((await admin.topicState('__consumer_offsets')).partitions).toEqual([]);

    await allow('WRITE', 'canary');
    await expectRefusal(asGuest(), /guest.*Create.*Read.*Write.*Delete.*kafka-chaos-/);
    await expectRefusal(asGuest('--topic', 'canary'), /guest(?!.*Write).*Read.*canary/);
    await allow('READ', 'canary');
    const asAdministrator = ['--client-config', join(folder, 'client.properties')];
    await expectRefusal(startWatch([...asAdministrator, '--topic', 'orders']), hasForeignRecords);

    // This one leaves records in the topic, which the next one must ignore.
    const first = asGuest('--topic', 'canary', '--', 'true');
    await expectBlindness(first);

    const watch = asGuest('--topic', 'canary', '--max-outage', '20s');
    await watch.says(measuring);
    await docker.getContainer('shop-kafka3-1').restart({ t: 60 });
    await waitUntilInSync(admin, 2_000);
    watch.process.kill('SIGINT');
    await expectBlindness(watch);
    expect(watch.run()).toMatchObject({ workload: { consumer: false }, safety: { lost: 0, duplicates: 0 } });
    expect(watch.run().change!.happenings).toContainEqual(
      expect.objectContaining({ what: 'joined', broker: 3 }),
    );
    expect((await admin.topicState('canary')).partitions).toHaveLength(3);

    // With a group, too.
    const last = startWatch([...asAdministrator, '--topic', 'canary', '--for', '1s']);
    const { all } = await last.ended;
    // The first group of a cluster creates __consumer_offsets, which can count as a change.
    expect(last.run().decision!.verdict, all).toBeOneOf(['no change', 'go']);
    expect(last.run().safety).toMatchObject({ lost: 0, undelivered: 0 });
  },
);
