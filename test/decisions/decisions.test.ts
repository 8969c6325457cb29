/**
 * People act on the sentence that a command prints. Each folder has a decision: the question of a team, the
 * command that answers it from stored results, what it must say, and the wrong answers that must not appear.
 * To add one, add a folder.
 */
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { runProgram } from '../../src/entry/commands/program.ts';

const schema = z.strictObject({
  question: z.string(),
  /** RESULTS stands for a copy of the results below, or of the folder of the decision. */
  command: z.string(),
  /** Stored results of the project. */
  results: z.string().optional(),
  /** A file that the command writes into RESULTS, and that has the answer. */
  file: z.string().optional(),
  /** Parts of the answer, in any order. */
  answer: z.array(z.string()).nonempty(),
  reason: z.string(),
  /** Wrong answers. */
  never: z.array(z.string()).default([]),
});

const folders = readdirSync(import.meta.dirname, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

const copies = mkdtempSync(join(tmpdir(), 'kafka-chaos-decisions-'));
afterAll(() => rmSync(copies, { recursive: true }));
afterEach(() => {
  vi.restoreAllMocks();
});

/** Several decisions read the output of the same command. */
const outputs = new Map<string, ReturnType<typeof execute>>();

function executeOnce(command: string, results: string) {
  const key = command.includes('RESULTS') ? `${command} ${results}` : command;
  if (!outputs.has(key)) outputs.set(key, execute(command, results));
  return outputs.get(key)!;
}

async function execute(command: string, results: string) {
  const copy = join(mkdtempSync(join(copies, 'copy-')), 'results');
  cpSync(results, copy, { recursive: true });
  let printed = '';
  const collect = (text: string | Uint8Array) => {
    printed += text;
    return true;
  };
  vi.spyOn(process.stdout, 'write').mockImplementation(collect);
  vi.spyOn(process.stderr, 'write').mockImplementation(collect);
  const args = command.split(' ').map((word) => word.replace('RESULTS', copy));
  const status = await runProgram(args, {
    say: (text) => collect(`${text}\n`),
    handleSignals: () => new AbortController().signal,
  });
  return { printed: `${printed}\nexit status ${status}`, copy };
}

/** Lines are wrapped for the terminal. */
const unwrap = (text: string) => text.replaceAll(/\s+/g, ' ');

test.each(folders)('%s', async (name) => {
  const folder = join(import.meta.dirname, name);
  const { command, file, results, answer, never } = schema.parse(
    parse(readFileSync(join(folder, 'decision.yaml'), 'utf8')),
  );
  const stored = results ?? folder;
  expect(existsSync(stored)).toBe(true);
  const { printed, copy } = await executeOnce(command, stored);
  const text = unwrap(file === undefined ? printed : readFileSync(join(copy, file), 'utf8'));
  for (const part of answer) expect(text).toContain(unwrap(part));
  for (const part of never) expect(text).not.toContain(unwrap(part));
});
