import type { Terminal } from '../../../src/entry/commands/definitions/definition.ts';

/** A terminal that keeps what a command says, and never gets a signal. */
export const terminalOf = (say: (line: string) => unknown = () => {}): Terminal => ({
  say,
  handleSignals: () => new AbortController().signal,
});
