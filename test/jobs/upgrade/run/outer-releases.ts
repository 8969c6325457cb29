import type { Command } from '../../../../src/jobs/upgrade/model/commands.ts';
import {
  compareVersions,
  explainUnsupported,
  kafkaReleases,
  type StandingMode,
} from '../../../../src/model/cluster/mode.ts';

/** The oldest and the newest release that a command is for, in a mode. */
export function findOuterReleases({ since = '' }: Command, mode: StandingMode): string[] {
  const releases = kafkaReleases.filter(
    (each) => explainUnsupported(mode, each) === undefined && compareVersions(each, since) >= 0,
  );
  return [releases[0]!, releases.at(-1)!];
}
