import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EnvironmentError, UsageError } from '../../src/base/errors.ts';
import { loadAbout } from '../../src/runner/experiment/load.ts';
import { writePatch } from '../../src/session/patch/write-patch.ts';
import { runAndReport } from '../../src/session/run-and-report.ts';
import { judge, toNight } from '../judge/diagnosis/diagnose-runs.ts';

vi.mock('../../src/runner/experiment/load.ts', () => ({ loadAbout: vi.fn(async () => new Map()) }));

vi.mock('../../src/session/patch/write-patch.ts', () => ({
  writePatch: vi.fn(() => ({ patched: [], unpatched: [] })),
}));
vi.mock('../../src/reports/html/report-html.ts', () => ({ reportHtml: () => '' }));

let place: string;
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'kafka-chaos-plan-'));
});
afterEach(() => {
  rmSync(place, { recursive: true });
});

function perform(folder: string, more = {}) {
  const driver = { kafkaVersion: '3.9.2', findOtherClusters: async () => [] };
  const about = { what: 'nothing', startedAt: new Date(0).toISOString(), seed: 1, parallel: 1 };
  const request = { planned: [], about, folder, driver, retry: false, ...more };
  return runAndReport(request as never, () => {}, new AbortController().signal);
}

test('reports a broken experiment file before the first run', async () => {
  vi.mocked(loadAbout).mockRejectedValueOnce(new UsageError('broken.ts cannot be loaded'));
  await expect(perform(place)).rejects.toThrow('broken.ts cannot be loaded');
  expect(readdirSync(place)).toEqual([]);
});

test('reports an unwritable folder before the first run', async () => {
  const folder = join(place, 'no', 'such');
  await expect(perform(folder)).rejects.toThrow(EnvironmentError);
  await expect(perform(folder)).rejects.toThrow(
    `cannot write ${folder}/suite.json: no such file or directory`,
  );
});

test('a single experiment gets a patch with the changes of its diagnosis', async () => {
  const single = toNight(
    judge(
      9_000,
      { experiment: 'broker-crashes' },
      { maxOutageMs: 8_000, traits: { pauseMs: 2_000, hasSafeMinIsr: true } },
    ),
  );
  await perform(place, { completed: single.results, patchSetup: {} });
  expect(vi.mocked(writePatch).mock.lastCall![1]).toContainEqual(
    expect.objectContaining({ name: 'broker.session.timeout.ms' }),
  );
});
