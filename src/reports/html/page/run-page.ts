/**
 * The page of one run: the verdict, the user's own application, what the probe measured, and then the
 * evidence, which is collapsed.
 */

import { type Row, rows } from '../../../base/document/blocks.ts';
import { statusClass } from '../../../base/document/html.ts';
import { formatLongDuration, formatUtc } from '../../../base/text/words.ts';
import { getRepeatKey } from '../../../judge/numbers/repeats.ts';
import { getFinalResults, isExperiment, listGrounds, nameVariant } from '../../../judge/verdicts/outcomes.ts';
import { listCausesOfRun } from '../../objectives/omit-repeated.ts';
import { listClients } from '../../run/clients.ts';
import { describeChanges } from '../../run/describe.ts';
import { nameCluster } from '../../run/names.ts';
import type { PageData, PageResult, PageRun } from '../page-data.ts';
import { changeOf } from './changes.ts';
import {
  aside,
  type Child,
  collapsedTable,
  collapsible,
  h,
  list,
  render,
  section,
  table,
  verbatim,
} from './dom.ts';
import { breadcrumb } from './filter.ts';
import { causeBoxesOfRun } from './objectives.ts';
import { judgedOutages } from './outage-bars.ts';
import { pictureSection } from './picture.ts';
import { delayBreakdown, recoveryStairs } from './recovery.ts';
import { eventTable, nodeConfigs, nodeLogs, outageTable, testMachineNotes } from './run-events.ts';
import {
  checkTable,
  clientTable,
  errorTable,
  expectationTable,
  faultDetails,
  guaranteeTable,
} from './run-results.ts';
import {
  answerList,
  descriptionOf,
  experimentAddress,
  hasOwnResults,
  resultMark,
  runAddress,
  runCommand,
} from './run-text.ts';
import { chartHelp, timelineCharts } from './timeline.ts';

export function runPage(data: PageData, result: PageResult, signal: AbortSignal): HTMLElement {
  const { run } = result;
  return h(
    'article',
    heading(data, result),
    run !== undefined && [...summaryAndTimeline(run, result, signal), ...findings(run)],
    repeatSection(data, result),
    run !== undefined && evidence(data, run, result),
  );
}

function heading(data: PageData, result: PageResult): HTMLElement {
  const { experiment, run, outcome } = result;
  const siblings = data.results.filter((each) => each.experiment === experiment && each !== result);
  const experimentLink = (text: string) => h('a', { href: experimentAddress(experiment) }, text);
  // The summary of a change has the grounds of a go itself.
  const reasons =
    run?.decision && !isExperiment(run) && !run.view.change ? listGrounds(run.decision) : result.reasons;
  const { objectives } = data;
  const change = changeOf(data, result);
  return h(
    'header',
    breadcrumb(experimentLink(experiment)),
    h('h1', experiment, h('span', { class: 'mode' }, ` ${nameCluster(result)}`)),
    h(
      'div',
      { class: `reasons ${statusClass(outcome)}` },
      resultMark(result),
      reasons.length > 0 && list(reasons),
    ),
    judgedOutages(run),
    answerList(run, reasons),
    objectives && causeBoxesOfRun(objectives, result),
    pointToCauses(data, result),
    descriptionOf(data, experiment),
    change !== undefined && h('p', { class: 'under' }, `Compared with the earlier results: ${change.text}`),
    siblings.length > 0 &&
      h(
        'p',
        { class: 'siblings' },
        experimentLink('compare side by side'),
        ...siblings.map((each) =>
          h('a', { href: runAddress(each) }, `${nameVariant(each)} `, resultMark(each)),
        ),
      ),
  );
}

/** Of several repeats, only the worst has the causes, with the values to set. */
function pointToCauses({ objectives, results }: PageData, result: PageResult): Child {
  const worst = getFinalResults(results).find(
    (each) => getRepeatKey(each) === getRepeatKey(result) && listCausesOfRun(objectives, each).length > 0,
  );
  if (worst === undefined || worst.index === result.index || result.outcome !== 'failed') return undefined;
  const link = h('a', { href: runAddress(worst) }, `the page of run ${worst.n}`);
  return h('p', 'For the causes and the values to set, see ', link, ', the worst run of this experiment.');
}

const summaryList = (labelled: readonly Row[]): Child => render(rows(labelled))[0];

function summaryAndTimeline(run: PageRun, { timeline }: PageResult, signal: AbortSignal): Child[] {
  const { own, others } = run.view.summary;
  const ofHealthCheck = run.view.delays.filter(({ does }) => does === 'serves').map(delayBreakdown);
  const charts =
    timeline === undefined ? aside('This run has no timeline.') : timelineCharts({ run, timeline }, signal);
  const help = timeline !== undefined && chartHelp(run);
  const picture = timeline && pictureSection(run, timeline, signal);
  const ownChart = charts.querySelector('.chart-own');
  // The summary of a watch says what to do next, so it always comes first.
  if (ownChart === null || run.view.change) {
    return [summaryList([...own, ...others]), ...ofHealthCheck, picture, section('Timeline', charts, help)];
  }
  // Inside the group of charts, so that all charts share their cursor and their zoom.
  const aboutProbe = aside(
    'The probe is the client of kafka-chaos. It writes test records to a topic of its own.',
  );
  ownChart.after(
    h(
      'div',
      ...ofHealthCheck,
      summaryList(own),
      section('Kafka and the probe', aboutProbe, summaryList(others)),
    ),
  );
  return [picture, charts, help];
}

const hasViolations = ({ verdicts }: PageRun) => verdicts.some(({ outcome }) => outcome === 'failed');

function findings(run: PageRun): Child[] {
  const elections = describeChanges(run).map((text) => aside(text));
  // Every run has a kafkajs group. Its line in the summary is enough, unless the user asked for more.
  const isAsked = run.workload.requestLog || run.workload.applications.length > 0;
  const delays = run.view.delays.filter(({ does }) => does !== 'serves' && isAsked);
  return [
    delays.length > 0 && section('Clients that recovered later than Kafka', ...delays.map(delayBreakdown)),

    h(
      'div',
      { class: 'pair' },
      run.faults.length === 1 &&
        section(
          hasOwnResults(run) ? 'Kafka and the probe after the fault' : 'After the fault',
          recoveryStairs(run),
          ...elections,
        ),
      run.faults.length > 1 && elections.length > 0 && section('Elections', ...elections),
      isExperiment(run) && section('Checks', ...expectationTable(run)),
    ),
    hasViolations(run) && section('Checks of the test records', ...guaranteeTable(run)),
    ...render(run.view.sections),
    listClients(run).length > 1 && section('Clients', clientTable(run)),
  ];
}

function evidence(data: PageData, run: PageRun, result: PageResult): HTMLElement {
  const { timeline, measures = [] } = result;
  const [logs, configs] = [nodeLogs(result), nodeConfigs(data, result)];
  return section(
    'Evidence',
    Boolean(run.decision?.checklist.length) &&
      collapsible('Checks behind the verdict', checkTable(run.decision!)),
    !run.view.change && collapsible('Faults and actions', ...faultDetails(run)),
    !hasViolations(run) && collapsible('Checks of the test records', ...guaranteeTable(run)),
    listClients(run).length === 1 && collapsible('Writes and latency of the probe', clientTable(run)),
    outageTable(run),
    timeline !== undefined && eventTable(run, timeline),
    collapsedTable('All metrics, with the names that expectations use', () =>
      table({ title: 'metrics', heads: ['section of run.json', 'metrics that are not 0'], rows: measures }),
    ),
    errorTable(run),
    logs.length > 0 && collapsible('Node logs around the faults', ...logs),
    configs.length > 0 && collapsible('Effective configuration of each node', ...configs),
    collapsible('Test machine', ...testMachineNotes(run)),
  );
}

function repeatSection(data: PageData, result: PageResult): HTMLElement {
  const { n, attempt, run, tookMs, subject, command } = result;
  const facts = [
    run !== undefined && `started ${formatUtc(run.startedAt)}`,
    tookMs > 0 && `took ${formatLongDuration(tookMs)}`,
    n > 1 && `repeat ${n}`,
    attempt > 1 && `attempt ${attempt}`,
  ];
  return section(
    'This run',
    h('p', { class: 'under' }, facts.filter(Boolean).join(' · ')),
    // Only experiments of this project can be run by their name.
    (command ?? subject) !== undefined && [
      commandLine(runCommand(result, data)),
      aside(explainCommand(result)),
    ],
  );
}

function explainCommand({ command }: PageResult): string {
  if (command === undefined) {
    return 'This command is derived from the results, so it may lack options that you used, such as --service-command.';
  }
  const secrets = command.includes('***') ? ' Replace *** with the secret, which was not stored.' : '';
  return `To repeat the run, use this command in the same directory and with the same environment variables.${secrets}`;
}

function commandLine(command: string): HTMLElement {
  const code = h('code', verbatim(command));
  const copy = h('button', { type: 'button', class: 'quiet' }, 'copy');
  copy.addEventListener('click', () => {
    navigator.clipboard.writeText(command).then(
      () => {
        copy.textContent = 'copied';
      },
      // Without access to the clipboard, the reader can copy the selection.
      () => getSelection()?.selectAllChildren(code),
    );
  });
  return h('p', { class: 'command' }, code, copy);
}
