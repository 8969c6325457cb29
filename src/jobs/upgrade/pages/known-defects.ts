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
import { joinWithAnd, pluralize, shortenList } from '../../../base/text/words.ts';
import type { Route } from '../model/stages.ts';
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

export const listIds = (ids: readonly string[]): string =>
  ids.length > 2 ? shortenList(ids.join(', '), 2) : joinWithAnd(ids);

export const nameSerious = (ids: readonly string[]): string =>
  `the serious ${ids.length > 1 ? 'defects' : 'defect'} ${listIds(ids)}`;

/** @param ids the defects whose workarounds need access to the nodes */
export function referToProvider(provider: string, { mode }: Route, ids: readonly string[]): string | false {
  const tasks = [
    mode === 'zk-to-kraft' && 'migrate the cluster to KRaft',
    ids.length > 0 && `work around ${listIds(ids)}`,
  ].filter((task) => task !== false);
  return (
    tasks.length > 0 &&
    `${provider} operates your nodes, so only it can ${tasks.join(', and ')}. Ask your provider whether and how it does that.`
  );
}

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
  const { exposed, cured, questions, date, hasGaps, unchecked = ['some versions'] } = defects;
  const manager = request.configuration?.managedBy;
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
  const ofProvider = exposed.filter(
    ({ isLeftToProvider, consequence }) => isLeftToProvider && !['unknown', 'lesser'].includes(consequence),
  );
  const others = exposed.length - shown.length;
  return section(
    defectsTitle,
    !hasSerious &&
      `No serious defect is known for your setup${hasGaps ? `, but ${joinWithAnd(unchecked)} were not checked` : ''}.`,
    list(
      shown.map(
        (defect) => `${defect.id} (${defect.foundIn}): ${defect.effect} ${describeAction(defect, request)}`,
      ),
    ),
    manager !== undefined &&
      manager !== 'Strimzi' &&
      referToProvider(
        manager,
        request,
        ofProvider.map(({ id }) => id),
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
  const { consequence, workaround, acceptedBecause } = defect;
  if (acceptedBecause !== undefined) return `Your project file accepts this: ${acceptedBecause}.`;
  if (consequence === 'lesser') return 'It is not rated as serious.';
  const step = consequence === 'workaround' && outlineRunbook(request).find(({ id }) => id === 'workarounds');
  const sentences = [
    consequence === 'no-go' ? 'This is a reason for the No-go.' : `It is serious, ${describeFix(defect)}.`,
    workaround && `Workaround${step ? ` (step ${step.number} of the runbook)` : ''}: ${workaround}`,
  ];
  return sentences.filter(Boolean).join(' ');
}

function describeFix({ fixedIn, plannedFix }: KnownDefect): string {
  if (fixedIn !== undefined) return `and version ${fixedIn} fixes it`;
  return plannedFix
    ? `and its fix is in ${plannedFix}, which is not released yet`
    : 'and no release fixes it yet';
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
