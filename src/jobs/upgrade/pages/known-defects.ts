/** Kafka's known defects that can hit the team during and after the change, and those that it cures. */

import {
  type Content,
  code,
  type Inline,
  link,
  list,
  paragraph,
  section,
  type Text,
  tableSection,
} from '../../../base/document/blocks.ts';
import { joinWithAnd, pluralize } from '../../../base/text/words.ts';
import type { KnownDefect, UpgradeRequest } from '../model/upgrade-json.ts';
import { findDefects, outlineRunbook } from '../runbook/outline.ts';

export const defectsTitle = 'Known defects of Kafka';

const maxSummarized = 5;

/** @param traits at least one */
export const askAboutTraits = (traits: readonly string[]): Inline[] => [
  `Your files do not show whether you use ${joinWithAnd(traits)}. Answer with true or false in the project file, as in `,
  code(`uses: { ${traits[0]}: true }`),
  '.',
];

/**
 * The serious defects, for the terminal and for the first page.
 * @param options.hasLesser fills the list with the lesser defects that the change brings
 * @param options.where what has the complete lists
 */
export function summarizeDefects(
  request: UpgradeRequest,
  { hasLesser = false, where = "The rehearsal's report" } = {},
): Content {
  const defects = findDefects(request);
  if (defects === undefined) return undefined;
  const { exposed, cured, questions, date, hasGaps } = defects;
  const isWorthNaming = ({ consequence, isNew, harm, likelihood, onlyWith }: KnownDefect): boolean =>
    consequence === 'lesser'
      ? hasLesser && isNew && harm !== 'other' && likelihood !== 'rare' && onlyWith === undefined
      : consequence !== 'unknown';
  const shown = exposed.filter(isWorthNaming).slice(0, maxSummarized);
  const unknown = exposed.filter(({ consequence }) => consequence === 'unknown');
  const hasSerious = exposed.some(({ consequence }) => consequence !== 'lesser');
  const question =
    questions.length > 0
      ? askAboutTraits(questions)
      : [
          `Your files do not show whether you use ${[...new Set(unknown.map(({ onlyWith }) => onlyWith))].join('; or ')}.`,
        ];
  const others = exposed.length - shown.length;
  return section(
    defectsTitle,
    !hasSerious &&
      `No serious defect is known for your setup${hasGaps ? ', but some versions were not checked' : ''}.`,
    list(
      shown.map(
        (defect) => `${defect.id} (${defect.foundIn}): ${defect.effect} ${describeAction(defect, request)}`,
      ),
    ),
    unknown.length > 0 &&
      paragraph(
        `${pluralize(unknown.length, `${shown.length > 0 ? 'further ' : ''}serious defect`)} may apply. `,
        ...question,
      ),
    `${where} lists ${pluralize(others, shown.length > 0 ? 'other defect' : 'defect')} that may apply, and ${cured.length} that the change cures (as of ${date}).`,
  );
}

function describeAction(defect: KnownDefect, request: UpgradeRequest): string {
  const { consequence, workaround, fixedIn, acceptedBecause } = defect;
  const fix = fixedIn === undefined ? 'No release fixes it yet.' : `Version ${fixedIn} fixes it.`;
  if (acceptedBecause !== undefined) return `Your project file accepts this: ${acceptedBecause}.`;
  if (consequence === 'no-go') return 'This is a reason for the No-go.';
  if (consequence === 'lesser') return 'It is not rated as serious.';
  if (consequence !== 'workaround') return [fix, workaround].filter(Boolean).join(' ');
  const step = outlineRunbook(request).find(({ id }) => id === 'workarounds');
  return `Workaround${step ? ` (step ${step.number} of the runbook)` : ''}: ${workaround}`;
}

const linkTicket = (id: string): Text =>
  id.startsWith('KAFKA-') ? link(id, `https://issues.apache.org/jira/browse/${id}`) : id;

const addCondition = ({ effect, onlyWith }: Pick<KnownDefect, 'effect' | 'onlyWith'>): string =>
  onlyWith === undefined ? effect : `${effect} This applies only if you use ${onlyWith}.`;

/** The complete lists, for the details. */
export function writeDefects(request: UpgradeRequest): Content {
  const defects = findDefects(request);
  if (defects === undefined) return undefined;
  const exposed = defects.exposed.map((defect) => [
    linkTicket(defect.id),
    defect.consequence === 'lesser' ? 'no' : 'yes',
    `${defect.foundIn}${defect.isNew ? ' (new for you)' : ''}`,
    defect.fixedIn ?? 'no release',
    [addCondition(defect), defect.workaround && `Workaround: ${defect.workaround}`].filter(Boolean).join(' '),
  ]);
  const cured = defects.cured.map((each) => [
    linkTicket(each.id),
    each.isSerious ? 'yes' : 'no',
    addCondition(each),
  ]);
  return [
    tableSection(
      {
        title: 'All defects that may apply',
        heads: ['defect', 'serious', 'in', 'fixed in', 'effect'],
        rows: exposed,
      },
      `The catalogue is model-labelled, and has Kafka's fixes up to ${defects.date}. A defect is serious if it is common and does not end by itself, or if it is occasional and not even a restart ends it.`,
    ),
    cured.length > 0 &&
      tableSection({
        title: 'Defects that the change cures',
        heads: ['defect', 'serious', 'effect'],
        rows: cured,
      }),
  ];
}
