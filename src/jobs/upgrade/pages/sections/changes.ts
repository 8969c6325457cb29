/** The one list of what must change first, and the changes that are optional. */

import { shortenList } from '../../../../base/text/words.ts';
import type { Run } from '../../../../judge/formats/run-json.ts';
import { isMeasuredTopicFragile, listFragileTopics } from '../../../../judge/numbers/fragile-topics.ts';
import { adviceOnReplicas } from '../../../../judge/verdicts/checks/topics.ts';
import { changesTitle } from '../../checks/preflight.ts';
import type { Rehearsal } from '../../checks/rehearsal.ts';
import type { Finding, UpgradeRequest } from '../../model/upgrade-json.ts';
import { findStepOfFinding, listFindings } from '../../runbook/outline.ts';
import type { Section } from '../section.ts';
import { endSentence } from '../sentences.ts';

/** Before the run, there is only the request. */
type Known = Pick<Rehearsal, 'request'> & Partial<Rehearsal>;

/** What stands in the way comes first. Each item has whole sentences. */
export function listRequiredChanges(known: Known): string[] {
  const { request } = known;
  const stepOf = (finding: Finding): number => findStepOfFinding(request, finding)?.number ?? 0;
  return [
    ...selectFindings(request, 'blocking').map((finding) => `Blocking: ${describeFinding(finding)}`),
    ...listRemedies(known),
    ...selectFindings(request, 'required')
      .toSorted((a, b) => stepOf(a) - stepOf(b))
      .map((finding) => describeFinding(finding, stepOf(finding))),
    ...(request.configuration?.preparations ?? []).map(endSentence),
  ];
}

export function writeRequiredChanges(known: Known): Section {
  const items = listRequiredChanges(known);
  const caveat =
    known.request.configuration?.file === null ? ', but it did not see your broker settings' : '';
  const notes = items.length === 0 ? [`kafka-chaos found nothing that must change${caveat}.`] : [];
  return { title: changesTitle, items, isNumbered: true, heads: [], rows: [], notes };
}

export function writeOptionalChanges(request: UpgradeRequest): Section[] {
  const items = selectFindings(request, 'optional').map((finding) => describeFinding(finding));
  const title = 'Optional changes, which do not affect the verdict';
  return items.length === 0 ? [] : [{ title, items, heads: [], rows: [] }];
}

export function writeEdits({ configuration }: UpgradeRequest): Section[] {
  const diff = configuration?.preflight?.diff ?? [];
  const notes = [
    `The rehearsal uses your files with these edits, including the optional ones. Not every change is an edit of these files, so follow the list "${changesTitle}".`,
  ];
  return diff.length === 0 ? [] : [{ title: 'Edits to your files', heads: [], rows: [], notes, diff }];
}

const selectFindings = (request: UpgradeRequest, wanted: Finding['severity']): Finding[] =>
  listFindings(request).filter(({ severity }) => severity === wanted);

/** @param step its number in the runbook, or 0 */
const describeFinding = ({ problem, remedy }: Finding, step = 0): string =>
  `${endSentence(problem)} ${endSentence(step === 0 ? remedy : `${remedy} (step ${step} of the runbook)`)}`;

/** What a run that ended with a no-go asks for. */
function listRemedies({ verdict, advice = [], report }: Known): string[] {
  if (verdict !== 'no-go' || !report) return [];
  const ofTopics = listTopicRemedies(report.run);
  const all = [...ofTopics, ...advice.filter((each) => each !== adviceOnReplicas || ofTopics.length === 0)];
  return all.length > 0
    ? all
    : ['Find the cause in report.html, which has the logs of the nodes, and fix it.'];
}

function listTopicRemedies(run: Run): string[] {
  const { replicationFactor = 1 } = run.workload;
  const ofDefaults =
    replicationFactor > 2
      ? `Set min.insync.replicas=${replicationFactor - 1} on the brokers.`
      : 'Set default.replication.factor=3 and min.insync.replicas=2 on the brokers and controllers, and give existing topics three replicas, too.';
  const byAdvice = Map.groupBy(listFragileTopics(run), (topic) =>
    adviseOnTopic(topic.replicationFactor, topic.minIsr),
  );
  return [
    ...(isMeasuredTopicFragile(run)
      ? [`${ofDefaults} If your topics override these defaults, rehearse with --topics.`]
      : []),
    ...Array.from(byAdvice, ([advice, topics]) => {
      const names = shortenList(topics.map(({ topic }) => topic).join(', '));
      return `For ${topics.length === 1 ? 'topic' : 'the topics'} ${names}, ${advice}. If the downtime is acceptable, use "accept" in the project file instead.`;
    }),
  ];
}

export function adviseOnTopic(replicationFactor: number, minIsr: number): string {
  if (replicationFactor > 2) return `set min.insync.replicas to ${replicationFactor - 1}`;
  return `increase the replication factor to 3${minIsr > 2 ? ', and set min.insync.replicas to 2' : ''}`;
}
