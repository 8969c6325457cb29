import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import type { ExperimentInput } from '../../../src/runner/experiment/experiment.ts';
import { loadAllExperiments, loadExperiment, removeDuplicates } from '../../../src/runner/experiment/load.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import '../../with-extensions.ts';

const good: ExperimentInput = {
  name: 'kill-something',
  shows: 'What happens.',
  method: [{ do: 'inject', fault: 'kill', target: { leaderOf: 0 } }],
  expectations: [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }],
};

describe('an experiment file', () => {
  test('gets the defaults', () => {
    const { topic, workload, modes } = checkExperiment(good, 'x.ts');
    expect(topic).toEqual({ partitions: 3 });
    expect(workload.intervalMs).toBeUndefined();
    expect(modes).toEqual(['zk', 'kraft', 'kraft-combined']);
  });

  test.each<[string, unknown, RegExp]>([
    [
      'a name with spaces',
      { ...good, name: 'Kill Something' },
      /name: must be in kebab-case, such as kill-leader/,
    ],
    ['no expectation', { ...good, expectations: [] }, /expectations/],
    ['an unknown step', { ...good, method: [{ do: 'explode' }] }, /method\.0/],
    [
      'an unknown fault',
      { ...good, method: [{ ...good.method[0], fault: 'meteorite' }] },
      /method\.0\.fault/,
    ],
    ['an unknown field', { ...good, expectation: [] }, /expectation/],
    [
      'a measure that does not exist',
      { ...good, expectations: [{ name: 'x', measure: 'safety.lots', equals: 0 }] },
      /no metric "safety.lots"/,
    ],
    [
      'a bound under another name',
      { ...good, expectations: [{ name: 'x', measure: 'safety.lost', max: 0 }] },
      /expectations\.0: has an unknown field "max"; set the limit with atMost, atLeast or equals/,
    ],
    [
      'a bound that is missing',
      { ...good, expectations: [{ name: 'x', measure: 'safety.lost' }] },
      /no limit/,
    ],
    [
      'a partition that does not exist',
      { ...good, method: [{ do: 'inject', fault: 'kill', target: { leaderOf: 3 } }] },
      /only 3 partitions/,
    ],
    [
      '"predicted" without a prediction',
      { ...good, expectations: [{ name: 'x', measure: 'produce.longestMs', atMost: 'predicted' }] },
      /has no prediction/,
    ],
    ['something that is no object', 'kill', /must be an object/],
  ])('is refused with %s, and the error names the file', (_, data, message) => {
    expect(() => checkExperiment(data, 'x.ts')).toThrow(UsageError);
    expect(() => checkExperiment(data, 'x.ts')).toThrow(message);
    expect(() => checkExperiment(data, 'x.ts')).toThrow(/^x\.ts: |expectation "x"/);
  });
});

describe("the project's own experiments", () => {
  test('are valid and found by name', async () => {
    const all = await loadAllExperiments();
    expect(all.map(({ name }) => name)).toContain('kill-leader');
    for (const each of all) {
      expect(await loadExperiment(each.name)).toEqual(checkExperiment(each, each.name));
    }
  });

  test('an unknown name gets similar names', async () => {
    await expect(loadExperiment('kil-leader')).rejects.toThrow(/there is no experiment.*kill-leader/);
    await expect(loadExperiment('./no-such-file.ts')).rejects.toThrow(UsageError);
  });
});

describe('removeDuplicates', () => {
  const [one, same] = [checkExperiment(good, 'x.ts'), checkExperiment(good, 'y.ts')];

  test('keeps each experiment once', () => {
    const other = { ...one, name: 'other' };
    expect(removeDuplicates([one, other, same])).toEqual([one, other]);
  });

  test('refuses two different experiments with the same name', () => {
    expect(() => removeDuplicates([one, { ...same, steadyMs: same.steadyMs + 1 }])).toThrow(
      new UsageError('two different experiments have the name "kill-something"; rename one of them'),
    );
  });
});
