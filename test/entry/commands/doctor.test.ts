import '../../with-extensions.ts';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { doctor, formatFinding } from '../../../src/entry/commands/doctor.ts';
import { terminalOf } from './quiet-terminal.ts';

it('shows each check in one line, and how to fix a problem', () => {
  expect(formatFinding({ subject: 'cores', found: '2' })).toBe('ok   cores        2');
  expect(formatFinding({ subject: 'engine', found: 'none answers', fix: 'install Docker' })).toBe(
    'FIX  engine       none answers\n                  install Docker',
  );
});

/** No program of this machine is on the path there. */
function enterEmptyFolder() {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-doctor-'));
  const before = process.cwd();
  onTestFinished(() => {
    process.chdir(before);
    vi.unstubAllEnvs();
    folder.remove();
  });
  process.chdir(folder.path);
  vi.stubEnv('PATH', folder.path);
}

it('ends with status 2 if no engine answers, and says how to fix it', async () => {
  using write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  enterEmptyFolder();
  expect(await doctor({}, terminalOf())).toBe(2);
  expect(write.mock.calls.join('')).toMatch(/^FIX {2}engine +cannot connect to Docker/m);
});

it('looks for Compose in a folder with a Compose file', async () => {
  using write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  enterEmptyFolder();
  writeFileSync('compose.yaml', 'services: {}');
  await doctor({}, terminalOf());
  expect(write.mock.calls.join('')).toMatch(
    /^note Compose +missing or too old\s+to test a service of compose/m,
  );
});
