/** What the risks were computed from, and whether that still describes the team's cluster. */

import { basename, dirname } from 'node:path';
import { sum } from 'd3-array';
import type { Gap } from '../../base/gap.ts';
import { formatUtc, pluralize } from '../../base/text/words.ts';
import { findOrigin, readChecksum } from '../../kafka/setup/origin.ts';
import { mapRacks } from './impacts.ts';
import type { RealSetup } from './rule.ts';

const dayMs = 86_400_000;

/** @param paths of the files that describe the setup */
export function inspectBasis(
  paths: readonly string[],
  { topics, nodes }: RealSetup,
): { basis: string; gaps: Gap[] } {
  const copies = paths.flatMap((path) => {
    const copy = findOrigin(path)?.copies[basename(path)];
    return copy === undefined ? [] : { path, ...copy };
  });
  const edited = copies
    .filter(({ path, checksum }) => readChecksum(path) !== checksum)
    .map(({ path }) => path);
  // The copy of the client settings does not come from the cluster.
  const [oldest] = copies
    .flatMap(({ path, readAt }) => (path.endsWith('client.properties') ? [] : readAt))
    .sort();
  const isUndated = oldest === undefined && paths.some(looksLikeCopy);
  const partitions = sum(topics, (topic) => topic.partitions.length);
  const racks = new Set(mapRacks(nodes).values()).size;
  const placed = `${pluralize(partitions, 'partition')} on ${pluralize(nodes.brokers ?? 0, 'broker')}${racks > 1 ? ` in ${racks} racks` : ''}`;
  const source = oldest === undefined ? 'your files' : `a copy of your cluster from ${describeAge(oldest)}`;
  const gaps = [
    edited.length > 0 && {
      subject: `whether production has your edits in ${edited.join(' and ')}`,
      reason:
        'editing a copy changes only the test cluster; make the same changes there, and run "init --refresh"',
    },
    isUndated && {
      subject: 'whether your cluster still matches the copies',
      reason: 'their age is unknown; run "init --refresh"',
    },
  ];
  return {
    basis: `Computed from ${source}${partitions === 0 ? '' : `: ${placed}`}.`,
    gaps: gaps.filter((gap) => gap !== false),
  };
}

/** Earlier versions of `init` wrote no origin.json. */
const looksLikeCopy = (path: string): boolean =>
  basename(dirname(path)) === 'kafka-chaos' && ['topics.txt', 'server.properties'].includes(basename(path));

function describeAge(readAt: string): string {
  const days = Math.floor((Date.now() - Date.parse(readAt)) / dayMs);
  return days < 1 ? formatUtc(readAt) : `${pluralize(days, 'day')} ago ("init --refresh" updates it)`;
}
