/** The reference of the suites, experiments and studies that come with kafka-chaos. */

import { loadStudies } from '../../src/jobs/sweep/study.ts';
import { loadAbout, loadAllExperiments } from '../../src/runner/experiment/load.ts';
import { suitePurposes, suites } from '../../src/runner/experiment/suites.ts';
import { formatNames, formatPlainText, formatTable } from './markdown.ts';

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
    const rows = subjects
      .get(subject)!
      .map((each) => [
        `\`${each.name}\``,
        formatPlainText(each.shows),
        each.modes.join(', '),
        each.suites.join(', '),
      ]);
    return [`### ${subject}`, formatTable(['experiment', 'what it shows', 'modes', 'suites'], rows)];
  };
  const studyRows = (await loadStudies())
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .map(({ name, shows, mode, set }) => [`\`${name}\``, formatPlainText(shows), mode, formatNames(set)]);
  return [
    '## Suites',
    formatTable(['suite', 'experiments', 'purpose'], suiteRows),
    '## Experiments by subject',
    ...[...subjects.keys()].sort().flatMap(describeSubject),
    '## Studies',
    formatTable(['study', 'what it shows', 'mode', 'values'], studyRows),
  ];
}
