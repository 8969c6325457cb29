/** `watch` with a login that may do little. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { acl, createAcls } from '../../../src/kafka/requests/acls.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { alterConfig } from '../../../src/kafka/requests/configuration.ts';
import { docker } from '../engine.ts';
import { runInit } from '../run-init.ts';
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
    const expectRefusal = async (watch: ReturnType<typeof startWatch>, sentence: string) => {
      const { status, said } = await watch.ended;
      expect(said).toContain(sentence);
      expect(status).toBe(64);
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
    await expectRefusal(
      asGuest(),
      'guest lacks Create, Read, Write, Delete permission on topics with the prefix kafka-chaos-',
    );
    await expectRefusal(asGuest('--topic', 'canary'), 'guest lacks Read permission on topic canary');
    await allow('READ', 'canary');
    const asAdministrator = ['--client-config', join(folder, 'client.properties')];
    await expectRefusal(
      startWatch([...asAdministrator, '--topic', 'orders']),
      'topic orders contains records from another program',
    );

    // This one leaves records in the topic, which the next one must ignore.
    const first = await asGuest('--topic', 'canary', '--', 'true').ended;
    expect(first.text, first.all).toContain('Inconclusive the Kafka user sees none of your topics');
    expect(first.status).toBe(2);

    const watch = asGuest('--topic', 'canary', '--max-outage', '20s');
    await watch.says(/measuring/);
    for (const id of [1, 2, 3]) {
      await docker.getContainer(`shop-kafka${id}-1`).restart({ t: 60 });
      await waitUntilInSync(admin, 2_000);
    }
    watch.process.kill('SIGINT');
    const { status, text, said, all } = await watch.ended;
    expect(said).toContain('It does not run its own consumer group');
    expect(text).toMatch(
      /Inconclusive the Kafka user sees none of your topics.* 0 lost, 0 duplicated.*broker-3 is back/,
    );
    expect(status, all).toBe(2);
    expect(all).not.toContain(password);
    expect((await admin.topicState('canary')).partitions).toHaveLength(3);

    // With a group, too.
    const last = await startWatch([...asAdministrator, '--topic', 'canary', '--for', '1s']).ended;
    expect(last.status, last.all).toBe(0);
  },
);
