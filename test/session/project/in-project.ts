import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Changes into a new folder with these files, until the test ends. */
export function enterProject(files: Readonly<Record<string, string | Buffer>>): void {
  const before = process.cwd();
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-project-'));
  process.chdir(folder);
  onTestFinished(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
}

export const teamYaml = `kafka: 3.9.2
mode: kraft
brokers: 4
controllers: 3
zones: 3
security: SSL
set:
  - controller:broker.session.timeout.ms=6000
  - topic:retention.ms=600000
broker-config: server.properties
topics: topics.txt
client: [java, kafkajs]
client-config: client.properties
service-command: python billing.py
input: payments
output: receipts
record: '{"id":"{id}"}'
expect: at-least-once
load: 1MB/s
max-outage: 15s
since: nights
suite: smoke
upgrade: { to: 4.4.0 } # the next release
suites: { merge: [kill-leader, ./ours.ts] }
limits: { recovery.fullIsrMs: 60s, replication.isrShrinks: 20 }
accept:
  kill-leader: { max-outage: 70s, topics: [audit, 'tmp-*'], why: Zoë’s decision }
`;

export const teamFiles = {
  'kafka-chaos.yaml': teamYaml,
  'billing.py': '',
  app: '',
  'server.properties': 'num.io.threads=4\n',
  'client.properties': 'request.timeout.ms=10000\n',
  'topics.txt': 'Topic: audit\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n',
  'ours.ts': `export default {
    name: 'ours', shows: 'x', method: [{ do: 'inject', fault: 'kill', target: { leaderOf: 0 } }],
    expectations: [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }],
  }`,
};
