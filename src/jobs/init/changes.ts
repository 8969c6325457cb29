/** What has changed between two readings of a cluster. */

import { shortenList } from '../../base/text/words.ts';
import { combineSettings } from '../../kafka/access/team-files.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import type { DefectSetup } from '../../model/defects/match.ts';
import type { FullAssessment } from '../../session/risks/assess.ts';
import { namePartition } from '../../session/risks/impacts.ts';
import { type FoundRisk, formatSome } from '../../session/risks/rule.ts';

export interface Reading {
  files: SetupFiles;
  assessment: FullAssessment;
  present?: DefectSetup | undefined;
}

/** The new risks come first. */
export function listChanges(before: Reading, after: Reading): [label: string, text: string][] {
  const [was, is] = [describeTopics(before), describeTopics(after)];
  const compare = (read: (reading: Reading) => Values): string => compareValues(read(before), read(after));
  const rows: [string, string][] = [
    ...listOnlyIn(after, before).map((text): [string, string] => ['New risk', text]),
    ...listOnlyIn(before, after).map((text): [string, string] => ['Risk gone', text]),
    ['Cluster', before.files.origin === undefined ? '' : compare(describeNodes)],
    ['Broker settings', compare(({ files }) => files.brokerConfig?.settings ?? {})],
    ['Client settings', compare(({ assessment }) => combineSettings(assessment.setup.clients ?? []))],
    ['New topics', formatSome(is.keys().filter((name) => !was.has(name)))],
    ['Deleted topics', formatSome(was.keys().filter((name) => !is.has(name)))],
    [
      'Changed topics',
      formatSome(is.keys().filter((name) => was.has(name) && was.get(name) !== is.get(name))),
    ],
  ];
  return rows.filter(([, text]) => text !== '');
}

/** "rack-placement (orders-3, orders-5)": the risks, and the parts of risks, that the other reading lacks. */
function listOnlyIn(one: Reading, other: Reading): string[] {
  const listSubjects = ({ partitions = [], topics = [''] }: FoundRisk): readonly string[] =>
    partitions.length > 0 ? partitions.map(namePartition) : topics;
  return one.assessment.risks.flatMap((risk) => {
    const same = other.assessment.risks.filter(({ name }) => name === risk.name);
    const known = new Set(same.flatMap(listSubjects));
    const knownTopics = new Set(same.flatMap(({ topics = [] }) => topics));
    const subjects = listSubjects(risk).filter((each) => !known.has(each) && !knownTopics.has(each));
    if (risk.accepted !== undefined || subjects.length === 0) return [];
    return subjects[0] === '' ? risk.name : `${risk.name} (${formatSome(subjects)})`;
  });
}

/** By name, a text that changes with the settings and the replicas of the topic. */
function describeTopics({ files: { topics = [], partitions = [] } }: Reading): Map<string, string> {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  return new Map(
    topics.map((topic) => [
      topic.name,
      JSON.stringify([topic, byTopic.get(topic.name)?.map(({ replicas }) => replicas)]),
    ]),
  );
}

type Values = Readonly<Record<string, string | number | undefined>>;

function describeNodes({ assessment }: Reading): Values {
  const { version, mode, brokers, voters, racks = {} } = assessment.setup.nodes;
  const ofBrokers = Object.entries(racks).map(([broker, rack]) => [
    `rack of broker ${broker}`,
    rack ?? undefined,
  ]);
  return { version, mode, brokers, quorum: voters, ...Object.fromEntries(ofBrokers) };
}

function compareValues(before: Values, after: Values): string {
  const changed = Object.keys({ ...before, ...after }).filter((key) => before[key] !== after[key]);
  return shortenList(
    changed.map((key) => `${key} ${before[key] ?? 'not set'} → ${after[key] ?? 'not set'}`).join(', '),
  );
}
