/** `recommend` fits one screen, and writes its advice as a patch. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { execute } from '../../entry/commands/execute.ts';
import { enterProject } from '../../session/project/in-project.ts';

const patch = 'results/recommended.patch';
const files = {
  'kafka-chaos.yaml': `mode: kraft
broker-config: server.properties
topics: topics.yaml
client: spring
client-config: application.yml
max-outage: 20s
longest-pause: 2s
`,
  'server.properties': 'process.roles=broker\ndefault.replication.factor=3\nmin.insync.replicas=2\n',
  'topics.yaml': '- { name: orders, partitions: 3, replicationFactor: 3 }\n',
  'application.yml': 'spring:\n  kafka:\n    producer:\n      acks: all\n',
};
const countLines = (text: string): number => text.trimEnd().split('\n').length;

test('after the patch, nothing is left to change, and each answer fits one screen', async () => {
  enterProject(files);
  const { stdout } = await execute(['recommend']);
  expect(stdout).toContain(`git apply ${patch}`);
  expect(countLines(stdout), stdout).toBeLessThanOrEqual(50);
  expect(readFileSync('application.yml', 'utf8')).toBe(files['application.yml']);

  execFileSync('git', ['apply', patch]);
  expect(readFileSync('application.yml', 'utf8')).toContain('request.timeout.ms');
  const again = await execute(['recommend']);
  expect(again.stdout).toMatch(/^No change is needed/);
  expect(countLines(again.stdout), again.stdout).toBeLessThanOrEqual(25);
  expect(existsSync(patch)).toBe(false);
});

test('several libraries share one table, and --verbose has the cost of each setting', async () => {
  enterProject({});
  const args = ['recommend', '--max-outage', '25s', '--client', 'java,librdkafka'];
  const [brief, verbose] = [await execute(args), await execute([...args, '--verbose'])];
  expect(brief.stdout.match(/Estimated.*/g)).toEqual([expect.stringMatching(/java +librdkafka$/)]);
  expect(brief.stdout).not.toContain('Cost:');
  expect(verbose.stdout).toContain('Cost:');
  expect(existsSync('results')).toBe(false);
});
