import { afterEach, expect, test, vi } from 'vitest';
import { withProgress } from '../../src/base/text/progress.ts';

afterEach(() => void vi.useRealTimers());

test('one line names all running steps, until the last one has ended or failed', async () => {
  vi.useFakeTimers();
  const said: string[] = [];
  const say = (line: string) => void said.push(line);
  const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  void withProgress(say, 'pulling a', (setAmount) => {
    setAmount('5 MB so far');
    return wait(20_000);
  });
  withProgress(say, 'building b', () => wait(40_000).then(() => Promise.reject())).catch(() => {});
  await vi.advanceTimersByTimeAsync(100_000);
  expect(said).toEqual([
    'pulling a',
    'building b',
    '  still pulling a (5 MB so far) and building b',
    '  finished pulling a after 20 s',
    '  still building b',
  ]);
});
