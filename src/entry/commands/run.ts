import { UsageError } from '../../base/errors.ts';
import { findService } from '../../session/installed.ts';
import { findLastFailed } from '../../session/last-failed.ts';
import type { Terminal } from '../../session/options/command.ts';
import { runSelected } from '../../session/run-selected.ts';
import type { Command, Request } from './definitions/index.ts';
import { explain } from './explain.ts';

/** `run`: experiments in one or several modes. */
export const run: Command<'run'> = async (flags, terminal) => {
  if (flags.lastFailed || flags.lastFailedIn !== undefined) return await repeatLastFailed(flags, terminal);
  const isBare = terminal.project !== undefined && flags.experiment.length === 0;
  const request = isBare ? { ...flags, suite: flags.suite ?? 'essentials' } : flags;
  return request.explain ? explain(request, terminal) : (await runSelected(request, terminal)).status;
};

/** Typed experiments are narrowed down, because the results have names and no paths. */
async function repeatLastFailed(flags: Request<'run'>, terminal: Terminal): Promise<number> {
  if (flags.explain)
    throw new UsageError('--explain cannot be combined with --last-failed; remove one of them');
  const { suite, experiments, hadOwnService, seed, areUngatedInBaseline } = findLastFailed(
    flags.since,
    terminal.say,
    flags.lastFailedIn,
  );
  const hasSetup = (terminal.project ?? flags.experiment[0] ?? findService(flags)) !== undefined;
  // A built-in service would take its place, and pass.
  if (hadOwnService && !hasSetup)
    throw new UsageError(
      'those runs tested your service, but this command names none; add their --config, or their options for the service',
    );
  const selection =
    flags.experiment.length > 0 ? {} : { suite, experiment: suite === undefined ? experiments : [] };
  const request = { seed, ...flags, ...selection };
  if (areUngatedInBaseline && !flags.acceptWorse?.length) delete request.since;
  return (await runSelected(request, terminal, { names: experiments })).status;
}
