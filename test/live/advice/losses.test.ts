/** The command that a risk prints loses records. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readProjectSetup } from '../../../src/jobs/init/refresh.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { printPools } from '../../session/risks/files.ts';
import { execute, resultsFolder } from '../program.ts';

const brokers = 'process.roles=broker\nmin.insync.replicas=2\nreplica.lag.time.max.ms=7000';
const withTopic = (config: string) =>
  `- { name: sound, partitions: 1, replicationFactor: 3 }\n- { name: weak, partitions: 1, replicationFactor: 3, config: { ${config} } }`;
const ephemeral = printPools([3, 'controller', 'persistent-claim'], [3, 'broker', 'ephemeral']);

/** Starts a project with the weak file. @returns the command that is printed for the risk */
async function startProject(risk: string, option: string, weak: string): Promise<string> {
  const files = { 'broker-config': brokers, [option]: weak };
  enterProject(files);
  const { stdout } = await execute(['init', ...Object.keys(files).flatMap((name) => [`--${name}`, name])]);
  const { assessment } = await readProjectSetup();
  const command = assessment.risks.find(({ name }) => name === risk)!.command!;
  expect(stdout).toContain(command);
  return command;
}

async function countLost(command: string) {
  const out = resultsFolder();
  const { status, stdout } = await execute([...command.split(' '), '--out', out]);
  console.log(stdout);
  return { lost: readResults(out).results.at(-1)!.run?.safety.lost, status };
}

const loss = { lost: expect.toSatisfy((count) => count > 0), status: 1 };

// With their remedies, isolated-leader, unclean-off and kill-all-brokers lose nothing (results/reference).
test.each([
  ['weak-acks', 'client-config', 'acks=1'],
  ['unclean-election', 'topics', withTopic('unclean.leader.election.enable: true')],
  ['ephemeral-storage', 'broker-config', ephemeral],
])('%s', async (risk, option, weak) => {
  expect(await countLost(await startProject(risk, option, weak))).toEqual(loss);
});

test('low-min-isr, and nothing is lost after the remedy', async () => {
  const command = await startProject('low-min-isr', 'topics', withTopic('min.insync.replicas: 1'));
  expect(await countLost(command)).toEqual(loss);
  writeFileSync('topics', withTopic('min.insync.replicas: 2'));
  expect(await countLost(command)).toEqual({ lost: 0, status: 0 });
});
