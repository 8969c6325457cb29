/** test/live/advice/losses.test.ts shows the loss behind each of these risks. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readProjectSetup } from '../../../src/jobs/init/refresh.ts';
import { isOpenRisk } from '../../../src/judge/formats/risks.ts';
import { execute } from '../../entry/commands/execute.ts';
import { enterProject } from '../project/in-project.ts';
import { printPools } from './files.ts';

const withElection = (isUnclean: boolean) =>
  `- { name: orders, partitions: 1, replicationFactor: 3, config: { unclean.leader.election.enable: ${isUnclean} } }`;
const withStorage = (type: string) => printPools([3, 'controller', 'persistent-claim'], [3, 'broker', type]);

const listOpenRisks = async () => (await readProjectSetup()).assessment.risks.filter(isOpenRisk);

test.each([
  ['weak-acks', 'client-config', 'acks=1', 'acks=all'],
  ['unclean-election', 'topics', withElection(true), withElection(false)],
  ['ephemeral-storage', 'broker-config', withStorage('ephemeral'), withStorage('persistent-claim')],
])('%s has a command, and is gone after the remedy', async (risk, option, weak, remedied) => {
  const files = { 'broker-config': 'process.roles=broker\nmin.insync.replicas=2', [option]: weak };
  enterProject(files);
  const { stdout } = await execute(['init', ...Object.keys(files).flatMap((name) => [`--${name}`, name])]);
  const risks = await listOpenRisks();
  expect(risks).toMatchObject([{ name: risk }]);
  expect(stdout).toMatch(new RegExp(`To see the loss: .* ${risks[0]!.command}\n`));
  writeFileSync(option, remedied);
  expect(await listOpenRisks()).toEqual([]);
});
