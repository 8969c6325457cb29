import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { bisect } from '../../../src/jobs/bisect/command.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { writeResults } from '../../judge/analysis/tradeoff/literal-sweep.ts';

/** A bisection whose two ends are measured: with a session timeout of 4 s, and with one of 9 s. */
function storeEnds(): string {
  const out = mkdtempSync(join(tmpdir(), 'kafka-chaos-bisect-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  for (const [kafkaVersion, stored] of [
    ['4.3.2', 'four-1'],
    ['4.4.0', 'nine'],
  ] as const) {
    const suite = readResults(join('results/reference/compared', stored));
    const results = suite.results.map((each) => ({
      ...each,
      kafkaVersion,
      set: undefined,
      n: each.index + 1,
    }));
    mkdirSync(join(out, kafkaVersion));
    writeResults(join(out, kafkaVersion), { ...suite, what: `Kafka ${kafkaVersion}`, results });
  }
  return out;
}

const ends = { good: '4.3', bad: '4.4' };

test('a resumed bisection answers from its earlier runs, without an engine', async () => {
  const print = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => print.mockRestore());
  expect(await bisect({ experiment: 'kill-leader', ...ends, out: storeEnds() }, terminalOf())).toBe(0);
  expect(print.mock.lastCall![0]).toContain('Kafka 4.4.0 made kill-leader worse.');
});

test.each([
  ['another experiment', { experiment: 'stop-leader' }],
  ['more brokers', { experiment: 'kill-leader', brokers: 5 }],
  ['another mode', { experiment: 'kill-leader', mode: ['kraft-combined' as const] }],
])('the runs of a bisection do not answer for %s', async (_, other) => {
  const answer = bisect({ ...other, ...ends, out: storeEnds() }, terminalOf());
  await expect(answer).rejects.toThrow('contains the results of a different bisection');
});
