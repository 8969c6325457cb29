/** Restarts the brokers of a cluster of `up` one at a time. Usage: rolling-restart.ts PROGRAM CLUSTER */

import { waitUntil } from '../../../src/base/promises.ts';
import { runCommand } from '../../../src/base/run-command.ts';
import type { ClusterStatus } from '../../../src/entry/library/background.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';

const [program, cluster] = process.argv.slice(2) as [string, string];
const control = (...args: string[]): Promise<string> =>
  runCommand(process.execPath, [program, ...args, '--cluster', cluster]);

const [{ nodes, bootstrapServers, clientProperties }]: [ClusterStatus] = JSON.parse(
  await control('status', '--json'),
);
const brokers = nodes.filter((node) => /^(broker|node)-/.test(node));
const login = clientProperties === null ? {} : await readClientConfig(clientProperties, console.error);
await using admin = openAdmin({ ...login, bootstrapServers }, 'rolling-restart');

async function isInSync(): Promise<boolean> {
  const partitions = await admin.outOfSync(brokers.length).catch(() => undefined);
  return partitions?.length === 0;
}

for (const broker of brokers) {
  console.log(`restarting ${broker}`);
  await control('inject', 'stop', broker);
  await control('heal');
  const hasCaughtUp = await waitUntil(isInSync, { atMostMs: 120_000, forMs: 3_000, pollMs: 500 });
  if (!hasCaughtUp) throw new Error(`${broker} did not rejoin the ISR`);
}
