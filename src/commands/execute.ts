/** What each command does. Its file is loaded when it runs. */
import type { Execute } from './definitions/definition.ts';
import type { CommandName, commands } from './definitions/index.ts';

export const execute: { [Name in CommandName]: Execute<(typeof commands)[Name]> } = {
  run: async ({ say, handleSignals }, { experiment }, { explain, ...flags }) =>
    explain
      ? (await import('./explain.ts')).explain(experiment, flags, say, handleSignals())
      : (await import('./run.ts')).run(experiment, flags, say, handleSignals()),
  sweep: async ({ say, handleSignals }, { experiment }, flags) =>
    (await import('./sweep.ts')).sweep(experiment, flags, say, handleSignals()),
  explore: async ({ say, handleSignals }, _, flags) =>
    (await import('./explore.ts')).explore(flags, say, handleSignals()),
  bisect: async ({ say, handleSignals }, { experiment }, flags) =>
    (await import('./bisect.ts')).bisectCommand(experiment, flags, say, handleSignals()),
  clients: async ({ say, handleSignals }, { experiment }, flags) =>
    (await import('./clients.ts')).testClients(experiment, flags, say, handleSignals()),
  alerts: async ({ say, handleSignals }, { file }, { suite = 'smoke', ...flags }) =>
    (await import('./run.ts')).run([], { ...flags, suite, alerts: file }, say, handleSignals()),
  upgrade: async ({ say, handleSignals }, _, flags) =>
    (await import('./upgrade.ts')).upgrade(flags, say, handleSignals()),

  watch: async (terminal, { address, command }, flags) =>
    (await import('./watch.ts')).watch(address, command, flags, terminal),
  mark: async ({ say }, { text }) => (await import('./mark.ts')).mark(text, say),

  report: async (_, { dir }, flags) => (await import('./report.ts')).report(dir, flags),
  compare: async (_, { base, head }, flags) => (await import('./compare.ts')).compare(base, head, flags),
  trend: async ({ say, handleSignals }, { experiment }, flags) =>
    (await import('./trend.ts')).trend(experiment, flags, say, handleSignals()),
  recommend: async (_, { dir }, flags) => (await import('./recommend.ts')).recommend(dir, flags),
  claims: async ({ say, handleSignals }, { dir }, flags) =>
    (await import('./claims.ts')).claims(dir, flags, say, handleSignals()),
  check: async (_, { dir }) => (await import('./check.ts')).check(dir),
  list: async (_, { name }, flags) => (await import('./list.ts')).list(name, flags),

  attach: async ({ say }, { address }, flags) => (await import('./attach.ts')).attach(address, flags, say),
  up: async ({ say, handleSignals }, _, flags) =>
    (await import('./clusters.ts')).up(flags, say, handleSignals()),
  down: async ({ say }, { cluster }, flags) => (await import('./clusters.ts')).down(cluster, flags, say),
  inject: async ({ say }, { fault, target }, flags) =>
    (await import('./control.ts')).inject(fault, target, flags, say),
  heal: async ({ say }, { fault }, flags) => (await import('./control.ts')).heal(fault, flags, say),
  status: async ({ say }, _, flags) => (await import('./control.ts')).status(flags, say),
  compose: async ({ say }, _, flags) => (await import('./compose.ts')).compose(flags, say),
  doctor: async () => (await import('./doctor.ts')).doctor(),
  setup: async ({ say }, _, flags) => (await import('./setup.ts')).setup(flags, say),
  clean: async ({ say }, _, flags) => (await import('./clusters.ts')).clean(flags, say),
};
