/** Failures that the test cluster avoids, so that only a check of the files can find them. */

import { expect, test } from 'vitest';
import type { Properties } from '../../../../src/jobs/upgrade/model/edit.ts';
import { applyFindings } from '../../../../src/jobs/upgrade/preflight/edits.ts';
import type { Upgrade } from '../../../../src/jobs/upgrade/preflight/finding.ts';
import { inspectFiles } from '../../../../src/jobs/upgrade/preflight/inspect-setup.ts';
import { checkPatches } from '../../../../src/jobs/upgrade/preflight/patches.ts';
import { maskFinding } from '../../../../src/jobs/upgrade/runbook-input.ts';
import { findSecurity } from '../../../../src/kafka/setup/broker-security.ts';

/** The new version has no known bug. */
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
  ['Kerberos in 4.0.0', 'required', kerberos, { ...upgrade, to: '4.0.0' }],
  [
    'ZooKeeper ACLs in 3.9.1',
    'required,required',
    { 'zookeeper.set.acl': 'true' },
    { ...migration, from: '3.9.1' },
  ],
  ['leaving an old patch', '', {}, { ...upgrade, from: '3.9.0' }],
  ['an unknown patch', '', {}, { ...upgrade, to: '4.3.10' }],
  ['an unknown release', '', {}, { ...upgrade, to: '9.0.0' }],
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

test('names newer patches, even without files', () => {
  expect(inspectFiles({}, { ...migration, from: '3.9.0', to: '4.1.0' })).toMatchObject([
    { severity: 'optional', remedy: 'upgrade to 3.9.2 before the migration' },
    { severity: 'optional', remedy: 'upgrade to 4.1.2 instead' },
  ]);
});

const unverified = { 'transaction.partition.verification.enable': 'false' };
const tiered = { 'remote.log.storage.system.enable': 'true' };
const month = { 'log.retention.hours': '720' };

test.each<[from: string, to: string, Upgrade['mode'], Properties, bugs: number[], remedy?: string]>([
  ['3.4.1', '3.5.1', 'zk', {}, [15353], '3.5.2'],
  ['3.5.0', '3.5.1', 'zk', {}, []],
  ['3.5.2', '3.6.0', 'zk', {}, [15653, 16692], '3.7.2'],
  ['3.5.2', '3.6.0', 'zk', unverified, []],
  ['3.5.2', '3.6.2', 'zk', {}, [16692], '3.7.2'],
  ['3.6.2', '3.7.0', 'zk', {}, []],
  ['3.6.2', '3.7.0', 'kraft-combined', {}, [16583], '3.7.2'],
  ['3.5.2', '3.7.1', 'kraft', {}, []],
  ['3.4.1', '3.5.2', 'zk', month, [17584], '3.7.2'],
  ['3.7.2', '3.8.0', 'zk', { 'log.retention.minutes': '30' }, [17584], '3.8.1'],
  ['3.7.2', '3.8.0', 'zk', { 'log.retention.hours': '168' }, []],
  ['3.7.2', '3.8.0', 'zk', { ...month, 'log.retention.ms': '-1' }, []],
  ['3.6.2', '3.7.2', 'zk', month, []],
  ['3.8.1', '3.9.1', 'zk', { 'zookeeper.set.acl': 'true' }, []],
  ['4.1.2', '4.2.0', 'kraft', {}, [20322, 20505, 20254], '4.2.2'],
  ['3.9.2', '4.2.0', 'zk-to-kraft', {}, [20322, 20505, 20254], '4.2.2'],
  ['4.2.0', '4.2.1', 'kraft', {}, []],
  ['3.8.1', '3.9.0', 'kraft-combined', { listeners: 'CONTROLLER://0.0.0.0:9093' }, [18281], '3.9.2'],
  ['3.8.1', '3.9.0', 'kraft-combined', { listeners: 'CONTROLLER://:9093' }, []],
  ['3.9.2', '4.1.1', 'kraft', { 'log.dirs': '/a,/b' }, [19571], '4.1.2'],
  ['3.9.2', '4.0.1', 'kraft', { 'offsets.topic.compression.codec': '4' }, [19760], '4.0.2'],
  ['3.9.2', '4.0.1', 'kraft', { 'offsets.topic.compression.codec': '0', 'log.dirs': '/a' }, []],
  ['4.2.2', '4.3.1', 'kraft', tiered, [20732], '4.3.2'],
  ['4.2.2', '4.3.2', 'kraft', tiered, []],
])('%s to %s in %s with %j has the bugs %j', (from, to, mode, settings, bugs, version?) => {
  const findings = checkPatches(settings, { from, to, mode });
  const required = findings.filter(({ severity }) => severity !== 'optional');
  // One version removes all of them, so they are one change.
  expect(required).toMatchObject(
    version ? [{ severity: 'required', remedy: `upgrade to ${version} instead`, fixedVersion: version }] : [],
  );
  expect(required.flatMap(({ problem }) => problem.match(/(?<=KAFKA-)\d+/g)!.map(Number))).toEqual(bugs);
});

test.each([
  ['4.2.2', 0],
  ['4.3.2', 1],
  ['4.4.0', 1],
])('a bug without a fixed release is named, and requires no change: %s', (to, count) => {
  expect(checkPatches({}, { from: '4.1.2', to, mode: 'kraft' })).toMatchObject(
    Array(count).fill({ severity: 'optional', problem: expect.stringContaining('KAFKA-20734') }),
  );
});

test.each([
  [{ 'remote.storage.enable': 'true', 'retention.bytes': '1000' }, {}, 1],
  [{ 'remote.storage.enable': 'true' }, { 'log.retention.bytes': '1000' }, 1],
  [{ 'remote.storage.enable': 'true', 'retention.bytes': '-1' }, { 'log.retention.bytes': '1000' }, 0],
  [{ 'remote.storage.enable': 'true' }, {}, 0],
  [{ 'retention.bytes': '1000' }, {}, 0],
])('a release that never got a fix needs the workaround: %j, %j', (config, settings, count) => {
  const topics = [{ name: 'a', partitions: 1, replicationFactor: 3, config }];
  const change = { from: '4.1.2', to: '4.2.2', mode: 'kraft' } as const;
  expect(checkPatches({ ...tiered, ...settings }, change, topics)).toMatchObject(
    Array(count).fill({ severity: 'required', remedy: expect.stringContaining('retention.bytes=-1') }),
  );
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
