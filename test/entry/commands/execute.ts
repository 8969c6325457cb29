import { vi } from 'vitest';
import { runProgram } from '../../../src/entry/commands/program.ts';

/** Runs the program in this process. */
export async function execute(args: readonly string[]) {
  let [stdout, stderr] = ['', ''];
  const spy = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    stdout += text;
    return true;
  });
  const say = (line: string) => {
    stderr += `${line}\n`;
  };
  const status = await runProgram(args, { say, handleSignals: () => new AbortController().signal });
  spy.mockRestore();
  return { status, stdout, stderr: stderr.replaceAll('\n', ' ') };
}
