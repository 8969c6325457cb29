import { formatCount, formatDuration, formatKnown, pluralize } from '../../base/text/words.ts';
import { type Answer, row, type SummaryRow } from '../../judge/extensions/view.ts';
import { listCauses, spellChanges } from './explain.ts';
import type { Failover, Mirror } from './measure/schema.ts';
import { type GroupName, groupNames } from './model.ts';

const groupLabels: Record<GroupName, string> = {
  current: 'Current group',
  lagging: 'Lagging group',
  new: 'New group',
};

export function summarizeMirror(mirror: Mirror): SummaryRow[] {
  const { failover, version } = mirror;
  const causes = listCauses(mirror);
  const changes = spellChanges(mirror, causes);
  return [
    row('mirror-lost', 'Never copied', describeLoss(mirror), { isEssential: true }),
    row('mirror-failover', 'Failover', failover === null ? [] : describeSwitch(failover)),
    ...groupNames.map((group) =>
      row('mirror-group', groupLabels[group], describeGroup(mirror, group), { isEssential: true }),
    ),
    row('mirror-worst', 'Worst moment', describeWorst(mirror), { isEssential: failover === null }),
    row('mirror-copy', 'The copy', `${describeCopy(mirror)} (MirrorMaker ${version})`),
    row(
      'mirror-causes',
      'Causes',
      causes.map(({ text }) => text),
    ),
    row('mirror-advice', 'What to do', [...causes.flatMap(({ advice }) => advice ?? []), ...changes]),
  ];
}

function describeLoss({ lost, lostMs, acknowledged, failover }: Mirror): string {
  if (lost === null) return 'unknown, because the run ended early';
  const share = `${formatCount(lost)} of ${pluralize(acknowledged, 'acknowledged record')}`;
  if (lost === 0) return share;
  const reason = failover?.isPlanned === false ? '; copying is asynchronous with any settings' : '';
  return `${share}, written in the last ${formatDuration(lostMs!)} (RPO)${reason}`;
}

function describeSwitch({ writesMs, readsMs }: Failover): string {
  const describe = (ms: number | null) => formatKnown(ms, (each) => `after ${formatDuration(each)}`, 'never');
  return `writes resumed ${describe(writesMs)}, and reads ${describe(readsMs)}`;
}

function describeGroup(mirror: Mirror, group: GroupName): string[] {
  const { offsets, reread, skipped } = mirror.failover?.groups[group] ?? {};
  const { hasOffsets, withoutOffsetsMs } = mirror.newGroup;
  const age = formatDuration(withoutOffsetsMs);
  const parts: string[] = [];
  if (reread === null || skipped === null) parts.push('did not reach the end of the copy');
  else if (reread !== undefined)
    parts.push(`${pluralize(reread, 'record')} read again, ${formatCount(skipped!)} skipped`);
  if (offsets === 'beyond-end') parts.push('its offsets were beyond the end');
  else if (group === 'new')
    parts.push(
      hasOffsets ? `its first offsets were copied after ${age}` : `it still had no offsets after ${age}`,
    );
  else if (offsets === 'missing') parts.push('it had no offsets');
  return parts.length === 0 ? [] : [parts.join('; ')];
}

/** Each number can be of another moment. */
function describeWorst({ worst, newGroup, failover }: Mirror): string {
  const { lost, lostMs, reread, rereadMs, skipped } = worst;
  const period = (ms: number) => (ms < 100 ? '' : ` (${formatDuration(ms)})`);
  // Without offsets, what it skips depends on how long the switch takes, which only a real failover shows.
  const isCounted = newGroup.hasOffsets ? newGroup.withoutOffsetsMs === 0 : failover !== null;
  const exception = isCounted ? '' : ', not counting the new group while it had no offsets';
  return `up to ${pluralize(lost, 'record')} lost${period(lostMs)}, ${formatCount(reread)} read again${period(rereadMs)}, and ${formatCount(skipped)} skipped${exception}`;
}

function describeCopy({ duplicated, aborted }: Mirror): string {
  if (duplicated === null || aborted === null) return 'not checked';
  return `${pluralize(duplicated, 'record')} duplicated, ${pluralize(aborted, 'aborted record')} visible`;
}

/** "the new group skipped 312 records". */
export function describeSkipped({ failover }: Mirror): string | undefined {
  const parts = groupNames.flatMap((group) => {
    const skipped = failover?.groups[group].skipped;
    return skipped ? `the ${group} group skipped ${pluralize(skipped, 'record')}` : [];
  });
  return parts.join(', ') || undefined;
}

export function answerMirror(mirror: Mirror): Answer {
  const { lost, failover, duplicated, aborted } = mirror;
  const findings = [
    lost === null ? 'not checked' : `${pluralize(lost, 'acknowledged record')} never copied`,
    ...(failover?.reread ? [`up to ${formatCount(failover.reread)} read again`] : []),
    ...(failover?.skipped ? [`up to ${formatCount(failover.skipped)} skipped`] : []),
    ...(duplicated ? [`${formatCount(duplicated)} duplicated`] : []),
    ...(aborted ? [`${pluralize(aborted, 'aborted record')} visible`] : []),
  ];
  return {
    subject: 'Standby cluster',
    text: findings.join(', '),
    note: `A failover at the worst moment: ${describeWorst(mirror)}.`,
    isHarmed: Boolean(lost || failover?.skipped || duplicated || aborted),
  };
}
