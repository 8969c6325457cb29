/** Failures that the test cluster avoids, so that only a check of the files can find them. */

import { expect, test } from 'vitest';
import type { Properties } from '../../../../src/jobs/upgrade/model/edit.ts';
import { applyFindings } from '../../../../src/jobs/upgrade/preflight/edits.ts';
import type { Upgrade } from '../../../../src/jobs/upgrade/preflight/finding.ts';
import { inspectFiles } from '../../../../src/jobs/upgrade/preflight/inspect-setup.ts';
import { maskFinding } from '../../../../src/jobs/upgrade/runbook-input.ts';
import { findSecurity } from '../../../../src/kafka/setup/broker-security.ts';

const upgrade: Upgrade = { from: '3.9.2', to: '4.4.1', mode: 'kraft' };
const migration: Upgrade = { ...upgrade, mode: 'zk-to-kraft' };
const withBrokers = (settings: Properties) => ({ brokerConfig: { path: 'a.properties', settings } });
const sasl = {
  listeners: 'MAIN://:9092',
  'listener.security.protocol.map': 'MAIN:SASL_SSL, vote:SASL_SSL',
  'sasl.enabled.mechanisms': 'SCRAM-SHA-256',
  'controller.listener.names': 'VOTE',
  'controller.quorum.voters': '7@a:1,8@b:1,9@c:1',
};
const scram = { ...sasl, 'sasl.mechanism.controller.protocol': 'SCRAM-SHA-256' };
const kerberos = { 'sasl.enabled.mechanisms': 'GSSAPI' };
const handler = 'listener.name.vote.scram-sha-256.sasl.server.callback.handler.class';

test.each<[string, string, Properties, Upgrade]>([
  ['SCRAM for new controllers', 'blocking', scram, migration],
  ['SCRAM for running controllers', 'optional', scram, upgrade],
  ['SCRAM for one controller', 'required', { ...scram, 'controller.quorum.voters': '7@a:1' }, migration],
  ['SCRAM with a plug-in', '', { ...scram, [handler]: 'com.example.Users' }, migration],
  ['an unused mechanism', '', { ...scram, 'listener.security.protocol.map': 'VOTE:SSL' }, migration],
  [
    'SCRAM between brokers',
    'required',
    { 'sasl.mechanism.inter.broker.protocol': 'SCRAM-SHA-256' },
    migration,
  ],
  ['a missing mechanism', 'required', sasl, migration],
  ['Kerberos', '', { ...sasl, ...kerberos }, migration],
])('%s has the findings "%s"', (_, severities, settings, change) => {
  expect(
    inspectFiles(withBrokers(settings), change)
      .map(({ severity }) => severity)
      .join(),
  ).toBe(severities);
});

test('the remedy for the controllers leaves the login of clients as it is', () => {
  const edited = applyFindings(withBrokers(scram), inspectFiles(withBrokers(scram), migration));
  expect(inspectFiles(edited, migration)).toEqual([]);
  expect(findSecurity(edited.brokerConfig!.settings)).toBe('SASL_SSL:SCRAM-SHA-256');
});

test.each([
  ['3.5.2', undefined],
  ['3.6.2', 'topics'],
])('a topic gets the new timestamp limits only from a version that knows them: %s', (from, step) => {
  const config = { 'message.timestamp.difference.max.ms': '1000' };
  const topics = [{ name: 'a', partitions: 1, replicationFactor: 3, config }];
  const [finding] = inspectFiles({ topics }, { from, to: '4.2.2', mode: 'kraft' }).map(maskFinding);
  expect(finding!.step).toBe(step);
  expect(finding!.remedy.startsWith('upgrade to 3.9.2 first')).toBe(step === undefined);
});

test.each([
  ['3.8.1', 'kraft', 1],
  ['3.9.1', 'kraft', 0],
  ['3.8.1', 'zk', 0],
] as const)('the upgrade from %s in %s can enable unclean elections', (from, mode, count) => {
  const config = { 'unclean.leader.election.enable': 'true' };
  const topics = [{ name: 'a', partitions: 1, replicationFactor: 3, config }];
  const findings = inspectFiles({ topics }, { from, to: '3.9.2', mode });
  expect(findings.filter(({ problem }) => problem.includes('KRaft ignores unclean'))).toHaveLength(count);
});

test('a removed topic setting must be deleted, unless the new version drops it', () => {
  const config = { 'message.format.version': '2.8' };
  const topics = [{ name: 'a', partitions: 1, replicationFactor: 3, config }];
  expect(inspectFiles({ topics }, { ...upgrade, to: '4.1.2' })).toMatchObject([{ severity: 'required' }]);
  expect(inspectFiles({ topics }, upgrade)).toEqual([]);
});
