import { appendFileSync, existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { addMark, followMarks } from '../../../src/jobs/watch/marks.ts';

test('a mark is one line of plain text, and none is added after the end', () => {
  const path = join(mkdtempSync(join(tmpdir(), 'kafka-chaos-marks-')), 'marks.txt');
  vi.stubEnv('KAFKA_CHAOS_MARKS', path);
  onTestFinished(() => void vi.unstubAllEnvs());
  const marks: string[] = [];
  {
    using _ = followMarks(path, (text) => marks.push(text));
    appendFileSync(path, 'Knoten geleert ✓\r\n\n');
    expect(addMark('two\nlines \u001b[2J')).toBe(1);
  }
  expect(marks).toEqual(['Knoten geleert ✓', 'two lines']);
  expect(addMark('late')).toBe(0);
  expect(existsSync(path)).toBe(false);
});
