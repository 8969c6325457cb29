/** The results of studies that ship with kafka-chaos, so that `recommend` works without a sweep. */
import { existsSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { UsageError } from '../base/errors.ts';
import { packageFolder } from '../base/installation.ts';
import { programName } from '../base/program-name.ts';
import { pluralize } from '../base/text/words.ts';
import type { Results } from '../judge/formats/suite-json.ts';
import { findSuiteFile } from '../judge/storage/read-results.ts';
import { studyFiles } from '../runner/experiment/load.ts';

export const referenceFolder = join(packageFolder, 'results/reference');

const studyNames = () => studyFiles().map((file) => basename(file, extname(file)));

export const listStoredStudies = (): string[] =>
  studyNames().filter((name) => findSuiteFile(join(referenceFolder, name)) !== undefined);

/** The study broker-session-timeout measures `broker.session.timeout.ms`. */
export const nameSettingOfStudy = (study: string): string => `${study.replaceAll('-', '.')}.ms`;

export const findStudyOfSetting = (name: string): string | undefined =>
  listStoredStudies().find((study) => nameSettingOfStudy(study) === name);

export const describeStoredStudies = (): string =>
  `kafka-chaos includes the results of these studies: ${listStoredStudies().join(', ')}`;

/**
 * The user's own folder comes first. The path that a study has in a clone works in an installed package, too.
 * @returns the name of the stored study that an argument refers to; undefined if the argument is an existing
 *   path
 * @throws UsageError if it is neither
 */
export function findStoredStudy(argument: string): string | undefined {
  if (existsSync(argument)) return undefined;
  const name = argument.replace(/^results\/reference\/|\/$/g, '');
  if (listStoredStudies().includes(name)) return name;
  const problem = studyNames().includes(name)
    ? `the study ${name} has no stored results; to measure it, run:\n${formatSweep(name)}`
    : `there is no folder ${argument}, and no study with this name`;
  throw new UsageError(`${problem}\n${describeStoredStudies()}`);
}

const formatSweep = (name: string) => `${programName} sweep --study ${name}`;

/** The reader must not take these numbers for measurements of their own cluster. */
export function describeOrigin(name: string, { results, startedAt }: Results): string {
  const versions = [...new Set(results.map(({ kafkaVersion }) => kafkaVersion))].join(' and ');
  return [
    `These results come with kafka-chaos, and were not measured on your machine: ${pluralize(results.length, 'run')} on Kafka ${versions}, from ${startedAt.slice(0, 10)}, with all nodes on one machine with two CPUs. To repeat the study on your machine, run:`,
    formatSweep(name),
  ].join('\n');
}
