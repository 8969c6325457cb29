/** A migration to Kafka 4 with the findings, gaps and files that a team with ACLs has. */

import {
  describeRehearsal,
  type Rehearsal,
  refuseUpgrade,
} from '../../../../src/jobs/upgrade/checks/rehearsal.ts';
import type {
  ConfigurationSummary,
  Finding,
  UpgradeRequest,
} from '../../../../src/jobs/upgrade/model/upgrade-json.ts';
import { describeOwnBehaviour } from '../../../../src/jobs/upgrade/own-behaviour.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import { evaluateRehearsal } from '../checks/evaluate-rehearsal.ts';
import { addUpgrade, fullMigration, literalMigration, request, timed } from '../checks/literal-migration.ts';
import { availability, window } from '../checks/literal-upgrade.ts';

const findings: Finding[] = [
  {
    severity: 'required',
    problem: 'a broker with AclAuthorizer does not start in KRaft mode',
    remedy: 'use StandardAuthorizer on the controllers, and on each broker when it restarts in KRaft mode',
    step: 'kraft-brokers',
  },
  {
    severity: 'optional',
    problem: 'Kafka 4.4.0 no longer has log.message.format.version',
    remedy: 'remove it',
  },
  {
    severity: 'required',
    problem: "the new controllers do not use the brokers' settings",
    remedy: 'set default.replication.factor=3 on the controllers',
    step: 'controllers',
  },
];

const withoutTopics = { subject: 'your topics', reason: '--topics was not given' };

const configuration: ConfigurationSummary = {
  ...{ file: 'server.properties', kept: 4, replaced: [], leftOut: [], newDefaults: [] },
  behaviour: describeOwnBehaviour(
    { 'zookeeper.session.timeout.ms': '25000', 'min.insync.replicas': '2', 'log.dirs': '/a,/b' },
    { ...request, to: '4.4.0' },
    () => false,
  ),
  preflight: {
    findings,
    diff: ['@@ server.properties @@', '-log.message.format.version=3.0'],
    notChecked: [
      withoutTopics,
      { ...withoutTopics, subject: 'your internal topics' },
      {
        subject: 'your own certificates, logins and permissions',
        reason: 'the test cluster does not use them',
      },
    ],
  },
};

const teamRequest: UpgradeRequest = {
  ...request,
  to: '4.4.0',
  invocation: {
    command:
      'upgrade --from zk --to 4.4.0 --broker-config server.properties --client-config client.properties',
    version: '1.2.3',
    startedAt: '2026-03-04T05:06:07.000Z',
    inputs: [
      { option: '--broker-config', path: 'server.properties', sha256: 'a'.repeat(64) },
      { option: '--client-config', path: 'client.properties', sha256: 'b'.repeat(64), secretLines: [3, 4] },
    ],
  },
};

export function rehearseMigration(
  changes: Partial<Run> = {},
  ofFiles: Partial<ConfigurationSummary> = {},
): Rehearsal {
  const { workload } = literalMigration();
  const run = literalMigration({
    actions: addUpgrade(timed(fullMigration), '4.4.0'),
    workload: { ...workload, replicationFactor: 3, minIsr: 2 },
    produce: availability([window(35_000, 900, 800)], []),
    ...changes,
  });
  return evaluateRehearsal({ ...teamRequest, configuration: { ...configuration, ...ofFiles } }, run);
}

export function refuseMigration(): Rehearsal {
  const blocker: Finding = { severity: 'blocking', problem: 'the file sets no broker.id', remedy: 'set one' };
  const preflight = { ...configuration.preflight!, findings: [...findings, blocker] };
  const refused = { ...teamRequest, configuration: { ...configuration, preflight } };
  return describeRehearsal(refused, [refuseUpgrade('migration', refused, [blocker.problem])]);
}
