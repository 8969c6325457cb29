import { describe, expect, test } from 'vitest';
import type { Event } from '../../../../src/model/history/entry.ts';
import { measureProcessorLoad, stalls } from '../../../../src/model/history/measures/stalls.ts';
import { fold } from '../literals.ts';

const sample = (fromS: number, idle: number, stolen = 0): Event => {
  const [fromNs, toNs] = [fromS * 1e9, (fromS + 1) * 1e9];
  return { type: 'event', timeNs: toNs, kind: 'processors', fromNs, toNs, idle, stolen };
};
const fault: Event = { type: 'event', timeNs: 5e9, kind: 'phase', name: 'fault' };

describe('a busy test machine', () => {
  const machine = stalls();
  for (const entry of [sample(0, 0.5), sample(1, 0.02), sample(2, 0.5), fault, sample(6, 0)])
    machine.add(entry);

  test('explains a short pause before the first fault', () => {
    expect(machine.explainsPause(1.2e9, 1.6e9)).toBe(true);
    expect(machine.explainsPause(0.9e9, 1.3e9)).toBe(true);
  });

  test('explains no pause while a processor was free', () => {
    expect(machine.explainsPause(2.2e9, 2.6e9)).toBe(false);
  });

  test('explains a short pause while the host took processors away', () => {
    const taken = stalls();
    taken.add(sample(0, 0.2, 0.35));
    expect(taken.explainsPause(0.2e9, 0.5e9)).toBe(true);
  });

  test('was busy if no processor was free in most of a span', () => {
    expect(machine.isBusy({ fromNs: 0.8e9, toNs: 2.2e9 })).toBe(true);
    expect(machine.isBusy({ fromNs: 0.8e9, toNs: 4e9 })).toBe(false);
    expect(machine.isBusy({ fromNs: 6.1e9, toNs: 6.5e9 })).toBe(false);
  });

  test('explains no pause longer than a second, and none after the first fault', () => {
    expect(machine.explainsPause(1e9, 2.5e9)).toBe(false);
    expect(machine.explainsPause(6.1e9, 6.5e9)).toBe(false);
  });
});

test('the load of the processors is an average over the run', () => {
  expect(fold([sample(0, 0.5, 0.1), sample(1, 0.1, 0.3)], measureProcessorLoad())).toEqual({
    busy: 0.5,
    stolen: 0.2,
    busyPeriods: [{ fromMs: 1_000, toMs: 2_000 }],
  });
  expect(fold([], measureProcessorLoad())).toEqual({ busy: null, stolen: null });
});
