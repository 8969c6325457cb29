/** The file of each command. It is loaded when the command runs, so that `--help` is fast. */
import type { AddedCommand } from '../../session/extension.ts';
import { addedCommands } from '../extensions.ts';
import type { Command, CommandName } from './definitions/index.ts';

const own: { [Name in CommandName]: () => Promise<Record<Name, Command<Name>>> } = {
  run: () => import('./run.ts'),
  clients: () => import('./clients.ts'),
  report: () => import('./report.ts'),
  compare: () => import('./compare.ts'),
  check: () => import('./check.ts'),
  list: () => import('./list.ts'),
  attach: () => import('./attach.ts'),
  up: () => import('./clusters.ts'),
  down: () => import('./clusters.ts'),
  inject: () => import('./control.ts'),
  heal: () => import('./control.ts'),
  status: () => import('./control.ts'),
  compose: () => import('./compose.ts'),
  doctor: () => import('./doctor.ts'),
  setup: () => import('./setup.ts'),
  clean: () => import('./clusters.ts'),
};

export const loadCommand: Record<string, AddedCommand['load']> = {
  ...(own as object),
  ...Object.fromEntries(Object.entries(addedCommands).map(([name, { load }]) => [name, load])),
};
