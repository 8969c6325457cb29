/** The reference of the suites, experiments and studies that come with kafka-chaos. */

import { loadStudies } from '../../src/jobs/sweep/study.ts';
import { loadAbout, loadAllExperiments } from '../../src/runner/experiment/load.ts';
import { suitePurposes, suites } from '../../src/runner/experiment/suites.ts';
import { formatNames, formatPlainText, formatTable } from './markdown.ts';

const describeModes = ({ modes }: { modes: readonly string[] }): string => `*Modes: ${modes.join(', ')}.*`;

const describeSuites = (experiment: { suites: readonly string[] }): string =>
  `*Suites: ${experiment.suites.join(', ') || 'none'}.*`;

const findMostCommon = (texts: readonly string[]): string =>
  [...Map.groupBy(texts, (text) => text).values()].sort((a, b) => b.length - a.length)[0]![0]!;

export async function describeBuiltInExperiments(): Promise<string[]> {
  const experiments = await loadAllExperiments();
  const about = await loadAbout();
  const subjects = Map.groupBy(experiments, ({ name }) => about.get(name)!.subject!);
  const suiteRows = suites.map((suite) => [
    `\`${suite}\``,
    `${experiments.filter((each) => each.suites.includes(suite)).length}`,
    formatPlainText(suitePurposes[suite]),
  ]);
  const describeSubject = (subject: string): string[] => {
    const members = subjects.get(subject)!;
    const usual = [describeModes, describeSuites].map((describe) => findMostCommon(members.map(describe)));
    const rows = members.map((each) => {
      const exceptions = [describeModes(each), describeSuites(each)].filter((text) => !usual.includes(text));
      const [action] = each.shows.split(/(?<=\.) (?=[A-Z])/);
      return [`\`${each.name}\``, [formatPlainText(action!), ...exceptions].join(' ')];
    });
    return [`### ${subject}`, usual.join(' '), formatTable(['experiment', 'what it does'], rows)];
  };
  const studyRows = (await loadStudies())
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .map(({ name, shows, mode, set }) => [
      `\`${name}\``,
      formatPlainText(shows),
      mode ?? 'any',
      formatNames(set),
    ]);
  return [
    '## Suites',
    formatTable(['suite', 'experiments', 'purpose'], suiteRows),
    '## Experiments by subject',
    'The modes and suites above a table apply unless a row names its own.',
    ...[...subjects.keys()].sort().flatMap(describeSubject),
    '## Studies',
    formatTable(['study', 'what it shows', 'mode', 'values'], studyRows),
  ];
}
