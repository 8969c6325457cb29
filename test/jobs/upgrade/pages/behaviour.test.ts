import { describe, expect, it } from 'vitest';
import {
  describeRehearsal,
  type Rehearsal,
  refuseUpgrade,
} from '../../../../src/jobs/upgrade/checks/rehearsal.ts';
import type { UpgradeRequest } from '../../../../src/jobs/upgrade/model/upgrade-json.ts';
import { describeOwnBehaviour } from '../../../../src/jobs/upgrade/own-behaviour.ts';
import { formatVerdict, renderUpgradeMarkdown } from '../../../../src/jobs/upgrade/pages/document.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import { evaluateRehearsal } from '../checks/evaluate-rehearsal.ts';
import { literalMigration, migrateUntil, request as migration, timed } from '../checks/literal-migration.ts';
import { literalUpgrade, request as rolling } from '../checks/literal-upgrade.ts';

const zooKeeperKey = 'zookeeper.session.timeout.ms';
const inKRaft = (ms: number) => ({
  'broker.session.timeout.ms': `${ms}`,
  'broker.heartbeat.interval.ms': '2000',
});
const withZooKeeper = (ms: number) => ({ [zooKeeperKey]: `${ms}`, tickTime: '2000' });
const summary = { file: 'server.properties', kept: 1, replaced: [], leftOut: [], newDefaults: [] };

const addFile = (request: UpgradeRequest, written: Record<string, string> = {}): UpgradeRequest => ({
  ...request,
  configuration: { ...summary, behaviour: describeOwnBehaviour(written, request, () => false) },
});

const migrate = (written: Record<string, string>, changes: Partial<Run>): Rehearsal =>
  evaluateRehearsal(addFile(migration, written), literalMigration(changes));

const readSection = (rehearsal: Rehearsal): string =>
  /## What behaves differently afterwards\n\n(.*?)(\n\n## |\n$)/s.exec(renderUpgradeMarkdown(rehearsal))![1]!;
const readTerminal = (rehearsal: Rehearsal): string => formatVerdict(rehearsal).replaceAll(/\s+/g, ' ');

describe('a migration', () => {
  it('says that a session timeout of 30 s becomes 9 s, and what follows from that', () => {
    const rehearsal = migrate(
      { [zooKeeperKey]: '30000', 'log.dirs': '/one,/two' },
      { settingsInEffect: { before: withZooKeeper(30_000), after: inKRaft(9_000) } },
    );
    expect(readSection(rehearsal)).toMatchInlineSnapshot(`
      "|  | before | afterwards |
      | --- | --- | --- |
      | Session timeout of a broker | 30 s (zookeeper.session.timeout.ms) | 9 s (broker.session.timeout.ms) |
      | Time from a crash to the failover (computed) | up to 32 s | up to 10.1 s |
      | Longest GC or other pause that a broker always survives (computed) | 20 s | 7 s |
      | One of several log directories fails | The broker keeps running. | The broker stops if the directory has the metadata log (by default, the first one). |

      To survive a pause of 20 s as before, set broker.session.timeout.ms=22000 on the controllers. A failover then begins up to 24.8 s after a crash. To rehearse this value, add it to the file of --broker-config.

      These settings of your file lose their effect: zookeeper.session.timeout.ms (use broker.session.timeout.ms on the controllers and broker.heartbeat.interval.ms on the brokers).

      The nodes reported their settings before and after the rehearsal. The computed times were not measured."
    `);
    expect(readTerminal(rehearsal)).toContain('the session timeout of a broker is 9 s instead of 30 s');
    expect(readTerminal(rehearsal)).toContain('set broker.session.timeout.ms=22000 on the controllers');
  });

  it('gives no advice once the user has followed it', () => {
    const settingsInEffect = { before: withZooKeeper(30_000), after: inKRaft(22_000) };
    const text = readSection(migrate({ [zooKeeperKey]: '30000' }, { settingsInEffect }));
    expect(text).toContain('| 20 s | 20 s |');
    expect(text).not.toContain('set broker.session');
    expect(readTerminal(migrate({}, { settingsInEffect }))).toContain('survives a pause of 20 s as before (');
  });

  it('says how to keep a fast failover', () => {
    const settingsInEffect = { before: withZooKeeper(6_000), after: inKRaft(9_000) };
    expect(readSection(migrate({ [zooKeeperKey]: '6000' }, { settingsInEffect }))).toContain(
      'For a failover within 6.8 s after a crash, set broker.session.timeout.ms=6000',
    );
  });

  it('compares the timeout that ZooKeeper granted', () => {
    const settingsInEffect = { before: withZooKeeper(40_000), after: inKRaft(9_000) };
    const text = readSection(migrate({ [zooKeeperKey]: '60000' }, { settingsInEffect }));
    expect(text).toContain('| up to 42 s |');
    expect(text).toContain('Your file asks for a session timeout of 60 s, but');
  });

  it('does not present the settings of an unfinished migration as the result', () => {
    const settingsInEffect = { before: withZooKeeper(30_000), after: inKRaft(5_000) };
    const actions = timed(migrateUntil('dual-write'));
    const text = readSection(migrate({ [zooKeeperKey]: '30000' }, { settingsInEffect, actions }));
    expect(text).toContain('| 9 s (broker.session.timeout.ms) |');
    expect(text).toContain('were not recorded');
  });

  it('tells about the session timeout in a no-go without a run', () => {
    const request = addFile(migration, { [zooKeeperKey]: '30000' });
    const rehearsal = describeRehearsal(request, [refuseUpgrade('migration', request, ['no broker starts'])]);
    expect(readSection(rehearsal)).toContain("These values follow from your file and Kafka's defaults.");
    expect(readTerminal(rehearsal)).toContain('9 s instead of 30 s');
  });

  it('uses what the brokers of an earlier result reported at the start', () => {
    const run = literalMigration();
    run.cluster.effectiveConfig = { 'broker-1': { [zooKeeperKey]: '12000', ...inKRaft(9_000) } };
    const text = readSection(evaluateRehearsal({ ...migration, configuration: summary }, run));
    expect(text).toContain('| 12 s (zookeeper.session.timeout.ms) | 9 s (broker.session.timeout.ms) |');
    expect(text).toContain('were not recorded');
  });

  it('does not check a session timeout that the test cluster could not use', () => {
    const configuration = { ...summary, leftOut: [zooKeeperKey] };
    const run = literalMigration({
      settingsInEffect: { before: withZooKeeper(18_000), after: inKRaft(9_000) },
    });
    const text = readSection(evaluateRehearsal({ ...migration, configuration }, run));
    expect(text).toContain('Not checked: the session timeout');
    expect(text).not.toContain('18 s');
  });
});

describe('a rolling upgrade', () => {
  const upgrade = (before: Record<string, string>, after: Record<string, string>): Rehearsal => {
    const session = inKRaft(9_000);
    const settingsInEffect = { before: { ...session, ...before }, after: { ...session, ...after } };
    return evaluateRehearsal(addFile(rolling), literalUpgrade({ settingsInEffect }));
  };

  it('says in one sentence that nothing important changes, and lists the rest in the details', () => {
    const rehearsal = upgrade({ 'group.coordinator.threads': '1' }, { 'group.coordinator.threads': '4' });
    expect(readSection(rehearsal)).toBe(
      'No setting that matters for failures or for clients has a different value afterwards.',
    );
    expect(renderUpgradeMarkdown(rehearsal)).toContain('| group.coordinator.threads | 1 | 4 |');
  });

  it('says that eligible leader replicas change an election', () => {
    const run = literalUpgrade();
    const raised = { 'eligible.leader.replicas.version': '1' };
    const actions = run.actions.map((each) => (each.what === 'finalize' ? { ...each, raised } : each));
    expect(readSection(evaluateRehearsal(addFile(rolling), { ...run, actions }))).toContain('can lead (ELR)');
  });

  it('shows a changed default that matters for clients', () => {
    const key = 'log.message.timestamp.after.max.ms';
    const rehearsal = upgrade({ [key]: '9223372036854775807' }, { [key]: '3600000' });
    expect(readSection(rehearsal)).toContain(`(${key}) | no limit | 1 h |`);
    expect(readSection(rehearsal)).toContain('The session timeout stays 9 s');
    expect(readTerminal(rehearsal)).toContain(`${key} changes from no limit to 1 h`);
  });
});
