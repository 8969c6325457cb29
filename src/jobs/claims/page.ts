/** The claims with their verdicts: in short for a terminal, and with their measurements as Markdown. */

import { styleText } from 'node:util';
import { table } from '../../base/document/blocks.ts';
import { renderMarkdown } from '../../base/document/markdown.ts';
import { layOutRows } from '../../base/document/terminal.ts';
import { formatInterval, pluralize } from '../../base/text/words.ts';
import { minRuns } from '../../judge/analysis/run-counts.ts';
import { formatMeasure } from '../../judge/numbers/format-measure.ts';
import type { ClaimEvidence } from './claim.ts';
import type { ClaimResult, ClaimVerdict, DecidedClaim } from './decide.ts';

const signs: Record<ClaimVerdict, string> = {
  confirmed: '✅',
  refuted: '❌',
  mixed: '⚖️',
  inconclusive: '–',
};

/** The worst first: what surprises readers is refuted. */
const order = ['refuted', 'mixed', 'inconclusive', 'confirmed'] as const satisfies ClaimVerdict[];

/** Each claim in a line, by verdict, for a terminal with 80 columns. */
export function claimsInTerminal(decided: readonly DecidedClaim[]): string {
  const byVerdict = Map.groupBy(decided, ({ verdict }) => verdict);
  return order
    .filter((verdict) => byVerdict.has(verdict))
    .map((verdict) => {
      const own = byVerdict.get(verdict)!;
      const rows = own.map(({ claim, reason }) => [
        '-',
        `${claim.says}${reason === undefined ? '' : ` (${reason})`}`,
      ]);
      return `${styleText('bold', `${own.length} ${verdict}`)}\n${layOutRows(rows, 80).join('\n')}`;
    })
    .join('\n\n');
}

export function claimsMd(decided: readonly DecidedClaim[]): string {
  const counts = Map.groupBy(decided, ({ verdict }) => verdict);
  const rows = decided.flatMap(({ claim, verdict, reason, findings }) => {
    const evidence = claim.evidence.map((each) => {
      const own = findings.filter((finding) => finding.evidence === each);
      return [formatEvidence(each), own.map(formatFinding).join('; ') || 'no runs yet'];
    });
    const result = `${signs[verdict]} ${verdict}${reason === undefined ? '' : `: ${reason}`}`;
    const [first = ['–', '–'], ...rest] = evidence;
    return [[claim.id, claim.says, ...first, result], ...rest.map((cells) => ['', '', ...cells, ''])];
  });
  return `# Claims about Kafka

${[...counts].map(([verdict, { length }]) => `${length} ${verdict}`).join(', ')}.

A verdict needs at least ${minRuns} runs in each mode. A claim is *confirmed* if all runs confirm it, *refuted* if none does, and *mixed* if runs or modes differ. A claim with several parts is confirmed only if every part is confirmed, and is refuted if any part is refuted. A claim that may still be true under other conditions, such as in a large cluster, is *inconclusive* instead of refuted.
"Measured" is the median with its 95 % confidence interval; with fewer than six runs, the interval goes from the minimum to the maximum.

${renderMarkdown(table({ heads: ['claim', 'statement', 'expected', 'measured', 'verdict'], rows })).trimEnd()}
`;
}

/** "kraft 3.9.2: 9.1 s (8.0 to 10.0 s), 5 of 5 runs confirm". */
function formatFinding({
  evidence,
  mode,
  kafkaVersion,
  measured,
  confirming,
  interval,
}: ClaimResult): string {
  const { median, from, to } = interval;
  const value = formatInterval(median, from, to, (each) => formatValue(evidence, each));
  return `${mode} ${kafkaVersion}: ${value}, confirmed by ${confirming} of ${pluralize(measured.length, 'run')}`;
}

function formatEvidence(evidence: ClaimEvidence): string {
  const { experiment, at, measure, atLeast, atMost } = evidence;
  const bounds = [
    atLeast === undefined ? [] : `≥ ${formatValue(evidence, atLeast)}`,
    atMost === undefined ? [] : `≤ ${formatValue(evidence, atMost)}`,
  ];
  return `${experiment}${at === undefined ? '' : ` at ${at.set.join(' ')}`}: ${measure} ${bounds.flat().join(', ')}`;
}

function formatValue({ measure }: ClaimEvidence, value: number): string {
  return value === Infinity ? 'not seen' : formatMeasure(measure, value);
}
