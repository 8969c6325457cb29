/**
 * The content of the document for the people who have to approve the real upgrade. They do not know
 * kafka-chaos.
 */

import { formatRate } from '../../base/text/bytes.ts';
import type { Table } from '../../base/text/table.ts';
import { formatCount, formatKnown, formatLongDuration, formatUtc, pluralize } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { listApplications } from '../../judge/numbers/activities.ts';
import { listUncheckedObjectives } from '../../judge/verdicts/objectives/limits.ts';
import type { Rehearsal, UpgradeReport } from '../../judge/verdicts/upgrade/rehearsal.ts';
import { modeNames } from '../../model/cluster/mode.ts';
import { verdictWords } from '../run/verdict-word.ts';
import { writeBehaviour } from './sections/behaviour.ts';
import { writeConfiguration } from './sections/configuration.ts';
import { writeFailureComparison, writeFaults } from './sections/failures.ts';
import { writeApplications, writeImpact } from './sections/impact.ts';
import { writeInstructions, writeProductionChecks } from './sections/instructions.ts';
import { type Section, writePreflight } from './sections/preflight.ts';
import { writeProcedure } from './sections/procedure.ts';
import { writeRollbacks } from './sections/rollbacks.ts';
import { writePhases, writeSteps } from './sections/steps-table.ts';

/** The notes of a table are below it. */
interface UpgradeDocument {
  /** Paragraphs on how the upgrade was rehearsed. */
  about: string[];
  /** What a change board needs for its decision: one page. */
  sections: Section[];
  /** The evidence. */
  details: Table[];
}

/**
 * "Kafka 3.9.2 to 4.3.1 in KRaft", "ZooKeeper to KRaft on Kafka 3.9.2, with a rollback after dual-write, then
 * to 4.3.1".
 */
export function nameRehearsal({
  request,
  endsOnOldVersion,
}: Pick<Rehearsal, 'request' | 'endsOnOldVersion'>): string {
  const { from, via = from, to, rollbackAfter, mode } = request;
  if (mode !== 'zk-to-kraft') {
    return `Kafka ${from} to ${to}${endsOnOldVersion ? ' and back' : ''} ${mode === 'zk' ? 'with' : 'in'} ${modeNames[mode]}`;
  }
  const rollback = rollbackAfter === undefined ? '' : `, with a rollback after ${rollbackAfter}`;
  const start =
    via === from ? `ZooKeeper to KRaft on Kafka ${from}` : `Kafka ${from} to ${via}, then ZooKeeper to KRaft`;
  return `${start}${rollback}${to === via ? '' : `, then to ${to}`}`;
}

/** "Go, Kafka 3.9.2 to 4.3.1 in KRaft". */
export function writeVerdict(rehearsal: Rehearsal): string {
  return `${verdictWords[rehearsal.verdict]}, ${nameRehearsal(rehearsal)}`;
}

export function writeHeadline(rehearsal: Rehearsal): string {
  return `${writeVerdict(rehearsal)}: ${rehearsal.reasons.join('; ')}`;
}

/** A go has conditions and gaps, which readers would overlook in one long sentence. */
export function splitHeadline(rehearsal: Rehearsal): { headline: string; items: string[] } {
  return rehearsal.verdict === 'go'
    ? { headline: `${writeVerdict(rehearsal)}:`, items: rehearsal.reasons }
    : { headline: writeHeadline(rehearsal), items: [] };
}

export const describeAdvice = ({ advice }: Rehearsal): string[] =>
  advice.length === 0 ? [] : [`What to do: ${advice.join(' ')}`];

const aboutDefaults =
  "The brokers used Kafka's default configuration. To rehearse with your own, add --broker-config.";

export function writeDocument(rehearsal: Rehearsal): UpgradeDocument {
  const { request, report, otherAttempts } = rehearsal;
  const { findings = [], diff = [], notChecked = [] } = request.configuration?.preflight ?? {};
  const ofObjectives = report === null ? [] : listUncheckedObjectives(report.run);
  const preflight = writePreflight({ findings, diff, notChecked: [...ofObjectives, ...notChecked] });
  if (report === null) {
    const details =
      preflight.length === 0 ? [] : [writeProductionChecks(request, []), ...writeProcedure(request)];
    return { about: [], sections: [...preflight, ...writeBehaviour(rehearsal)], details };
  }
  return {
    about: [
      ...describeAdvice(rehearsal),
      describeRun(report.run),
      ...otherAttempts.map(
        ({ verdict, reasons }) =>
          `The verdict of another attempt was ${verdictWords[verdict]}: ${reasons.join('; ')}.`,
      ),
      'This was one rehearsal on one machine. With your disks, networks and clients, outages may be longer. "Check in production" lists what a test cluster cannot show.',
      ...(request.configuration?.file === null ? [aboutDefaults] : []),
    ],
    sections: [
      ...preflight,
      writeImpact(report, request),
      ...writeBehaviour(rehearsal),
      ...(report.rollbacks.length === 0 ? [] : [writeRollbacks(report, request)]),
      writeChecklist(report.checklist),
    ],
    details: [
      writeProductionChecks(request, report.steps),
      writeSteps(rehearsal, report),
      ...writeFaults(report.run.faults, report.steps),
      ...writeApplications(listApplications(report.run), request),
      ...writePhases(report),
      ...writeProcedure(request),
      ...writeInstructions(request),
      ...writeConfiguration(rehearsal),
      ...writeFailureComparison(request),
    ],
  };
}

/** The failed checks first. */
function writeChecklist(checks: UpgradeReport['checklist']): Table {
  const markOf = (passed: boolean) => (passed ? '✓' : '✗');
  const rows = checks
    .toSorted((a, b) => Number(b.passed === false) - Number(a.passed === false))
    .map(({ title, passed, finding }) => [formatKnown(passed, markOf, '–'), title, finding]);
  const notes = [
    '✓ means passed, and ✗ means failed. A dash (–) means not checked, inconclusive, or left to your judgement.',
  ];
  return { title: 'Checklist', heads: ['', 'check', 'result'], rows, notes };
}

function describeRun({ startedAt, durationMs, cluster, workload, harness, seed, load }: Run): string {
  const byRoles = Map.groupBy(cluster.nodes, ({ roles }) => (roles.length > 1 ? 'combined node' : roles[0]!));
  const nodes = [...byRoles].map(([roles, { length }]) =>
    pluralize(length, roles === 'zookeeper' ? 'ZooKeeper node' : roles),
  );
  const perSecond = Math.round((1_000 / workload.intervalMs) * workload.partitions);
  return `Rehearsed on ${formatUtc(startedAt)} for ${formatLongDuration(durationMs)} on a test cluster of ${nodes.join(', ')} in containers. The test client wrote ${formatCount(perSecond)} records per second to ${pluralize(workload.partitions, 'partition')}, and one consumer read them${load === null ? '' : `, beside a load of ${formatRate(load.requested.bytesPerSecond)}`} (kafka-chaos ${harness.version}, seed ${seed}).`;
}
