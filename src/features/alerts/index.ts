import type { Extension } from '../../session/extension.ts';
import { type FlagsOf, list } from '../../session/options/option.ts';
import { alertsCommand } from './definition.ts';

const options = {
  alerts: list('<file>', 'Prometheus alert rules to evaluate during each run; can be repeated'),
};

export const alerts: Extension = {
  commands: { alerts: { definition: alertsCommand, load: () => import('./command.ts') } },
  options: { run: { 'Your alerts:': options } },
  listReplacedValues: ({ alerts }) => (alerts === undefined ? [] : ['clusters']),
  listUnfitValues: ({ cluster }) => (cluster === undefined ? [] : ['alerts']),
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};

declare module '../../base/extension-types.ts' {
  interface AddedFlags extends FlagsOf<typeof options> {}
}
