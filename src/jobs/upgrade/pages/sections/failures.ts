/** Failures during the upgrade, and before and after it. */

import type { Table } from '../../../../base/text/table.ts';
import { formatDuration, pluralize } from '../../../../base/text/words.ts';
import type { Run } from '../../../../judge/formats/run-json.ts';
import type { Step } from '../../checks/steps.ts';
import type { UpgradeRequest } from '../../model/upgrade-json.ts';

export function writeFaults(faults: Run['faults'], steps: readonly Step[]): Table[] {
  const rows = faults.map(({ kind, nodes, links, injectedAtMs, healedAtMs }) => {
    const during = steps
      .filter((step) => step.toMs > injectedAtMs && step.fromMs < (healedAtMs ?? Infinity))
      .map(({ name }) => name);
    return [
      kind,
      nodes.length > 0 ? nodes.join(', ') : pluralize(links.length, 'link'),
      formatDuration(injectedAtMs),
      healedAtMs === null ? 'never' : `after ${formatDuration(healedAtMs - injectedAtMs)}`,
      during.length > 1 ? `from the ${during[0]} to the ${during.at(-1)}` : (during[0] ?? 'no step'),
    ];
  });
  const heads = ['fault', 'target', 'start', 'healed', 'during'];
  return rows.length === 0 ? [] : [{ title: 'Injected faults', heads, rows }];
}

export function writeFailureComparison({ beforeAfter }: Pick<UpgradeRequest, 'beforeAfter'>): Table[] {
  if (beforeAfter === undefined) return [];
  const { before, after, alarms, news, counts, remarks } = beforeAfter;
  return [
    {
      title: 'Fault experiments before and after the upgrade',
      heads: ['experiment', 'metric', 'before', 'after', 'difference (95 % interval)', 'verdict'],
      rows: news,
      notes: [
        `Before: ${before}. After: ${after}.`,
        ...alarms,
        news.length === 0 ? `No significant difference: ${counts}.` : `${counts}.`,
        ...remarks,
      ],
    },
  ];
}
