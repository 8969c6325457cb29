import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { waitUntil } from '../../../../src/base/promises.ts';
import { listBlockers } from '../../../../src/jobs/upgrade/checks/preflight.ts';
import { describeRehearsal, refuseUpgrade } from '../../../../src/jobs/upgrade/checks/rehearsal.ts';
import { readUpgradeRequest, upgradeFileName } from '../../../../src/jobs/upgrade/model/upgrade-file.ts';
import { outlineRunbook } from '../../../../src/jobs/upgrade/runbook/outline.ts';
import { renderRunbookMarkdown, writeRunbook } from '../../../../src/jobs/upgrade/runbook/runbook.ts';
import { liveTimeoutMs } from '../../../suites/suites.ts';
import { resultsFolder, start } from '../../program.ts';
import type { Runbook } from './operator.ts';
import { topicNames } from './shop.ts';
import type { Team } from './team-cluster.ts';

/** Runs `upgrade` with the team's files. */
export async function rehearse(team: Team): Promise<Runbook> {
  const out = resultsFolder();
  const { status, stdout, stderr } = await startUpgrade(team, out).ended;
  console.log(stdout);
  expect(status, stderr).toBe(0);
  const markdown = readFileSync(join(out, 'runbook.md'), 'utf8');
  return { markdown, outline: outlineRunbook(readUpgradeRequest(out)!) };
}

/**
 * Lets `upgrade` only check the team's files. The feature levels are all that the commands of a runbook take
 * from the rehearsal, so the last step has no commands.
 */
export async function writeWithoutRehearsal(team: Team): Promise<Runbook> {
  const out = resultsFolder();
  const program = startUpgrade(team, out);
  const isChecked = () => existsSync(join(out, upgradeFileName));
  // It may have to build its images first.
  await waitUntil(async () => isChecked() || program.process.exitCode !== null, { atMostMs: liveTimeoutMs });
  program.process.kill('SIGINT');
  const { stdout, stderr } = await program.ended;
  expect(isChecked(), stderr + stdout).toBe(true);
  const request = readUpgradeRequest(out)!;
  expect(listBlockers(request.configuration!.preflight)).toEqual([]);
  const rehearsal = describeRehearsal(request, [refuseUpgrade('not-rehearsed', request, [])]);
  return { markdown: renderRunbookMarkdown(writeRunbook(rehearsal)), outline: outlineRunbook(request) };
}

function startUpgrade({ versions, writeBrokerProperties, overrides }: Team, out: string) {
  const [brokers, topics] = [join(dirname(out), 'server.properties'), join(dirname(out), 'topics.txt')];
  writeFileSync(brokers, writeBrokerProperties(1));
  const configs = Object.entries(overrides ?? {}).map((entry) => entry.join('='));
  const describeTopic = (name: string) =>
    `Topic: ${name}\tPartitionCount: 6\tReplicationFactor: 3\tConfigs: ${configs}\n`;
  writeFileSync(topics, topicNames.map(describeTopic).join(''));
  return start([
    ...['upgrade', '--from', versions[0]!, '--to', versions.at(-1)!],
    ...['--broker-config', brokers, '--topics', topics, '--out', out],
  ]);
}
