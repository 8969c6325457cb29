/** The computed risks of a team's cluster, for the terminal, summary.md and report.html. */

import {
  aside,
  bold,
  type Content,
  code,
  finding,
  group,
  headline,
  type Output,
  section,
} from '../base/document/blocks.ts';
import { formatBlocks } from '../base/document/terminal.ts';
import { describeGap } from '../base/gap.ts';
import { programName } from '../base/program-name.ts';
import { formatCount, pluralize, shortenList } from '../base/text/words.ts';
import {
  type Assessment,
  isOpenRisk,
  listMissedRisks,
  type Risk,
  stepsName,
} from '../judge/formats/risks.ts';
import { nameGaps } from './gap-summary.ts';
import { createOutageHeadline, describeOutageRisks } from './outage-risks.ts';

export interface RiskAnswer {
  /** That of the worst risk. */
  state: RiskItem['state'] | 'none';
  headline: string;
  items: RiskItem[];
  /** The basis, and what was not checked. */
  notes: string[];
}

interface RiskItem {
  /** `listed` needs several failures and loses no records, or is uncertain. */
  state: 'open' | 'listed' | 'accepted';
  title: string;
  lines: string[];
  command?: string | undefined;
}

const states = ['open', 'listed', 'accepted'] as const;

/** The name of a setting keeps its case. */
export const capitalize = (phrase: string): string =>
  phrase.replace(/^[a-z](?=[a-z]*[:,]? )/, (letter) => letter.toUpperCase());

const toSentence = (phrase: string): string => `${capitalize(phrase)}.`;

interface RiskOptions {
  /** Where the reader finds what was not checked. The gaps then take one line. */
  gapsIn?: string | undefined;
  /** Where the reader finds the remedies of risks that fail no check. Several of them are then only named. */
  remediesIn?: string | undefined;
}

export function answerRisks(assessment: Assessment, options: RiskOptions = {}): RiskAnswer {
  const { gapsIn, remediesIn } = options;
  const { risks, isJudged, basis, notChecked, otherService } = assessment;
  const { length: open } = risks.filter(isOpenRisk);
  const { outageRisks = [] } = assessment;
  const ofOutages = describeOutageRisks(outageRisks).map((item): RiskItem => ({ state: 'listed', ...item }));
  const items = [...ofOutages, ...risks.map(describeRisk)].sort(
    (a, b) => states.indexOf(a.state) - states.indexOf(b.state),
  );
  const lesser = items.filter((item) => item.state === 'listed' && !ofOutages.includes(item));
  const named = remediesIn !== undefined && lesser.length > 1 ? lesser : [];
  const titles = [...new Set(named.map(({ title }) => title))].join(', ');
  const howToAccept = isJudged
    ? 'To accept a risk, add its name and "why" under "accept" in the project file.'
    : 'Without a project file, risks do not change the exit status.';
  const hasUnreadValues = notChecked.some(({ isUnreadValue }) => isUnreadValue);
  // A value that could not be read is a mistake in a file, so it always gets its reason.
  const explained = notChecked.filter(
    ({ isUnreadValue }) => isUnreadValue || gapsIn === undefined || notChecked.length === 1,
  );
  const others = notChecked.filter((gap) => !explained.includes(gap));
  return {
    state: items[0]?.state ?? (otherService || hasUnreadValues ? 'listed' : 'none'),
    headline:
      open === 0 && outageRisks.length > 0
        ? createOutageHeadline(outageRisks)
        : createHeadline(assessment, hasUnreadValues),
    items: items.filter((item) => !named.includes(item)),
    notes: [
      ...(named.length > 0 ? [`Lesser risks: ${titles}. For their remedies, see ${remediesIn}.`] : []),
      ...describeReassignment(assessment),
      ...describeDefects(assessment),
      basis,
      ...explained.map(describeGap),
      ...nameGaps(others, gapsIn!),
      ...(open > 0 ? [howToAccept] : []),
    ],
  };
}

function describeDefects({ defects }: Assessment): string[] {
  if (defects === undefined) return [];
  const { version, serious, possible = 0, questions = [] } = defects;
  if (serious === undefined) return [`The catalogue of Kafka's defects does not know version ${version}.`];
  if (serious.length + possible === 0) return [];
  const question =
    questions.length === 0 ? '' : ` (answer ${questions.join(', ')} under "uses" in the project file)`;
  const parts = [
    serious.length > 0 && shortenList(serious.join(', ')),
    possible > 0 && `${possible} that may apply${question}`,
  ];
  return [`Serious defects of Kafka ${version} for your setup: ${parts.filter(Boolean).join(', and ')}.`];
}

function describeReassignment({ reassignment }: Assessment): string[] {
  if (reassignment === undefined) return [];
  const { newReplicas, batches } = reassignment;
  const size = `${pluralize(newReplicas, 'replica')}${batches > 1 ? ` in ${formatCount(batches)} batches` : ''}`;
  return [
    `The reassignment copies ${size}. ${stepsName} has Kafka's commands in a safe order, with --throttle and --verify.`,
  ];
}

/** For an answer that has the missed risks among its causes, and lists the outage risks and gaps itself. */
export function listRiskNotes(assessment: Assessment): string[] {
  const { risks, basis } = assessment;
  const missed = listMissedRisks(assessment);
  const gaps = assessment.notChecked.map(describeGap);
  const others = { ...assessment, risks: risks.filter((risk) => !missed.includes(risk)), outageRisks: [] };
  const { headline, items, notes } = answerRisks(others);
  return [
    ...items.map(({ title, lines }) => `Risk ${title}: ${lines.join(' ')}`),
    missed.length > 0 || assessment.outageRisks?.length
      ? basis.replace('Computed', 'The risks were computed')
      : `${headline}. ${basis}`,
    ...notes.filter((note) => note !== basis && !gaps.includes(note)),
  ];
}

/** The same for the terminal, which only names the risks that fail no check. */
export function nameLesserRisks(assessment: Assessment): string[] {
  const missed = listMissedRisks(assessment);
  const others = assessment.risks.filter((risk) => !missed.includes(risk));
  const names = new Set(others.map(({ name, accepted }) => (accepted ? `${name} (accepted)` : name)));
  const subject = missed.length > 0 ? 'Other risks' : 'Risks';
  return [
    ...(names.size === 0 ? [] : [`${subject}: ${[...names].join(', ')}. The report has the details.`]),
    ...describeReassignment(assessment),
  ];
}

function createHeadline({ risks, otherService, notChecked }: Assessment, hasUnreadValues: boolean): string {
  const open = risks.filter(isOpenRisk);
  const listed = risks.filter(({ accepted }) => accepted === undefined);
  const count = pluralize(open.length, 'risk');
  if (open.some(({ failure }) => failure === 'several'))
    return `Your cluster has ${count} that you must remove or accept`;
  if (open.length > 0) return `Your cluster has ${count} that a single failure triggers`;
  if (listed.some(({ isAssumed }) => isAssumed))
    return 'Your cluster may have a risk that a single failure triggers';
  if (listed.length > 0)
    return `Your cluster has ${pluralize(listed.length, 'risk')} that only several failures together trigger`;
  if (otherService) return `The risks of ${otherService} were not checked`;
  if (hasUnreadValues) return 'Some of your settings could not be checked for risks';
  const subject = notChecked.some(({ needs }) => needs === 'cluster-copy') ? 'files' : 'cluster';
  return `No risk was found in your ${subject}${risks.length > 0 ? ', except for what you accept' : ''}`;
}

function describeRisk(risk: Risk): RiskItem {
  const { name, failure, problem, remedy, advice = [], command, accepted } = risk;
  if (accepted !== undefined)
    return { state: 'accepted', title: name, lines: [toSentence(problem), `Accepted: ${accepted.why}`] };
  const state = isOpenRisk(risk) ? 'open' : 'listed';
  return {
    state,
    title:
      state === 'open' ? name : `${name} (${failure === 'several' ? 'needs several failures' : 'possible'})`,
    lines: [toSentence(remedy), toSentence(problem), ...advice],
    command: command && `${programName} ${command}`,
  };
}

const statuses = { none: 'passed', open: 'failed', listed: 'warning', accepted: 'accepted' } as const;

/** @param notes further ones */
export function showRisks(answer: RiskAnswer, output: Output, notes: readonly string[] = []): Content {
  const findings = answer.items.map(({ state, title, lines: [first, ...others], command }) =>
    finding(
      statuses[state],
      [bold(`${title}:`), ` ${first}`],
      [...others, ...(command ? [['To see the loss: ', code(command)]] : [])],
    ),
  );
  const body = [group(findings), group([...answer.notes, ...notes].map(aside))];
  return output === 'html'
    ? section(answer.headline, body)
    : [headline(statuses[answer.state], answer.headline), body];
}

/** @param files that have the details */
export function formatRisks(
  assessment: Assessment,
  files: readonly string[] = [],
  options: RiskOptions = {},
): string {
  const lacksFile = files.length === 0 && assessment.reassignment !== undefined;
  const written = lacksFile
    ? [`"run" writes ${stepsName} to the folder of its results.`]
    : files.map((path) => `Wrote ${path}`);
  return formatBlocks(showRisks(answerRisks(assessment, options), 'terminal', written));
}
