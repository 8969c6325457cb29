/** A team's files, from the command line to the verdict. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { execute, resultsFolder } from '../program.ts';

const files = {
  'kafka-chaos.yaml': `broker-config: server.properties
topics: topics.yaml
accept: { all: { topics: [scratch], why: nobody needs it } }`,
  'server.properties': 'process.roles=broker,controller\nbroker.session.timeout.ms=7000\nvendor.setting=1',
  'topics.yaml': `- { name: orders, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: ledger, partitions: 1, replicationFactor: 1 }
- { name: scratch, partitions: 1, replicationFactor: 1 }`,
};

test("the brokers have the team's settings, and a topic with one replica fails unless it is accepted", async () => {
  const project = mkdtempSync(join(tmpdir(), 'kafka-chaos-project-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const out = resultsFolder();
  const config = join(project, 'kafka-chaos.yaml');
  const { status, stdout, stderr } = await execute([
    'run',
    'broker-crashes',
    '--config',
    config,
    '--out',
    out,
  ]);

  expect(status, stderr + stdout).toBe(1);
  const night = readResults(out);
  expect(diagnose(night).causes[0]).toMatchObject({
    id: 'risk/too-few-replicas',
    evidence: { fragileTopics: ['ledger'] },
  });
  const { objectives, cluster, expectations } = night.results.at(-1)!.run!;
  expect(expectations.filter(({ outcome }) => outcome === 'failed')).toMatchObject([
    { measure: 'risks.triggered' },
  ]);
  expect(objectives!.risks!.triggered).toEqual(['too-few-replicas']);
  expect(night.assessment!.notChecked.map(({ subject }) => subject).join()).toContain('vendor.setting');
  expect(cluster.effectiveConfig['node-1']).toMatchObject({
    'broker.session.timeout.ms': '7000',
  });
});
