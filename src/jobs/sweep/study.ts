/**
 * A study: a sweep as data, with a name. Some of its experiments measure how fast the cluster recovers from a
 * fault; others keep all nodes alive and count false failovers.
 */

import { basename, resolve } from 'node:path';
import { z } from 'zod';
import { labelRows, type Row } from '../../base/document/blocks.ts';
import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { parseData } from '../../base/text/parse-data.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import { usualMeasures } from '../../judge/formats/suite-json.ts';
import { explainUnknownMeasure, type Measure } from '../../judge/numbers/measures.ts';
import { libraryNames } from '../../kafka/clients/index.ts';
import { modes } from '../../model/cluster/mode.ts';
import { isPath, kebabCase, loadDefaultExport } from '../../runner/experiment/data-file.ts';
import { studyFiles } from '../../runner/experiment/load.ts';
import type { List } from '../../session/extension.ts';
import { listStoredStudies } from '../../session/stored-studies.ts';

const measure = z.string().refine((text) => explainUnknownMeasure(text) === undefined, {
  error: ({ input }) => explainUnknownMeasure(String(input)),
}) as unknown as z.ZodType<Measure, Measure>;

export const studySchema = z.strictObject({
  name: kebabCase,
  /** One sentence: what the study compares, and what it shows. */
  shows: z.string().min(1),
  /** Only if the study needs one mode. Otherwise, it runs in the mode of your setup, or in KRaft. */
  mode: z.enum(modes).optional(),
  /** The settings with the values to try, each `role:key=value,value`, like `--set` of a sweep. */
  set: z.array(z.string()).nonempty(),
  /** Kafka's defaults, each `role:key=value`. All other points are compared with this one. */
  defaults: z.array(z.string()).optional(),
  /** Experiments that break something. Their outage is measured. */
  speed: z.array(z.string()).nonempty(),
  /** The field of run.json with the length of the outage. */
  measure: measure.default(usualMeasures.outage),
  /** Libraries of the test clients that run besides the probe. */
  clients: z.array(z.enum(libraryNames)).default([]),
  /** Experiments that keep all nodes alive: every failover is false. */
  steadiness: z.array(z.string()).default([]),
  /** The fields of run.json that count false failovers. Their sum is used. */
  alarms: z
    .array(measure)
    .nonempty()
    .default([...usualMeasures.alarms]),
  /** How many times each experiment runs with each value, unless fewer runs give the same answer. */
  repeat: z.int().positive().default(5),
});

/** A sweep with a name. docs/reference/experiment-format.md lists its fields. */
export type StudyInput = z.input<typeof studySchema>;
export type Study = z.output<typeof studySchema>;

/** For the default export of a study file. It only gives the editor the types. */
export function defineStudy(study: StudyInput): StudyInput {
  return study;
}

export async function loadStudies(): Promise<Study[]> {
  const all = await Promise.all(studyFiles().map(loadFile));
  return all.sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

/** @throws UsageError if there is no such study, or the file is not a valid one */
export async function loadStudy(nameOrPath: string): Promise<Study> {
  if (isPath(nameOrPath)) return await loadFile(resolve(nameOrPath));
  const studies = await loadStudies();
  const study = studies.find(({ name }) => name === nameOrPath);
  if (study !== undefined) return study;
  const names = studies.map(({ name }) => name);
  const advice = suggestNames(nameOrPath, names) || `"${programName} list studies" shows all names`;
  throw new UsageError(`there is no study "${nameOrPath}"; ${advice}`);
}

async function loadFile(path: string): Promise<Study> {
  const data = await loadDefaultExport(path, 'write `export default defineStudy({…})`');
  return parseData(studySchema, data, basename(path), 'study');
}

export const studyList: List = {
  hit: { label: 'study, for "sweep --study"', weight: 0.5 },
  isSearchedAlone: true,
  entries: async () =>
    (await loadStudies()).map(({ name, shows, mode, set, speed, steadiness }) => ({
      name,
      summary: shows,
      details: () => [
        ['Mode', mode ?? 'that of your setup'],
        ...set.map((values): Row => ['Settings', values]),
        ['Outage in', speed.join(', ')],
        ['False failovers in', steadiness.join(', ') || '–'],
        ['Run it', `${programName} sweep --study ${name}`],
        ...labelRows(
          'Stored results',
          listStoredStudies().includes(name) ? `${programName} recommend ${name}` : [],
        ),
      ],
    })),
};
