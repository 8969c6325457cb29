/** The details of the risks that do not fit on a screen. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EnvironmentError } from '../../base/errors.ts';
import { isOpenRisk } from '../../judge/results/risks.ts';
import type { FullAssessment } from './assess.ts';
import { listImpacts, namePartition } from './impacts.ts';
import { reassignmentName } from './rules/racks.ts';

/**
 * Removes the files that are no longer needed, because an outdated reassignment would do harm.
 * @returns the paths of the files that it has written
 */
export function writeRiskFiles(folder: string, assessment: FullAssessment): string[] {
  const texts = {
    [reassignmentName]: formatReassignment(assessment),
    'partitions-at-risk.tsv': formatImpacts(assessment),
  };
  return Object.entries(texts).flatMap(([name, text]) => {
    const path = join(folder, name);
    rmSync(path, { force: true });
    if (text === undefined) return [];
    try {
      mkdirSync(folder, { recursive: true });
      writeFileSync(path, text);
    } catch (cause) {
      throw new EnvironmentError(`cannot write ${path} (${(cause as Error).message})`, { cause });
    }
    return path;
  });
}

/** For `kafka-reassign-partitions.sh`. */
function formatReassignment({ risks }: FullAssessment): string | undefined {
  const plans = risks.filter(isOpenRisk).flatMap(({ reassigned = [] }) => reassigned);
  // Kafka refuses a partition that is listed twice.
  const lines = Array.from(Map.groupBy(plans, namePartition).values(), ([first]) => first!).map(
    ({ topic, index, replicas }) =>
      JSON.stringify({ topic, partition: index, replicas: replicas.map(Number) }),
  );
  return lines.length === 0 ? undefined : `{"version":1,"partitions":[\n${lines.join(',\n')}\n]}\n`;
}

function formatImpacts({ setup, risks }: FullAssessment): string | undefined {
  if (!risks.some((risk) => isOpenRisk(risk) && risk.partitions?.length)) return undefined;
  const lines = Array.from(listImpacts(setup), ({ failure, lost, partition, effect }) =>
    [`${failure} ${lost}`.trim(), partition.topic, partition.index, effect].join('\t'),
  );
  return `failure\ttopic\tpartition\teffect\n${lines.join('\n')}\n`;
}
