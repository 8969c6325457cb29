/** The only member of the group that is its argument. On SIGTERM, it leaves the group. */
import type { Consumer } from 'kafkajs';
import { activeGroups } from '../cluster/layout.ts';
import { repeat } from './repeat.ts';
import { shopClient } from './shop-client.ts';

const groupId = process.argv[2] as keyof typeof activeGroups;
let consumer: Consumer | undefined;
process.on('SIGTERM', async () => {
  await consumer?.disconnect().catch(() => {});
  process.exit();
});

await repeat(200, async () => {
  const member = shopClient.consumer({
    groupId,
    sessionTimeout: 6_000,
    rebalanceTimeout: 6_000,
    heartbeatInterval: 1_000,
    // One fetch a second keeps the load low.
    minBytes: 100_000,
    maxWaitTimeInMs: 1_000,
    retry: { retries: 5, initialRetryTime: 200, maxRetryTime: 500, restartOnFailure: async () => false },
  });
  consumer = member;
  const crashed = new Promise((resolve) => member.on(member.events.CRASH, resolve));
  try {
    await member.connect();
    await member.subscribe({ topics: activeGroups[groupId], fromBeginning: true });
    await member.run({ eachBatch: async () => {} });
    await crashed;
  } finally {
    await member.disconnect();
  }
});
