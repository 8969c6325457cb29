/**
 * `claims`: common claims about Kafka, and whether measurements confirm them. `--run` runs what is missing
 * for a verdict.
 */

import { exitStatus, UsageError } from '../../base/errors.ts';
import { refuseForeignFile } from '../../base/generated-file.ts';
import { programName } from '../../base/program-name.ts';
import { minRuns } from '../../judge/analysis/run-counts.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { readResults, removeCopies } from '../../judge/storage/read-results.ts';
import { writeTextFile } from '../../session/options/arguments.ts';
import { readClusterFlags } from '../../session/options/cluster.ts';
import type { CommandOf } from '../../session/options/command.ts';
import { defaultModes } from '../../session/plan-runs.ts';
import { runSelected } from '../../session/run-selected.ts';
import { referenceFolder } from '../../session/stored-studies.ts';
import { claims as allClaims } from './claims.ts';
import { decideClaim, findMissingRuns } from './decide.ts';
import type { claimsCommand } from './definition.ts';
import { claimsInTerminal, claimsMd } from './page.ts';

/** @returns the exit status: 2 if `--run` was inconclusive, otherwise 0: a refuted claim is no failure */
export const claims: CommandOf<typeof claimsCommand> = async (
  { dir: folders, run: runThem, file, format, ...flags },
  terminal,
) => {
  const { say } = terminal;
  const { out, dryRun = false } = flags;
  if (runThem && out === undefined && !dryRun) {
    throw new UsageError('--run needs a folder for the results: add --out FOLDER');
  }
  // Before the runs, which can take hours.
  if (file !== undefined) refuseForeignFile(file);
  const isMarkdown = format === 'markdown';
  const { kafkaVersion } = readClusterFlags(flags, defaultModes);
  const given = folders.length > 0 ? folders : [referenceFolder];
  if (!runThem && (out ?? flags.mode ?? flags.kafka ?? flags.dryRun) !== undefined) {
    say('--mode, --kafka, --dry-run and --out have no effect without --run');
  }
  const known = removeCopies(given.flatMap((folder) => readResults(folder).results));
  if (!runThem) {
    show(known, isMarkdown, file);
    return exitStatus.passed;
  }
  const { experiments, studies, isMissing } = findMissingRuns(
    allClaims.map((claim) => decideClaim(claim, known)),
    kafkaVersion,
  );
  for (const study of studies)
    say(
      `some claims can be checked only with the results of a sweep: run "${programName} sweep --study ${study}"`,
    );
  if (experiments.length === 0) say(`there is nothing to run: every claim already has ${minRuns} runs`);
  // The runs complete those of this version, even if only runs in KRaft mode are missing.
  const request = { ...flags, kafka: kafkaVersion, experiment: experiments, repeat: minRuns };
  const { status, results } =
    experiments.length === 0
      ? { status: exitStatus.passed, results: [] }
      : await runSelected(request, terminal, {
          only: ({ experiment, mode, n }) => isMissing(experiment.name, mode, n),
        });
  if (dryRun) return status;
  show([...known, ...results], isMarkdown, file);
  return status === exitStatus.inconclusive ? exitStatus.inconclusive : exitStatus.passed;
};

function show(results: readonly Result[], isMarkdown: boolean, file: string | undefined): void {
  const decided = allClaims.map((claim) => decideClaim(claim, results));
  if (file !== undefined) writeTextFile(file, claimsMd(decided));
  else if (isMarkdown) process.stdout.write(claimsMd(decided));
  else process.stdout.write(`${claimsInTerminal(decided)}\n\n${hint}\n`);
}

const hint = `"${programName} claims --format markdown" also shows the measurements.`;
