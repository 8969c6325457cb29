import { exitStatus } from '../../base/errors.ts';
import type { CommandOf } from '../../session/options/command.ts';
import { runSelected } from '../../session/run-selected.ts';
import { alertsCommand } from './definition.ts';
import { decideAlertGate } from './gate.ts';
import { explainInconclusiveGate } from './pages.ts';

/** `alerts`: runs a suite, and lets Prometheus evaluate the user's rules. */
export const alerts: CommandOf<typeof alertsCommand> = async ({ file, suite, gate, ...flags }, terminal) => {
  // In KRaft, the failovers of the default suite are too short for the gate.
  const experiment = gate && suite === undefined ? ['not-enough-replicas'] : [];
  const request = { ...flags, experiment, suite: suite ?? 'smoke', alerts: file };
  const { status, results } = await runSelected(request, terminal, { use: alertsCommand.setup });
  if (!gate || flags.dryRun) return status;
  const decided = decideAlertGate(results);
  if (decided.outcome === 'failed') return exitStatus.failed;
  if (decided.outcome === 'inconclusive') terminal.say(explainInconclusiveGate(decided));
  // A failed suite fails even if the gate passes, or cannot decide.
  return status === exitStatus.passed ? exitStatus[decided.outcome] : status;
};
