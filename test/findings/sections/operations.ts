/** The numbers in the sections about restarts, upgrades, alerts, settings and searches. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatLongDuration } from '../../../src/base/text/words.ts';
import type { Search } from '../../../src/jobs/explore/search-file.ts';
import {
  admin,
  common,
  countRuns,
  groupWait,
  longest,
  lost,
  median,
  method,
  methodWithoutProbe,
  type Read,
  range,
  reference,
  repeats,
  select,
  total,
  writes,
} from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';
import { selectSessions } from './brokers.ts';

const readSearch = (folder: string): Search =>
  JSON.parse(readFileSync(join(reference, folder, 'search.json'), 'utf8'));

const rollbackMs: Read = ({ actions }) =>
  actions.reduce((sum, { what, tookMs }) => sum + (what === 'revert' ? tookMs : 0), 0);

export const operationTraces: Traces = {
  'Restarts, backups and replacements'() {
    const restored = select(repeats, 'quorum-lost-for-good');
    const dynamic = select('replacements', 'controller-replaced');
    const fixed = select('replacements', 'controller-replaced-static');
    const zookeeper = select('replacements', 'zookeeper-replaced');
    return {
      figures: [
        figure`Admin requests were unavailable for ${range(restored, admin)}, and writes for at most ${longest(restored, writes)}`,
        figure`${method(restored)}`,
        figure`| a controller in a dynamic quorum | ${median(dynamic, writes)} | ${median(dynamic, admin)} |`,
        figure`| a controller in a static quorum | ${median(fixed, writes)} | ${median(fixed, admin)} |`,
        figure`| a ZooKeeper server | ${median(zookeeper, writes)} | ${median(zookeeper, admin)} |`,
        figure`${method(dynamic, fixed, zookeeper)}`,
        figure`records, ${total([...dynamic, ...fixed, ...zookeeper], lost)} were lost`,
        figure`writes stopped for ${longest(select('machines', 'zookeeper-replaced'), writes)}`,
      ],
      parameters: ['two of three controllers'],
    };
  },

  'Upgrades and migration'() {
    const selectOther = (experiment: string) => select('other-runs', experiment);
    const upgrades = [...selectOther('rolling-upgrade'), ...selectOther('rolling-upgrade-clients')];
    const migration = selectOther('migration');
    const dualWrite = selectOther('migration-rollback-dual-write');
    const kraftBrokers = selectOther('migration-rollback-kraft-brokers');
    const rollbacks = [...dualWrite, ...kraftBrokers];
    const afterElections = selectOther('migration-rollback-after-elections');
    // The run that failed was made without the step, as results/reference/README.md says.
    const withoutStep = afterElections.filter(({ outcome }) => outcome === 'failed');
    const withStep = afterElections.filter(({ outcome }) => outcome === 'passed');
    const faults = [
      'controller-killed',
      'zookeeper-leader-killed',
      'disk-full',
      'controllers-cut-from-zookeeper',
    ].map((name) => selectOther(`migration-${name}`));
    const target = common(upgrades, ({ actions }) => actions[0]!.kafka!);
    return {
      figures: [
        figure`upgrade to Kafka ${target}, writes were unavailable for at most ${longest(upgrades, writes)}`,
        figure`waited for ${range(upgrades, groupWait('kafkajs'))}.`,
        figure`${method(upgrades)}`,
        figure`unavailable for at most ${longest(migration, writes)} at a time`,
        figure`waited for up to ${longest(migration, groupWait('kafkajs'))}`,
        figure`${method(migration)}`,
        figure`took ${range(dualWrite, rollbackMs)} from the dual-write phase, and ${range(kraftBrokers, rollbackMs)} once the brokers ran in KRaft mode`,
        figure`created for ${range(rollbacks, admin)}`,
        figure`${total(rollbacks, lost)} of the records were missing, and ${total(rollbacks, ({ inventory }) => inventory?.differences)} of the topics, configurations, offsets and ACLs had changed`,
        figure`${method(dualWrite, kraftBrokers)}`,
        figure`unavailable for ${median(withoutStep, writes)} without this step, and for at most ${longest(withStep, writes)} with it`,
        figure`${method(withoutStep, withStep)}`,
        figure`Of the acknowledged records, ${total(faults.flat(), lost)} were lost`,
        figure`${methodWithoutProbe(...faults)}`,
      ],
      versions: ['to Kafka 4.3 sets'],
      settings: ['two rolling restarts'],
    };
  },

  Alerts() {
    const killed = select('alerts', 'kill-leader');
    const brokerDown: Read = ({ alerts }) =>
      alerts?.rules.find(({ name }) => name === 'KafkaBrokerDown')?.afterMs;
    return {
      figures: [
        figure`fired ${range(killed, brokerDown)} after the failure`,
        figure`${methodWithoutProbe(killed)}`,
      ],
      parameters: ['every 5 s', '`for: 1m`'],
    };
  },

  'Misleading settings'() {
    const sessions = [3000, 6000, 9000, 18_000].flatMap((ms) => selectSessions('kill-leader', ms));
    const reported = common(sessions, ({ cluster }) =>
      [
        ...new Set(
          Object.values(cluster.effectiveConfig).map((broker) => broker['broker.session.timeout.ms']),
        ),
      ].join(),
    );
    const settings = select('other-runs', 'settings-exist');
    return {
      figures: [
        figure`every broker reported ${reported} in all ${countRuns(sessions)}`,
        figure`Kafka ${common(settings, ({ kafkaVersion }) => kafkaVersion)} has neither`,
      ],
    };
  },

  'Random combinations of faults'() {
    const [kraft, zk] = [readSearch('search-kraft'), readSearch('search-zk')];
    const describe = ({ kafkaVersion, runs, spentMs }: Search) =>
      `${kafkaVersion} | ${runs.length} | ${formatLongDuration(spentMs)}`;
    const { repeats: again } = zk.findings[0]!;
    return {
      figures: [
        figure` | ${describe(kraft)} | ${kraft.findings.length} |`,
        figure` | ${describe(zk)} | ${zk.findings.length} |`,
        figure`recurred in ${again.filter((each) => each === 'broken').length} of ${again.length} repetitions`,
      ],
      parameters: ['two minutes after the last fault'],
    };
  },
};
