/** `watchCluster` around a change that it does not make itself. test/live/attached has the command. */
import { expect, test, vi } from 'vitest';
import { startCluster, watchCluster } from '../../src/index.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { alterConfig } from '../../src/kafka/requests/configuration.ts';
import { listWatchTopics, stateEnv } from './attached/watching.ts';
import { resultsFolder } from './program.ts';

test('sees a broker leave and come back, and a topic lose its setting', async () => {
  vi.stubEnv('XDG_STATE_HOME', stateEnv.XDG_STATE_HOME);
  await using cluster = await startCluster({ mode: 'zk', kafka: '3.9.2' });
  const admin = openAdmin({ bootstrapServers: cluster.bootstrapServers }, 'watch-test');
  await admin.createTopic({
    name: 'orders',
    partitions: 1,
    replicationFactor: 3,
    config: { 'retention.ms': '60000' },
  });

  await using change = await watchCluster(cluster.bootstrapServers[0]!, {
    out: resultsFolder(),
    maxOutageMs: 30_000,
  });
  change.mark('restarting');
  await cluster.inject('stop', { node: 'broker-2' });
  await cluster.heal();
  await alterConfig(admin, { topic: 'orders' }, { 'retention.ms': null });
  const { verdict, reasons, run } = await change.result();

  expect({ verdict, reasons }).toEqual({
    verdict: 'no-go',
    reasons: [expect.stringMatching(/orders.*retention\.ms.*60000/)],
  });
  expect(run.change!.happenings).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ what: 'mark', text: 'restarting' }),
      expect.objectContaining({ what: 'left', broker: 2 }),
      expect.objectContaining({ what: 'joined', broker: 2 }),
    ]),
  );
  expect(run.safety).toMatchObject({ lost: 0, duplicates: 0, undelivered: 0 });
  expect(await listWatchTopics(admin)).toEqual([]);
  await admin.close();
});
