import { expect, it, vi } from 'vitest';
import { doctor, formatFinding } from '../../../src/entry/commands/doctor.ts';
import { terminalOf } from './quiet-terminal.ts';

it('shows each check in one line, and how to fix a problem', () => {
  expect(formatFinding({ subject: 'cores', found: '2' })).toBe('ok   cores        2');
  expect(formatFinding({ subject: 'engine', found: 'none answers', fix: 'install Docker' })).toBe(
    'FIX  engine       none answers\n                  install Docker',
  );
});

it('ends with status 2 if no engine answers, and says how to fix it', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  expect(await doctor({}, terminalOf())).toBe(2);
  expect(write.mock.calls.join('')).toMatch(/^FIX {2}engine +cannot connect to Docker/m);
  write.mockRestore();
});
