/** The state of a search, written after each run: a search that was interrupted continues there. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import { maskData } from '../../base/secrets/mask-data.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { writeWholeFile } from '../../base/write-files.ts';
import { readStored } from '../../judge/storage/stored-file.ts';
import { schedule } from '../../runner/steps/schedule.ts';

const schemaVersion = 'kafka-chaos/search/1';
const faults = schedule.schema.shape.faults;

/** `broken`: a guarantee did not hold. `unknown`: the run was disturbed. */
const judgement = z.enum(['intact', 'broken', 'unknown']);
export type Judgement = z.output<typeof judgement>;

const finding = z.object({
  /** The guarantee, as the experiment names it. */
  guarantee: z.string(),
  /** Identifies the guarantee. Earlier versions stored only its name. */
  id: z.string().optional(),
  /** What the first run measured. */
  what: z.string(),
  /** The client that did not come back, if the finding is about one. */
  client: z.object({ name: z.string(), measure: z.string() }).optional(),
  /** Why the service violated its guarantee, and what to do. */
  cause: z.array(z.string()).optional(),
  /** The position of the fault during which the first input was lost. */
  suspect: z.int().optional(),
  /** All faults of the first run. */
  faults,
  /** The fewest that still break the guarantee; missing while this is not known. */
  shortest: schedule.schema.pick({ faults: true, healInOrder: true }).optional(),
  /**
   * By the positions of some faults: whether they break it, and how they have to be healed for that.
   * `by chance`: they broke it once, but in none of the repetitions.
   */
  tried: z.record(z.string(), z.enum(['intact', 'broken', 'broken in order', 'by chance'])),
  /** The repetitions of the shortest schedule. */
  repeats: z.array(judgement),
});
export type Counterexample = z.output<typeof finding>;

const search = z.object({
  schema: z.literal(schemaVersion),
  startedAt: z.iso.datetime(),
  seed: z.int(),
  kafkaVersion: z.string(),
  /** The options of the command line that change the runs. */
  request: z.string(),
  /** Whether the records of a service are checked. Schedules then consist of rounds (rounds.ts). */
  hasService: z.boolean().optional(),
  /** How long the search has worked. */
  spentMs: z.number(),
  runs: z.array(
    z.object({
      faults,
      judgement,
      situations: z.array(z.string()),
      what: z.string().optional(),
      /** Missing in files of older versions. */
      tookMs: z.number().optional(),
    }),
  ),
  findings: z.array(finding),
});
export type Search = z.output<typeof search>;

/** Whether the guarantees were checked for at least one schedule. */
export const hasResult = ({ runs }: Search): boolean => runs.some(({ judgement }) => judgement !== 'unknown');

const fileOf = (folder: string) => join(folder, 'search.json');

export const hasSearch = (folder: string): boolean => existsSync(fileOf(folder));

/** Masks each option separately, so that the request stays valid JSON. */
function maskRequest(request: string): string {
  try {
    return JSON.stringify(maskData(JSON.parse(request)));
  } catch {
    return maskText(request);
  }
}

export function createSearch(
  about: Pick<Search, 'seed' | 'kafkaVersion' | 'request' | 'hasService'>,
): Search {
  const startedAt = new Date().toISOString();
  return {
    schema: schemaVersion,
    startedAt,
    ...about,
    request: maskRequest(about.request),
    spentMs: 0,
    runs: [],
    findings: [],
  };
}

/** @throws UsageError if the file is damaged, or of another search */
export function readSearch(folder: string, request?: string): Search {
  const file = fileOf(folder);
  const found = readStored(file, search, schemaVersion, (stored) => ({
    ...maskData(stored),
    request: maskRequest(stored.request),
  }));
  if (request !== undefined && found.request !== maskRequest(request)) {
    throw new UsageError(
      `${folder} contains a search that was started with different options (${found.request}); use the same options to continue it, or choose a new folder`,
    );
  }
  return found;
}

/** If the disk is full, the old file remains. */
export function writeSearch(folder: string, state: Search): void {
  const file = fileOf(folder);
  writeWholeFile(file, JSON.stringify(state));
}
