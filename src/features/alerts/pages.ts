/** What alerts noticed in a suite: a matrix of failures and alerts, and the alerts that nobody can trust. */

import {
  aside,
  type Block,
  type Output,
  type Row,
  rows,
  section,
  styled,
  table,
  toBlocks,
} from '../../base/document/blocks.ts';
import { formatLongDuration, formatRange, pluralize } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { formatOutages } from '../../reports/tables.ts';
import {
  type AlertGate,
  doubtfulStates,
  getFirstAlertMs,
  hasFired,
  isNoticeable,
  listRunsWithAlerts,
  listSilentRuns,
  noticeableOutageMs,
  type RunWithAlerts,
} from './gate.ts';
import type { Alert, Alerts } from './measure.ts';

const nameRun = ({ experiment, mode, kafkaVersion }: Pick<Run, 'experiment' | 'mode' | 'kafkaVersion'>) =>
  `${experiment} ${mode} ${kafkaVersion}`;

const isNoticed = ({ state }: Alert) => state === 'fired' || state === 'pending';

/** Says why `--gate` is inconclusive. */
export function explainInconclusiveGate({ unevaluated, uncertain }: AlertGate): string {
  if (unevaluated.length > 0)
    return `the alerts could not be evaluated for ${unevaluated.map(nameRun).join(', ')}, so --gate is inconclusive`;
  if (uncertain.length > 0)
    return `only alerts that may never fire reacted in time to ${uncertain.map(nameRun).join(', ')}, so --gate is inconclusive`;
  return `no failure made writes unavailable for ${formatLongDuration(noticeableOutageMs)} or more, so --gate is inconclusive; use --suite extended to test more failures`;
}

/** Failures, each with its repeats and the alerts that noticed it, the longest outage first. */
function groupByFailure(results: readonly Result[]) {
  const runs = listRunsWithAlerts(results).filter(({ faults }) => faults.length > 0);
  return [...Map.groupBy(runs, nameRun)].map(([name, repeats]) => {
    const noticed = repeats.flatMap((run) =>
      run.alerts.rules.filter(isNoticed).map((alert) => ({ run, alert })),
    );
    const alerts = [...Map.groupBy(noticed, ({ alert }) => alert.name)].map(([alert, found]) => {
      const runs = new Set(found.map(({ run }) => run)).size;
      const share = runs === repeats.length ? '' : ` in ${runs} of ${repeats.length} runs`;
      return { name: alert, text: `${formatTimes(found.map((each) => each.alert))}${share}` };
    });
    return { name, repeats, alerts };
  });
}

/** "12.0 s" after the failure; in parentheses if the alert would have fired later, had the failure lasted. */
function formatTimes(found: readonly Alert[]): string {
  const fired = found.filter(({ state }) => state === 'fired');
  const times = (fired.length > 0 ? fired : found).map(({ afterMs }) => afterMs ?? 0);
  const text = formatRange(Math.min(...times), Math.max(...times), formatLongDuration);
  return fired.length > 0 ? text : `(${text})`;
}

/** Nothing without alerts. */
export function showSuite(results: readonly Result[], output: Output): Block[] {
  const problems = listProblems(results).map(({ title, note, heads, rows: listed }) =>
    listed.length === 0
      ? section(title)
      : section(
          title,
          note && aside(note),
          output === 'terminal' ? rows(listed) : table({ title, heads, rows: listed }),
        ),
  );
  return toBlocks([showMatrix(results, output), problems]);
}

function showMatrix(results: readonly Result[], output: Output): Block | undefined {
  const failures = groupByFailure(results);
  if (failures.length < 2) return undefined;
  const title = 'Alerts by failure';
  const note = aside(
    'The time from the failure until each alert fired. A time in parentheses means that the alert was still pending, and would have fired at that time if the failure had continued.',
  );
  // A terminal is too narrow for the matrix.
  if (output === 'terminal') {
    const listed = failures.map(
      ({ name, alerts }): Row => [
        name,
        alerts.map((alert) => `${alert.name} ${alert.text}`).join(', ') || '–',
      ],
    );
    return section(title, note, rows(listed));
  }
  const names = [...new Set(failures.flatMap(({ alerts }) => alerts.map(({ name }) => name)))].toSorted();
  const matrix = table({
    title,
    heads: ['failure', 'writes unavailable', ...names],
    rows: failures.map(({ name, repeats, alerts }) => [
      name,
      formatOutages(repeats, 'writes'),
      ...names.map((column) => alerts.find((alert) => alert.name === column)?.text ?? ''),
    ]),
  });
  return section(title, note, names.length > 1 ? styled('matrix', matrix) : matrix);
}

/** "18.4 s; the first alert would have fired after 62.0 s", "32.0 s and 1,041 records lost; no alert". */
function describeSilence(run: RunWithAlerts): string {
  const { lost } = run.safety;
  const firstMs = getFirstAlertMs(run);
  const loss = lost ? ` and ${pluralize(lost, 'record')} lost` : '';
  const first =
    firstMs === undefined
      ? `no alert${getFirstAlertMs(run, doubtfulStates) === undefined ? '' : ' is certain to fire'}`
      : `the first alert would have fired after ${formatLongDuration(firstMs)}`;
  return `${formatLongDuration(run.produce.longestMs!)}${loss}; ${first}`;
}

function listProblems(
  results: readonly Result[],
): { title: string; note?: string; heads: string[]; rows: Row[] }[] {
  const runs = listRunsWithAlerts(results);
  const failures = new Set(runs.filter(({ faults }) => faults.length > 0).map(nameRun));
  // Several rules can have the same name, such as a warning and a critical alert.
  const alerts = [
    ...Map.groupBy(
      runs.flatMap((run) => run.alerts.rules.map((rule) => ({ ...rule, run }))),
      ({ name }) => name,
    ),
  ];
  const noticeable = runs.filter(isNoticeable);
  return [
    {
      title: `Writes unavailable for ${formatLongDuration(noticeableOutageMs)} or more, and no alert fired`,
      note: `An alert fired in ${noticeable.filter(hasFired).length} of ${pluralize(noticeable.length, 'failure')} that made writes unavailable for at least this long. In the failures below, writes recovered before any alert fired. In production, alerts arrive later than shown here if your Prometheus scrapes less often or your alerts are grouped.`,
      heads: ['failure', 'writes unavailable'],
      rows: listSilentRuns(results).map((run) => [nameRun(run), describeSilence(run)]),
    },
    {
      title: 'False alarms',
      heads: ['alert', 'fired without a failure'],
      rows: alerts.flatMap(([name, rules]) => {
        const found = new Set(rules.filter(({ state }) => state === 'false alarm').map(({ run }) => run));
        return found.size === 0 ? [] : [[name, `in ${pluralize(found.size, 'run')}`]];
      }),
    },
    {
      title: 'Alerts that may never fire',
      note: 'These alerts react to a change, which leaves the range of their query before "for" is over. They fire only if the change keeps happening. Make "for" shorter than the range.',
      heads: ['alert', 'for'],
      rows: alerts.flatMap(([name, rules]) => {
        const uncertain = rules.find(({ state }) => state === 'uncertain');
        return uncertain === undefined ? [] : [[name, formatLongDuration(uncertain.forMs)]];
      }),
    },
    {
      title: 'Alerts without data',
      heads: ['alert', 'missing metrics'],
      // A rule for ZooKeeper has no data with KRaft, and is still right.
      rows: alerts
        .filter(([, rules]) => rules.every(({ state }) => state === 'no data'))
        .map(([name, rules]) => [name, [...new Set(rules.flatMap(({ missing }) => missing))].join('; ')]),
    },
    {
      title: 'Alerts that none of these failures triggered',
      heads: ['alert', 'severity'],
      rows: alerts
        .filter(
          ([, rules]) =>
            failures.size > 1 &&
            rules.some(({ state }) => state === 'silent') &&
            rules.every(({ state }) => state === 'silent' || state === 'no data'),
        )
        .map(([name, rules]) => [name, rules[0]!.severity ?? '']),
    },
  ];
}

/** In the order of the table. */
const alertStates = {
  fired: 'fired',
  pending: 'would fire if the fault lasted longer',
  'false alarm': 'false alarm',
  uncertain: 'may never fire',
  late: 'reacted only during the healing',
  'no data': 'no data',
  silent: 'did not fire',
};

export function showRun({ rules }: Alerts): Block {
  const after = (ms: number | null) => (ms === null ? '–' : formatLongDuration(ms));
  const order = Object.keys(alertStates);
  const listed = rules
    .toSorted((a, b) => order.indexOf(a.state) - order.indexOf(b.state))
    .map(({ name, severity, state, afterMs, forMs, missing }) => [
      name,
      severity ?? '–',
      alertStates[state],
      after(afterMs),
      after(forMs),
      missing.join('; ') || '–',
    ]);
  const heads = [
    'alert',
    'severity',
    'state',
    'time after the fault',
    'pending period (for)',
    'missing data',
  ];
  return section('Alerts', table({ title: 'alerts', heads, rows: listed }));
}
