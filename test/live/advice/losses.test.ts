/** The command that a risk prints loses records, and loses none after the remedy. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { printPools } from '../../session/risks/files.ts';
import { execute, resultsFolder } from '../program.ts';

const brokers = 'process.roles=broker\nmin.insync.replicas=2\nreplica.lag.time.max.ms=7000';
const withTopic = (config: string) =>
  `- { name: sound, partitions: 1, replicationFactor: 3 }\n- { name: weak, partitions: 1, replicationFactor: 3, config: { ${config} } }`;
const withStorage = (type: string) => printPools([3, 'controller', 'persistent-claim'], [3, 'broker', type]);

test.each([
  ['weak-acks', 'client-config', 'acks=1', 'acks=all'],
  ['low-min-isr', 'topics', withTopic('min.insync.replicas: 1'), withTopic('min.insync.replicas: 2')],
  ['unclean-election', 'topics', withTopic('unclean.leader.election.enable: true'), withTopic('')],
  ['ephemeral-storage', 'broker-config', withStorage('ephemeral'), withStorage('persistent-claim')],
])('%s', async (risk, option, weak, remedied) => {
  const files = { 'broker-config': brokers, [option]: weak };
  enterProject(files);
  const { stdout } = await execute(['init', ...Object.keys(files).flatMap((name) => [`--${name}`, name])]);
  expect(stdout).toContain(risk);
  const command = /To see the loss: .* (run .*)/.exec(stdout)![1]!;
  const countLost = async (repeat: number) => {
    const out = resultsFolder();
    const ended = await execute([...command.split(' '), '--repeat', `${repeat}`, '--out', out]);
    const lost = readResults(out).results.map(({ run }) => run?.safety.lost);
    console.log(`${ended.stdout}${command}: ${lost.join(', ')} lost`);
    return { lost, status: ended.status };
  };

  const isPositive = expect.toSatisfy((count) => count > 0);
  expect(await countLost(3)).toEqual({ lost: [isPositive, isPositive, isPositive], status: 1 });
  writeFileSync(option, remedied);
  expect(await countLost(1)).toEqual({ lost: [0], status: 0 });
});
