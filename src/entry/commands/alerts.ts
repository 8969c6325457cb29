/** `alerts`: runs a suite, and lets Prometheus evaluate the user's rules. */
import { exitStatus } from '../../base/errors.ts';
import { findGateObstacle, findUnnoticed } from '../../reports/alerts.ts';
import type { Command } from './definitions/index.ts';
import { runSelected } from './run-selected.ts';

export const alerts: Command<'alerts'> = async ({ file, suite = 'smoke', gate, ...flags }, terminal) => {
  const { status, results } = await runSelected({ ...flags, experiment: [], suite, alerts: file }, terminal, {
    command: 'alerts',
  });
  if (!gate || flags.dryRun) return status;
  if (findUnnoticed(results).length > 0) return exitStatus.failed;
  const obstacle = findGateObstacle(results);
  if (obstacle === undefined) return status;
  terminal.say(obstacle);
  // A failed suite fails even if the gate cannot decide.
  return status === exitStatus.passed ? exitStatus.inconclusive : status;
};
