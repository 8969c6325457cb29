/** The runbook of a team that has mutual TLS, and has to upgrade its brokers before it can migrate. */
import { expect, test } from 'vitest';
import { listRunningVersions, prepareTeam } from './runbook/prepare-team.ts';
import { writeWithoutRehearsal } from './runbook/rehearse.ts';
import { teamWithTls } from './runbook/team-with-tls.ts';

const timeout = 30 * 60_000;

test('with mutual TLS, it leads from Kafka 3.6 to Kafka 4, and back to 3.9', { timeout }, async () => {
  const runbook = await writeWithoutRehearsal(teamWithTls);
  const { nodes, operator, expectNothingLost } = await prepareTeam(teamWithTls, runbook);
  await operator.followSteps('start', 'broker-upgrade');
  expect(await listRunningVersions(nodes)).toEqual({ broker: ['4.4.0'], controller: ['4.4.0'] });
  await expectNothingLost();

  await operator.goBack('broker-upgrade', 'controller-upgrade');
  expect(await listRunningVersions(nodes)).toEqual({ broker: ['3.9.2'], controller: ['3.9.2'] });
  await expectNothingLost();
});
