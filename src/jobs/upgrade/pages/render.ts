/**
 * Renders the document of a rehearsal as Markdown, and as an HTML page without scripts and network requests.
 */

import { escapeMarkdown, escapeXml, formatHtml } from '../../../base/text/markup.ts';
import { htmlTable, markdownSection } from '../../../base/text/table.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { formatUnavailability, type Span } from '../../../judge/verdicts/checks/unavailability.ts';
import { htmlFile } from '../../../reports/html/html-file.ts';
import { readStyle } from '../../../reports/style/read-style.ts';
import type { Rehearsal, UpgradeReport } from '../checks/rehearsal.ts';
import { writeDocument } from './document.ts';
import type { Section } from './section.ts';
import { stepsTitle } from './sections/steps-table.ts';

const detailsTitle = 'Details';
const pointToRunbook = (link: string): string => `The operator's instructions are in the runbook, ${link}.`;

export function renderMarkdown(rehearsal: Rehearsal): string {
  const { verdict, sections, details } = writeDocument(rehearsal);
  const blocks = [
    `# ${escapeMarkdown(verdict.title)}`,
    `**${escapeMarkdown(verdict.conclusion)}**`,
    ...listInMarkdown({ items: verdict.grounds }),
    ...sections.flatMap(renderMarkdownSection),
    pointToRunbook('[runbook.md](runbook.md)'),
    ...(details.length === 0 ? [] : [`# ${detailsTitle}`, ...details.flatMap(renderMarkdownSection)]),
  ];
  return `${blocks.join('\n\n')}\n`;
}

type List = Pick<Section, 'items' | 'isNumbered'>;

function renderMarkdownSection(section: Section): string[] {
  const { diff = [] } = section;
  const fenced = diff.length === 0 ? [] : [['```diff', ...diff, '```'].join('\n')];
  return [...markdownSection(section).toSpliced(1, 0, ...listInMarkdown(section)), ...fenced];
}

function listInMarkdown({ items = [], isNumbered }: List): string[] {
  const lines = items.map((item, i) => `${isNumbered ? `${i + 1}.` : '-'} ${escapeMarkdown(item)}`);
  return lines.length === 0 ? [] : [lines.join('\n')];
}

/** Nothing is collapsed, because browsers do not print what is. */
export function renderHtml(rehearsal: Rehearsal): string {
  const { verdict, sections, details } = writeDocument(rehearsal);
  const { report } = rehearsal;
  const style = ['reports/style/colours.css', 'reports/style/common.css', 'jobs/upgrade/pages/upgrade.css']
    .map(readStyle)
    .join('');
  const evidence = details.map((section) =>
    renderSection(section, 'h3', report && section.title === stepsTitle ? renderSteps(report) : ''),
  );
  const body = `<main>
<div class="decision">
<header class="${rehearsal.verdict}">
<h1>${formatHtml(verdict.title)}</h1>
${renderParagraph(verdict.conclusion)}
${listInHtml({ items: verdict.grounds })}
</header>
${sections.map((section) => renderSection(section, 'h2')).join('\n')}
<p>${pointToRunbook('<a href="runbook.html">runbook.html</a>')}</p>
${renderSignature(rehearsal)}
</div>
${details.length === 0 ? '' : `<div class="details">\n<h2>${detailsTitle}</h2>\n${evidence.join('\n')}\n</div>`}
</main>`;
  return htmlFile(verdict.title, style, body);
}

/** Only on paper. */
const renderSignature = ({ verdict }: Rehearsal): string =>
  `<p class="signature"><span>${verdict === 'go' ? 'Approved' : 'Reviewed'} by</span><span>Date</span><span>Signature</span></p>`;

const renderParagraph = (text: string): string => `<p>${formatHtml(text)}</p>`;

function listInHtml({ items = [], isNumbered }: List): string {
  const tag = isNumbered ? 'ol' : 'ul';
  const lines = items.map((item) => `<li>${formatHtml(item)}</li>\n`);
  return lines.length === 0 ? '' : `<${tag}>\n${lines.join('')}</${tag}>`;
}

function renderSection(section: Section, heading: 'h2' | 'h3', figure = ''): string {
  const { title = '', rows, notes = [], diff = [] } = section;
  const parts = [
    `<${heading}>${formatHtml(title)}</${heading}>`,
    figure,
    listInHtml(section),
    rows.length > 0 && htmlTable(section),
    ...notes.map(renderParagraph),
    diff.length > 0 && `<pre>${diff.map(escapeXml).join('\n')}</pre>`,
  ];
  return `<section>\n${parts.filter(Boolean).join('\n')}\n</section>`;
}

/** Draws the steps and the outages on a common time axis. Positions in per cent also fit a phone. */
function renderSteps({ steps, outside }: UpgradeReport): string {
  const first = steps[0];
  if (first === undefined) return '';
  const outages = [...steps.map(({ damage }) => damage), outside];
  const writes = outages.flatMap((each) => each.writes.spans);
  const reads = outages.flatMap((each) => each.reads?.spans ?? []);
  const fromMs = Math.min(first.fromMs, ...[...writes, ...reads].map((span) => span.fromMs));
  const toMs = Math.max(...[...steps, ...writes, ...reads].map((span) => span.toMs));
  const percent = (ms: number) => Math.round((ms / (toMs - fromMs)) * 10_000) / 100;
  const place = (span: Span) =>
    `style="left:${percent(span.fromMs - fromMs)}%;width:${percent(span.toMs - span.fromMs)}%"`;
  const bands = steps.map(
    (step, i) => `<i class="band ${step.what}" ${place(step)} title="${escapeXml(step.name)}">${i + 1}</i>`,
  );
  const renderLane = (spans: readonly Span[], name: string) =>
    `<div class="lane">${spans.map((span) => `<i class="block ${name}" ${place(span)}></i>`).join('')}</div>`;
  const description = steps.map(({ name, damage }, i) => {
    const outage = formatUnavailability(damage.writes);
    return `${i + 1}: ${name}${outage === 'none' ? '' : `, writes unavailable for ${outage}`}`;
  });
  return `<figure>
<div class="strip" role="img" aria-label="${escapeXml(description.join('; '))}">
<div class="lane steps">${bands.join('')}</div>
${renderLane(writes, 'writes')}
${renderLane(reads, 'reads')}
</div>
<figcaption><span>${formatDuration(fromMs)}</span><span class="key"><i class="band"></i>step <i class="block writes"></i>writes unavailable <i class="block reads"></i>reads unavailable</span><span>${formatDuration(toMs)}</span></figcaption>
</figure>`;
}
