/** The table of all answers, in Markdown. Several test runs can append to the same table. */
import { appendFileSync, existsSync } from 'node:fs';
import type { Change } from './changes/change.ts';
import { formatSeconds, type Observed } from './judge.ts';
import { getOutageMs } from './run-watch.ts';

const heads = [
  'change',
  'right verdict',
  'printed verdict',
  'first line',
  'outage by watch',
  'outage by the independent client',
  'lost records',
  'mistakes',
  'time',
];

/** Shorter gaps are left out of the table. */
const noticeableMs = 500;

/** @param observed missing if the change could not be made */
export function appendRow(
  file: string,
  change: Change,
  { observed, mistakes, tookMs }: { observed: Observed | undefined; mistakes: string[]; tookMs: number },
): void {
  const { answer, truth = [] } = observed ?? {};
  const stopped = truth.filter(
    ({ topic, gapMs }) => Math.max(gapMs, getOutageMs(answer?.run, topic)) > noticeableMs,
  );
  const row = [
    `${change.id}: ${change.name}`,
    [change.verdict].flat().join(' or '),
    answer?.run?.decision?.verdict ?? 'none',
    answer?.firstLine ?? '',
    stopped.map(({ topic }) => `${topic} ${formatSeconds(getOutageMs(answer?.run, topic))}`),
    [
      ...stopped.map(
        ({ topic, gapMs, isStopped }) => `${topic} ${formatSeconds(gapMs)}${isStopped ? ', not over' : ''}`,
      ),
      ...(change.incomparable === undefined ? [] : [`Not compared. ${change.incomparable}`]),
    ],
    truth
      .filter(({ lost }) => lost !== 0)
      .map(({ topic, lost }) => `${topic} ${Number.isNaN(lost) ? 'unreadable' : lost}`),
    mistakes,
    `${Math.round(tookMs / 1000)} s`,
  ];
  const rows = existsSync(file) ? [row] : [heads, heads.map(() => '---'), row];
  const formatCell = (cell: string | string[]) => [cell].flat().join('<br>').replaceAll('|', '\\|') || 'none';
  appendFileSync(file, rows.map((cells) => `| ${cells.map(formatCell).join(' | ')} |\n`).join(''));
}
