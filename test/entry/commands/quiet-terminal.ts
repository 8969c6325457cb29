import type { Terminal } from '../../../src/session/options/command.ts';

/** A terminal that keeps what a command says, and never gets a signal. */
export const terminalOf = (say: (line: string) => unknown = () => {}): Terminal => ({
  say,
  handleSignals: () => new AbortController().signal,
});
