import { expect, test } from 'vitest';
import { intact } from '../../../src/runner/experiment/expectation.ts';
import { type ExperimentInput, parseExperiment } from '../../../src/runner/experiment/experiment.ts';
import { describeUnchecked, explainFixedDuration } from '../../../src/runner/experiment/fault-duration.ts';
import { changeFaults } from '../../../src/runner/experiment/fault-parameters.ts';
import { loadAbout, loadExperiment } from '../../../src/runner/experiment/load.ts';
import '../../with-extensions.ts';

const settings = { fault: { forMs: '20000' } };
const change = async (name: string) => changeFaults(await loadExperiment(name), settings);
const wait = { do: 'wait', durationMs: 20_000 };
const kill = { fault: 'kill', target: { leaderOf: 0 } } as const;
const own = (method: ExperimentInput['method'], expectations: ExperimentInput['expectations'] = intact) =>
  parseExperiment({ name: 'own', shows: 'x', method, expectations }, 'own.ts');

test.each([
  ['pause-leader', [{ do: 'inject' }, wait, { do: 'heal' }, { do: 'await-writable' }]],
  ['kill-leader', [{ do: 'inject' }, wait, { do: 'heal' }, { do: 'await-writable' }]],
  ['zone-lost', [{ do: 'inject' }, wait, { do: 'heal' }, { do: 'await-writable' }]],
  ['consumer-cut-off', [{ do: 'inject' }, wait, { do: 'heal' }, { do: 'wait', durationMs: 10_000 }]],
  ['controller-changes-often', [{ times: 5, steps: [{ do: 'inject' }, wait, { do: 'heal' }] }]],
])('%s heals its fault after the requested time', async (name, method) => {
  expect((await change(name)).method).toMatchObject(method);
});

test('changes a schedule with one fault, and a fault that the end of the method heals', () => {
  const scheduled = own([{ do: 'schedule', faults: [{ ...kill, atMs: 0, forMs: 1_000 }] }]);
  expect(changeFaults(scheduled, settings).method).toMatchObject([{ faults: [{ forMs: 20_000 }] }]);
  const open = own([
    { do: 'inject', ...kill },
    { do: 'await-writable', atMostMs: 90_000 },
  ]);
  expect(changeFaults(open, settings).method).toMatchObject([
    kill,
    wait,
    { do: 'heal' },
    { do: 'await-writable' },
  ]);
});

test.each([
  ['none', 'injects no fault'],
  ['leader-pauses', 'several faults at different times'],
  ['random-faults', 'at random'],
  ['migration-disk-full', 'during an upgrade or a migration'],
  ['broker-replaced', 'never comes back'],
  ['lost-answer', 'immediately'],
  ['wiped-broker-returns', '"wipe" is a single event'],
  ['pod-deleted', '"delete-pod" is a single event'],
])('refuses %s', async (name, reason) => {
  await expect(change(name)).rejects.toThrow(reason);
});

test('refuses an experiment that expects damaged records, or that would check nothing', () => {
  const method = [
    { do: 'inject', ...kill },
    { do: 'wait', durationMs: 1 },
  ] as const;
  const explain = (measure: 'safety.lost' | 'produce.longestMs') =>
    explainFixedDuration(own([...method], [{ name: 'x', measure, atLeast: 1 }]));
  expect(explain('safety.lost')).toContain('expects lost');
  expect(explain('produce.longestMs')).toContain('nothing would be checked');
});

test('checks the records and the predicted outage, and lists the other expectations', async () => {
  const experiment = await loadExperiment('pause-leader');
  expect(changeFaults(experiment, settings).expectations).toEqual([
    expect.objectContaining({ measure: 'produce.longestMs', atMost: 'predicted' }),
    ...intact,
  ]);
  expect(describeUnchecked({ experiment, settings, mode: 'kraft' }, '4.3.1')).toMatch(
    /of 20 s, .*: "a new leader is elected", "writes become unavailable", "every replica is in sync again"$/,
  );
});

test('still expects that every node is running again', async () => {
  const { expectations } = await change('zk-disk-full');
  expect(expectations.map(({ measure }) => measure)).toContain('processes.down');
});

test('the original duration keeps all expectations', async () => {
  const experiment = await loadExperiment('pause-leader');
  const same = { fault: { forMs: '25000' } };
  expect(changeFaults(experiment, same)).toEqual(experiment);
  expect(describeUnchecked({ experiment, settings: same, mode: 'kraft' }, '4.3.1')).toBeUndefined();
});

test('the description in a report begins with the changed duration', async () => {
  const about = await loadAbout([], [{ experiment: 'pause-leader', set: ['fault:forMs=20000'] }]);
  expect(about.get('pause-leader')!.shows).toMatch(/^The fault duration was set to 20 s\./);
  expect(about.get('kill-leader')!.shows).toMatch(/^Kills/);
}, 60_000);
