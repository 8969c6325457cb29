/** `run`: experiments in one or several modes. */
import type { Command } from './definitions/index.ts';
import { explain } from './explain.ts';
import { runSelected } from './run-selected.ts';

export const run: Command<'run'> = async (request, terminal) =>
  request.explain ? explain(request, terminal) : (await runSelected(request, terminal)).status;
