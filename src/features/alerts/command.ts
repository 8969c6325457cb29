/** `alerts`: runs a suite, and lets Prometheus evaluate the user's rules. */
import { exitStatus } from '../../base/errors.ts';
import type { Command } from '../../entry/commands/definitions/index.ts';
import { getUse } from '../../entry/extensions.ts';
import { runSelected } from '../../session/run-selected.ts';
import { decideAlertGate } from './gate.ts';
import { explainInconclusiveGate } from './pages.ts';

export const alerts: Command<'alerts'> = async ({ file, suite = 'smoke', gate, ...flags }, terminal) => {
  const { status, results } = await runSelected({ ...flags, experiment: [], suite, alerts: file }, terminal, {
    use: getUse('alerts'),
  });
  if (!gate || flags.dryRun) return status;
  const decided = decideAlertGate(results);
  if (decided.outcome === 'failed') return exitStatus.failed;
  if (decided.outcome === 'inconclusive') terminal.say(explainInconclusiveGate(decided));
  // A failed suite fails even if the gate passes, or cannot decide.
  return status === exitStatus.passed ? exitStatus[decided.outcome] : status;
};
