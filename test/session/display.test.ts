import { stderr } from 'node:process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { aboveLiveLines, display, showAboveRuns } from '../../src/session/display.ts';

const screen = vi.hoisted(() => ({ live: '' }));
vi.mock('log-update', () => ({
  createLogUpdate: () =>
    Object.assign((live: string) => Object.assign(screen, { live }), {
      clear: () => Object.assign(screen, { live: '' }),
    }),
}));

test('a terminal has one live line for each cluster, below the lines that stay', () => {
  const { isTTY } = stderr;
  stderr.isTTY = true;
  onTestFinished(() => void Object.assign(stderr, { isTTY }));
  const [first, second] = [display('first', false), display('second', false)];
  first.progress('booting');
  second.progress('warming up');
  expect(screen.live).toMatch(/^first .* booting\nsecond .* warming up$/);
  first.end();
  aboveLiveLines(() => expect(screen.live).toBe(''))('1 of 2');
  expect(screen.live).toMatch(/^second .* warming up$/);
  second.end();
  expect(screen.live).toBe('');
});

test('a terminal shows how far the suite and the run are', () => {
  const { isTTY } = stderr;
  stderr.isTTY = true;
  onTestFinished(() => void Object.assign(stderr, { isTTY }));
  using _ = showAboveRuns(() => '1 of 2 runs finished');
  const run = display('upgrade', true, { stepEndsMs: [1_000, 2_000] });
  run.happened({ type: 'event', timeNs: 0, kind: 'action', what: 'roll', detail: 'done', tookMs: 0 });
  expect(screen.live).toMatch(/^1 of 2 runs finished\nupgrade .* done .*\n {2}step 2 of 2$/);
  run.end();
});
