/** The computed risks of a team's cluster, for the terminal, summary.md and report.html. */
import { stripVTControlCharacters, styleText } from 'node:util';
import { programName } from '../base/program-name.ts';
import { escapeMarkdown } from '../base/text/markup.ts';
import { pluralize, wrapText } from '../base/text/words.ts';
import type { Assessment, Risk } from '../judge/results/risks.ts';
import { isOpenRisk } from '../judge/results/risks.ts';
import { markdownSigns, terminalSigns } from './signs.ts';

export interface RiskAnswer {
  outcome: 'failed' | 'inconclusive' | 'passed';
  headline: string;
  items: RiskItem[];
  /** The basis, and what was not checked. */
  notes: string[];
}

interface RiskItem {
  /** `listed` needs several failures, or is uncertain. */
  state: 'open' | 'listed' | 'accepted';
  title: string;
  lines: string[];
  command?: string | undefined;
}

const states = ['open', 'listed', 'accepted'] as const;

const toSentence = (phrase: string): string =>
  // The name of a setting keeps its case.
  `${phrase.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase())}.`;

export function answerRisks({ risks, isJudged, basis, notChecked }: Assessment): RiskAnswer {
  const { length: open } = risks.filter(isOpenRisk);
  const except = risks.some(({ accepted, failure }) => accepted && failure !== 'several')
    ? ', except what you accept'
    : '';
  const hasDoubts = risks.some(({ isAssumed, accepted }) => isAssumed && !accepted);
  const withoutOpen = hasDoubts
    ? 'Your cluster may have a risk that a single failure triggers'
    : `No risk was found that a single failure triggers${except}`;
  const howToAccept = isJudged
    ? 'To accept a risk, add its name and "why" under "accept" in the project file.'
    : 'Without a project file, risks do not change the exit status.';
  return {
    outcome: open > 0 ? 'failed' : hasDoubts ? 'inconclusive' : 'passed',
    headline:
      open > 0 ? `Your cluster has ${pluralize(open, 'risk')} that a single failure triggers` : withoutOpen,
    items: risks.map(describeRisk).sort((a, b) => states.indexOf(a.state) - states.indexOf(b.state)),
    notes: [
      basis,
      ...notChecked.map(({ subject, reason }) => `Not checked: ${subject}, because ${reason}.`),
      ...(open > 0 ? [howToAccept] : []),
    ],
  };
}

function describeRisk(risk: Risk): RiskItem {
  const { name, failure, problem, remedy, command, accepted } = risk;
  if (accepted !== undefined)
    return { state: 'accepted', title: name, lines: [toSentence(problem), `Accepted: ${accepted.why}`] };
  const state = isOpenRisk(risk) ? 'open' : 'listed';
  return {
    state,
    title:
      state === 'open' ? name : `${name} (${failure === 'several' ? 'needs several failures' : 'possible'})`,
    lines: [toSentence(problem), toSentence(remedy)],
    command: command && `${programName} ${command}`,
  };
}

const itemSigns = {
  open: terminalSigns.failed,
  listed: styleText('yellow', '!'),
  accepted: styleText('yellow', '~'),
};

const wrap = (text: string): string => wrapText(stripVTControlCharacters(text), 76).join('\n    ');

/** @param files that have the details */
export function formatRisks(assessment: Assessment, files: readonly string[] = []): string {
  const { outcome, headline, items, notes } = answerRisks(assessment);
  const lines = items.flatMap(({ state, title, lines, command }) => [
    `  ${itemSigns[state]} ${wrap(`${title}: ${lines.join('\n')}`)}`,
    ...(command === undefined ? [] : [`    To see the loss: ${command}`]),
  ]);
  const lacksFile =
    files.length === 0 &&
    assessment.risks.some((risk) => isOpenRisk(risk) && risk.remedy.includes('reassignment.json'));
  const written = lacksFile
    ? ['"run" writes reassignment.json to the folder of its results.']
    : files.map((path) => `Wrote ${path}`);
  const blocks = [
    `${terminalSigns[outcome]} ${styleText('bold', headline)}`,
    lines.join('\n'),
    [...notes, ...written].map((note) => `  ${wrap(note)}`).join('\n'),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n\n`;
}

export function risksMarkdown(assessment: Assessment): string[] {
  const { outcome, headline, items, notes } = answerRisks(assessment);
  const lines = items.map(({ state, title, lines, command }) => {
    const text = [...lines, ...(command === undefined ? [] : [`To see the loss: ${command}`])].join(' ');
    return `- ${state === 'open' ? markdownSigns.failed : '⚠️'} **${escapeMarkdown(title)}:** ${escapeMarkdown(text)}`;
  });
  return [
    `**${markdownSigns[outcome]} ${headline}.**`,
    lines.join('\n'),
    ...notes.map(escapeMarkdown),
  ].filter(Boolean);
}
