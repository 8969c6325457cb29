/** What was not checked, short enough to be read beside a verdict. The reports have the full list. */

import type { Gap, GapNeed } from '../base/gap.ts';

export interface ListedGap extends Omit<Gap, 'reason'> {
  reason?: string;
  /** What closes the gap, such as "run kafka-is-away". */
  step?: string;
}

const steps: Record<GapNeed, string> = {
  'cluster-copy': 'start a project from your running cluster with "init HOST:PORT"',
  permissions: 'run "init --refresh" with the permissions Describe and DescribeConfigs',
  'client-config': 'add --client-config with your acks',
  acks: 'set acks in your client settings',
  client: 'add --client or your service',
  load: 'add --load',
};

function findStep({ step, needs }: ListedGap, all: readonly ListedGap[]): string | undefined {
  if (needs === undefined) return step;
  // There is a copy already, and it is incomplete because the login of `init` lacked a permission.
  const wasCopyRefused = needs === 'cluster-copy' && all.some((gap) => gap.needs === 'permissions');
  return steps[wasCopyRefused ? 'permissions' : needs];
}

/** @returns paragraphs; none if everything was checked */
export function summarizeGaps(
  gaps: readonly ListedGap[],
  isShown: (gap: ListedGap) => boolean = () => true,
): string[] {
  if (gaps.length === 0) return [];
  const shown = [...new Map(gaps.filter(isShown).map((gap) => [gap.subject, gap])).values()];
  if (shown.length === 0) return ['The report lists what was not checked.'];
  const byStep = Map.groupBy(shown, (gap) => findStep(gap, gaps));
  byStep.delete(undefined);
  const [step, closed = []] = [...byStep].sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
  const others = shown.filter((gap) => !closed.includes(gap));
  const name = (some: readonly ListedGap[]): string => some.map(({ subject }) => subject).join('; ');
  return [
    step !== undefined &&
      `Not checked: ${name(closed)}. To check ${closed.length === 1 ? 'this' : 'these'}, ${step}.`,
    others.length > 0 && `${step === undefined ? 'Not' : 'Also not'} checked: ${name(others)}.`,
    closed.length < gaps.length && 'The report has the full list, with the details.',
  ].filter((line) => line !== false);
}

/** Of a terminal, without the margin. */
const lineLength = 76;

/**
 * One line that names as many gaps as fit, and counts the others. The first is always named.
 * @param place where the reader finds all of them, with their reasons
 */
export function nameGaps(gaps: readonly ListedGap[], place: string): string[] {
  // A reader knows which inputs were not given, but not what kafka-chaos could not use.
  const sorted = gaps.toSorted((a, b) => Number(isExpected(a)) - Number(isExpected(b)));
  const subjects = [...new Set(sorted.map(({ subject }) => subject))];
  const lines = subjects.map((_, i) => {
    const more = subjects.length - i - 1;
    return `Not checked: ${subjects.slice(0, i + 1).join('; ')}${more > 0 ? `; ${more} more` : ''} (see ${place}).`;
  });
  return lines.length === 0 ? [] : [lines.findLast(({ length }) => length <= lineLength) ?? lines[0]!];
}

const isExpected = ({ needs, reason }: ListedGap): boolean =>
  reason === undefined || needs === 'cluster-copy' || needs === 'load';
