/** The details of the risks that do not fit on a screen. */
import { existsSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { EnvironmentError } from '../../base/errors.ts';
import { formatTsvRow } from '../../base/text/tsv.ts';
import { writeFiles } from '../../base/write-files.ts';
import { isOpenRisk, stepsName } from '../../judge/formats/risks.ts';
import type { FullAssessment } from './assess.ts';
import { listTopicImpacts, mapRacks } from './impacts.ts';
import { batchesFolder, formatPlanFiles, reassignmentName } from './plan/plan-files.ts';

const impactsName = 'partitions-at-risk.tsv';
export const riskFileNames = [stepsName, reassignmentName, batchesFolder, impactsName];

/** @returns the paths that it has written, with one folder for all batches */
export function writeRiskFiles(folder: string, assessment: FullAssessment): string[] {
  const impacts = formatImpacts(assessment);
  const texts = {
    ...formatPlanFiles(assessment.plan, assessment.setup.topics),
    ...(impacts && { [impactsName]: impacts }),
  };
  try {
    removeRiskFiles(folder);
  } catch (cause) {
    throw new EnvironmentError(`cannot write to ${folder} (${(cause as Error).message})`, { cause });
  }
  const files = Object.entries(texts).map(([name, content]) => ({ path: join(folder, name), content }));
  writeFiles(files, { createsFolders: true });
  const written = new Set(Object.keys(texts).map((name) => name.split('/')[0]!));
  return Array.from(written, (name) => join(folder, name));
}

/** An outdated reassignment would do harm. The team's own files stay, such as one for a rollback. */
function removeRiskFiles(folder: string): void {
  for (const name of [stepsName, reassignmentName, impactsName]) rmSync(join(folder, name), { force: true });
  const batches = join(folder, batchesFolder);
  if (!existsSync(batches)) return;
  for (const name of readdirSync(batches)) if (/^\d+\.json$/.test(name)) rmSync(join(batches, name));
  if (readdirSync(batches).length === 0) rmdirSync(batches);
}

function formatImpacts({ setup, risks }: FullAssessment): string | undefined {
  if (!risks.some((risk) => isOpenRisk(risk) && risk.partitions?.length)) return undefined;
  const racks = mapRacks(setup.nodes);
  // Joining the lines of each topic at once frees their parts early.
  const texts = setup.topics.map((topic) =>
    listTopicImpacts(topic, racks, setup.nodes.version)
      .map(({ failure, lost, partition, effect }) =>
        formatTsvRow([`${failure}${lost && ` ${lost}`}`, topic.name, partition.index, effect]),
      )
      .join(''),
  );
  return `failure\ttopic\tpartition\teffect\n${texts.join('')}`;
}
