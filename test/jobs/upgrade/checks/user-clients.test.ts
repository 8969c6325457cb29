import { expect, test } from 'vitest';
import { observeRefusedRequests } from '../../../../src/kafka/workloads/observers/refused-requests.ts';
import { evaluateRehearsal, outlineDecision } from './evaluate-rehearsal.ts';
import { availability, literalUpgrade, request, window } from './literal-upgrade.ts';

const usual = literalUpgrade();
const working = availability([], []);
const untilEnd = (ms: number) => availability([{ ...window(41_000, ms), toMs: null, ongoing: true }], []);

function createRun({ produce = working, group = working, duplicates = 0, idempotent = false, ...changes }) {
  return literalUpgrade({
    workload: { ...usual.workload, applications: [{ client: 'old', idempotent }] },
    clients: { old: { produce, safety: { lost: 0, duplicates } } },
    groups: { old: group },
    safety: { ...usual.safety, duplicates },
    verdicts: duplicates
      ? [{ name: 'no-duplicates', outcome: 'failed', count: duplicates, witnesses: [] }]
      : [],
    ...changes,
  } as never);
}

const decide = (changes: object) => outlineDecision(request, createRun(changes));

test.each(['produce', 'group', 'serviceHealth'])('%s has to work at the end', (part) => {
  expect(decide({ [part]: untilEnd(70_000) })).toMatch(/^no-go . clients-work/);
  expect(decide({ [part]: untilEnd(600) })).toMatch(/^inconclusive/);
  expect(decide({ [part]: availability([window(41_000, 6_000)], []) })).toMatch(/^go/);
});

test.each(['produce', 'group'])(
  'the limits that a stopped client misses are no further reasons: %s',
  (part) => {
    expect(decide({ [part]: untilEnd(70_000) })).toMatch(/clients-work, limit:.* 1 reason/);
    expect(decide({ [part]: availability([window(41_000, 70_000)], []) })).toMatch(
      /^no-go . limit:.* 1 reason/,
    );
  },
);

test('the verdict names the versions that the brokers refused during the run', () => {
  const notes: object[] = [];
  const clock = { at: (ms: number) => (ms - Date.parse('2026-01-02T00:00:00Z')) * 1e6 };
  const read = observeRefusedRequests({ clock, emit: (note: object) => notes.push(note) } as never);
  for (const [day, version] of [
    [1, 0],
    [2, 2],
    [2, 2],
  ]) {
    read('broker-1', `[2026-01-0${day}T10:00:00,000] ERROR Closing socket`);
    read('broker-1', `Received request for api with key 0 (Produce) and unsupported version ${version}`);
  }
  const run = createRun({ produce: untilEnd(70_000), harness: { ...usual.harness, notes } });
  expect(
    evaluateRehearsal(request, run)
      .reasons.join()
      .match(/Produce v\d/g),
  ).toEqual(['Produce v2']);
});

test('only the duplicates of an idempotent producer are a no-go', () => {
  expect(decide({ duplicates: 1 })).toMatch(/^go/);
  expect(decide({ duplicates: 1, idempotent: true })).toMatch(/^no-go/);
});
