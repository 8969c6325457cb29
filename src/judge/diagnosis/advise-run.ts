/** Applies the model of timeouts to a stored run. */

import { UsageError } from '../../base/errors.ts';
import type { Run } from '../formats/run-json.ts';
import { type Advice, advise } from '../timeouts/advise.ts';
import type { Team } from '../timeouts/team.ts';
import { readTeamOfRun } from '../timeouts/team-of-run.ts';

export interface RunAdvice {
  team: Team;
  advice: Advice[];
}

/** @returns undefined unless the run had the team's limit for failures, and timeouts that can be read */
export function adviseRun(run: Run): RunAdvice | undefined {
  const { maxOutageMs, isPlanned } = run.objectives ?? {};
  const team = readTeamOfRun(run);
  if (team === undefined || maxOutageMs === undefined || isPlanned) return undefined;
  try {
    return { team, advice: advise(team, maxOutageMs) };
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
