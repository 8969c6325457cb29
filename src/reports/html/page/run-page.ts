/** The page of one run. */
import { nameVariant } from '../../../results/outcomes.ts';
import { formatLongDuration, formatUtc } from '../../../text/words.ts';
import { describeChanges } from '../../run-details.ts';
import { nameCluster } from '../../run-names.ts';
import type { PageData, PageResult, PageRun } from '../page-data.ts';
import { changeOf } from './changes.ts';
import { aside, type Child, collapsedTable, h, list, section, table, verbatim } from './dom.ts';
import { breadcrumb } from './filter.ts';
import { recoveryStairs } from './recovery.ts';
import { changeSections, checkTable } from './run-change.ts';
import { eventTable, nodeConfigs, nodeLogs, outageTable, testMachineNotes } from './run-events.ts';
import { alertTable, clientTable, expectationTable, faultDetails, guaranteeTable } from './run-results.ts';
import {
  descriptionOf,
  experimentAddress,
  outcomeClass,
  outcomeMark,
  runAddress,
  runCommand,
} from './run-text.ts';
import { chartHelp, timelineCharts } from './timeline.ts';

export function runPage(data: PageData, result: PageResult, signal: AbortSignal): HTMLElement {
  return h('article', heading(data, result), ...runSections(data, result, signal));
}

/** Rows of the summary that have a section of their own. The staircase of the recovery can show only one fault. */
const listSectionLabels = ({ faults }: PageRun): string[] =>
  faults.length > 1 ? ['Expected'] : ['Recovery', 'Expected'];

function runSections(data: PageData, result: PageResult, signal: AbortSignal): Child[] {
  const { run, timeline, summary = [], measures = [] } = result;
  if (run === undefined) return [];
  const [logs, configs] = [nodeLogs(result), nodeConfigs(data, result)];
  const elections = describeChanges(run).map((text) => aside(text));
  return [
    h(
      'dl',
      { class: 'summary' },
      ...summary
        .filter(([label]) => !listSectionLabels(run).includes(label))
        .map(([label, text]) => h('div', h('dt', label), h('dd', text))),
    ),
    section(
      'Timeline',
      timeline === undefined ? aside('This run has no timeline.') : timelineCharts({ run, timeline }, signal),
      chartHelp(run),
      outageTable(run),
      timeline !== undefined && eventTable(run, timeline),
    ),
    run.change === null ? section('Faults', ...faultDetails(run)) : changeSections(run, run.change),
    run.decision !== undefined && section('Statements', checkTable(run.decision)),
    h(
      'div',
      { class: 'pair' },
      run.faults.length === 1 && section('Recovery', recoveryStairs(run), ...elections),
      run.faults.length > 1 && elections.length > 0 && section('Elections', ...elections),
      run.decision === undefined && section('Expectations', ...expectationTable(run)),
      section('Guarantees', ...guaranteeTable(run)),
    ),
    run.alerts !== null && section('Alerts', alertTable(run.alerts)),
    section('Clients', clientTable(run)),
    section(
      'All measures',
      collapsedTable('with their names for expectations', () =>
        table({ title: 'measures', heads: ['part', 'measures that are not 0'], rows: measures }),
      ),
    ),
    section('Test machine', ...testMachineNotes(run)),
    logs.length === 0 ? null : section('Node logs around the faults', ...logs),
    configs.length === 0 ? null : section('Effective configuration', ...configs),
  ];
}

function heading(data: PageData, result: PageResult): HTMLElement {
  const { experiment, n, attempt, run, outcome, reasons, tookMs, subject } = result;
  const siblings = data.results.filter((each) => each.experiment === experiment && each !== result);
  const facts = [
    subject,
    n > 1 && `repeat ${n}`,
    attempt > 1 && `attempt ${attempt}`,
    ...(run === undefined
      ? []
      : [`started ${formatUtc(run.startedAt)}`, `client ${run.client}`, `seed ${run.seed}`]),
    tookMs > 0 && `took ${formatLongDuration(tookMs)}`,
    changeOf(data, result)?.text,
  ];
  const experimentLink = (text: string) => h('a', { href: experimentAddress(experiment) }, text);
  return h(
    'header',
    breadcrumb(experimentLink(experiment)),
    h('h1', experiment, h('span', { class: 'mode' }, ` ${nameCluster(result)}`)),
    h(
      'div',
      { class: `reasons ${outcomeClass(outcome)}` },
      outcomeMark(outcome),
      reasons.length > 0 && list(reasons),
    ),
    descriptionOf(data, experiment),
    h('p', { class: 'under' }, facts.filter(Boolean).join(' · ')),
    siblings.length > 0 &&
      h(
        'p',
        { class: 'siblings' },
        experimentLink('side by side'),
        ...siblings.map((each) =>
          h('a', { href: runAddress(each) }, `${nameVariant(each)} `, outcomeMark(each.outcome)),
        ),
      ),
    // Only experiments of this project can be run by their name.
    subject !== undefined && commandLine(runCommand(result, data)),
  );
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
