/** Files that are older than the cluster, or that do not say enough. */
import { expect, test } from 'vitest';
import { checkClasses } from '../../../../src/jobs/upgrade/preflight/classes.ts';
import { findDocumentedChanges } from '../../../../src/jobs/upgrade/preflight/documented-changes.ts';
import { listUnknownState } from '../../../../src/jobs/upgrade/preflight/unknown-state.ts';
import { parseDocumentedSettings } from '../../../../src/model/cluster/settings.ts';

const withoutClasses = (kafkaVersion: string) => ({
  ...{ kafkaVersion, nodes: new Map(), topics: new Map() },
  runJava: async (args: readonly string[]) => `ClassNotFoundException: ${args[1]}`,
});
const releases = { before: withoutClasses('3.9.2'), after: withoutClasses('4.4.0') };

test('an authorizer that an earlier Kafka had is not taken for a plug-in', async () => {
  const check = (name: string) => checkClasses({ 'authorizer.class.name': name }, releases, true);
  expect(await check('kafka.security.auth.SimpleAclAuthorizer')).toMatchObject({
    findings: [{ severity: 'blocking', problem: expect.stringContaining('Kafka 3.9.2 does not have') }],
    notChecked: [],
  });
  expect(await check('com.example.AclAuthorizer')).toMatchObject({ findings: [], notChecked: [{}] });
});

test('a setting that the new version deprecates is an optional change', () => {
  const entry = (key: string, text: string) => `<h4><a id="${key}"></a></h4><p>${text}</p><table></table>`;
  const after = parseDocumentedSettings(
    entry('a.b', 'This configuration has been deprecated.') + entry('c.d', 'The JAAS option is deprecated.'),
  );
  expect(
    findDocumentedChanges({ 'a.b': '1', 'c.d': '1' }, { before: after, after, to: '4.4.0' }),
  ).toMatchObject([{ severity: 'optional', problem: 'Kafka 4.4.0 still uses a.b, but has deprecated it' }]);
});

test('says that it assumes KRaft if the file does not show the mode', () => {
  const listSubjects = (settings: Record<string, string>) =>
    listUnknownState(
      { brokerConfig: { path: 'a', settings } },
      { from: '3.9.2', to: '4.4.0', mode: 'kraft' },
    ).map(({ subject }) => subject);
  expect(listSubjects({})).toContain('whether your brokers use KRaft');
  expect(listSubjects({ 'process.roles': 'broker' })).not.toContain('whether your brokers use KRaft');
});
