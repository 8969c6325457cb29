import '../../../with-results.ts';
import { describe, expect, test } from 'vitest';
import { traceExecution } from '../../../../src/jobs/upgrade/checks/execution.ts';
import { job } from '../../../../src/jobs/upgrade/checks/judgement.ts';
import { findObstacle, needsRepetition } from '../../../../src/jobs/upgrade/checks/repetitions.ts';
import { renderUpgradeMarkdown } from '../../../../src/jobs/upgrade/pages/document.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import { evaluateRehearsal, outlineDecision } from './evaluate-rehearsal.ts';
import { literalMigration, request as migrationRequest } from './literal-migration.ts';
import { availability, fullUpgrade, literalUpgrade, request, window } from './literal-upgrade.ts';

type Action = Run['actions'][number];
const stepMs = 30_000;

/** Every action takes 30 s, from 30 s on. @param repeated how often the step of each node was repeated */
function listActions(repeated: Record<string, number>, undo: Partial<Action> = {}): Action[] {
  return fullUpgrade
    .flatMap((action) => {
      const again: Action[] = [
        { atMs: 0, tookMs: 0, what: 'undo', node: action.node, detail: '', ...undo },
        action,
      ];
      return [action, ...Array.from({ length: repeated[action.node ?? ''] ?? 0 }, () => again).flat()];
    })
    .map((action, index) => ({ ...action, atMs: (index + 2) * stepMs, tookMs: stepMs }));
}

/** The fourth action is the first restart of broker-1. Its undo and its repetition follow. */
const [first, undoing, second, third] = [4, 5, 6, 8];

/** An outage of 12 s in each of these actions, counted from 1. The machine is busy only in the first list. */
function createRun(actions: Action[], busy: number[], calm: number[] = [], changes: Partial<Run> = {}): Run {
  const toWindow = (number: number) => window(number * stepMs + 1_000, 12_000);
  const usual = literalUpgrade();
  const busyPeriods = busy.map((number) => ({ fromMs: number * stepMs, toMs: (number + 1) * stepMs }));
  const processors = { busy: 0.7, stolen: 0, busiestMinute: 0.99, busyPeriods };
  const produce = availability([...busy, ...calm].toSorted((a, b) => a - b).map(toWindow), []);
  const durationMs = actions.at(-1)!.atMs + 10_000;
  // Busy CPUs explain only as much as the slow writes show.
  const latencyMs = { ...usual.latencyMs, after: { ...usual.latencyMs.after, p99: 1_500 } };
  const run = { ...usual, upgrade: request, actions, produce, latencyMs, durationMs };
  return { ...run, harness: { ...usual.harness, processors }, ...changes };
}

const revise = (run: Run): Run => job.revise!(run) as Run;
const decide = (run: Run): string => outlineDecision(request, revise(run)).split(' | ', 2).join(' | ');
const once = listActions({ 'broker-1': 1 });

describe('the verdict', () => {
  const lostRole = listActions({ 'broker-1': 1 }, { lostRole: true });
  const twice = listActions({ 'broker-1': 2 });
  const noGo = 'no-go | limit:produce.longestMs';
  test.for<[string, Run, string | RegExp]>([
    ['a disturbed step without a repetition', createRun(listActions({}), [first]), /^inconclusive/],
    ['a calm repetition', createRun(once, [first]), /^go$/],
    ['a disturbed undo', createRun(once, [first, undoing]), /^go$/],
    ['a calm third attempt', createRun(twice, [first, second]), /^go$/],
    ['three disturbed attempts', createRun(twice, [first, second, third]), /^inconclusive/],
    ['a repetition without the role of the controller', createRun(lostRole, [first]), /^inconclusive/],
    ['another disturbed step', createRun(once, [first, 7]), /^inconclusive/],
    ['the same outage in a calm repetition', createRun(once, [first], [second]), noGo],
    ['a first attempt that no busy machine explains', createRun(once, [], [first]), noGo],
  ])('%s', ([, run, expected]) => expect(decide(run)).toMatch(expected));

  test('an outage that begins with the repetition is not that of the undo', () => {
    const produce = availability([
      window(first * stepMs + 1_000, 12_000),
      window(second * stepMs - 900, 12_000),
    ]);
    expect(decide(createRun(once, [first, second], [], { produce }))).toMatch(/^inconclusive/);
  });

  test('a record that the disturbed attempt has lost counts', () => {
    const verdicts = [
      { name: 'no-lost-writes', outcome: 'failed', count: 1, witnesses: [] },
    ] as Run['verdicts'];
    const safety = { ...literalUpgrade().safety, lost: 1 };
    expect(decide(createRun(once, [first], [], { verdicts, safety }))).toMatch(/^no-go . test-records/);
  });

  test('the report has each step once, and says which was repeated and why', () => {
    const rehearsal = evaluateRehearsal(request, revise(createRun(once, [first])));
    expect(rehearsal.report!.steps).toHaveLength(fullUpgrade.length);
    expect(rehearsal.report!.run.produce.longestMs).toBe(0);
    const text = renderUpgradeMarkdown(rehearsal);
    expect(text).toContain(
      'The restart of broker-1 with Kafka 4.3.1 was undone and repeated, because the test machine was too busy when writes were unavailable for 12.0 s;',
    );
    expect(text).toContain('(attempt 2)');
  });

  test('an inconclusive answer names the step that cannot be repeated, and the remedy', () => {
    const { reasons } = evaluateRehearsal(request, createRun(listActions({}), [7]));
    expect(reasons.slice(1)).toEqual([
      'the feature upgrade cannot be repeated, because it is a point of no return',
      expect.stringContaining('more CPUs'),
    ]);
  });
});

describe('a running rehearsal', () => {
  const many = listActions({ 'controller-1': 2, 'controller-2': 2 });
  test.for<[string, Run, boolean]>([
    ['a disturbed step', createRun(once.slice(0, first), [first]), true],
    ['a disturbed repetition', createRun(once.slice(0, second), [first, second]), true],
    ['a calm repetition', createRun(once.slice(0, second), [first]), false],
    ['a No-go', createRun(once.slice(0, first), [], [first]), false],
    ['an earlier step that stays inconclusive', createRun(once.slice(0, first), [1, first]), false],
    ['a third attempt', createRun(many.slice(0, 5), [1, 3, 5]), false],
    ['a fifth repetition', createRun(many.slice(0, 11), [11]), false],
  ])('%s', ([, run, isRepeated]) => expect(needsRepetition(revise(run))).toBe(isRepeated));

  test("an admin request's last success can be in the step before", () => {
    const usual = createRun(once.slice(0, first), [first]);
    const admin = availability([window(first * stepMs - 800, 12_000)]);
    const workload = { ...usual.workload, administer: { intervalMs: 1_000 } };
    expect(needsRepetition({ ...usual, produce: availability([]), admin, workload })).toBe(true);
  });

  test('a migration repeats only restarts of brokers, but not the one that begins the copy', () => {
    const execution = traceExecution(migrationRequest, literalMigration());
    const repeatable = execution.steps.filter((step) => findObstacle(step, execution) === undefined);
    expect(repeatable.map(({ name }) => name)).toEqual([
      ...[1, 2].map((n) => `restart of broker-${n} in migration mode`),
      ...[1, 2, 3].map((n) => `restart of broker-${n} in KRaft mode`),
    ]);
  });
});
