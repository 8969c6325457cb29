/** What a runbook consists of. */

export type Block =
  /** Our own words. Backticks enclose code. */
  | { kind: 'text'; text: string }
  /** Says on which machines the following blocks are executed. */
  | { kind: 'place'; text: string }
  /** Can contain the user's text. */
  | { kind: 'list'; items: string[] }
  | { kind: 'code'; language: 'sh' | 'diff' | 'properties'; lines: string[] };

export interface Instructions {
  blocks: Block[];
  wayBack: Block[];
}

export interface Check {
  /** What the expected output proves, as a sentence. */
  meaning: string;
  command: string;
  /** Empty if the command prints nothing. */
  output: string;
}

export const text = (sentences: string): Block => ({ kind: 'text', text: sentences });

export const place = (where: string): Block => ({ kind: 'place', text: `On ${where}` });

export const shell = (...lines: string[]): Block => ({ kind: 'code', language: 'sh', lines });

export function check(...checks: Check[]): Block[] {
  const lines = checks.flatMap(({ meaning, command, output }) => [
    `# ${meaning} Prints ${output || 'nothing'}.`,
    command,
  ]);
  return lines.length === 0 ? [] : [text('Check:'), shell(...lines)];
}
