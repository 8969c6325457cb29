/** `run`: experiments in one or several modes. */
import type { Command } from './definitions/index.ts';
import { explain } from './explain.ts';
import { runSelected } from './run-selected.ts';

export const run: Command<'run'> = async (flags, terminal) => {
  const isBare = terminal.project !== undefined && flags.experiment.length === 0;
  const request = isBare ? { ...flags, suite: flags.suite ?? 'essentials' } : flags;
  return request.explain ? explain(request, terminal) : (await runSelected(request, terminal)).status;
};
