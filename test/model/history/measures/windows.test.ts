import { describe, expect, test } from 'vitest';
import {
  type Availability,
  findNoise,
  getThresholdNs,
} from '../../../../src/model/history/measures/windows.ts';

const availability = (...windows: [from: number, to: number][]): Availability => ({
  thresholdMs: 250,
  partitions: [
    {
      partition: 0,
      windows: windows.map(([fromMs, toMs]) => ({
        fromMs,
        toMs,
        atLeastMs: 0,
        atMostMs: toMs - fromMs,
        ongoing: false,
      })),
      longestMs: 0,
      unavailableMs: 0,
    },
  ],
  longestMs: 0,
  unavailableMs: 0,
  longestMaskedMs: 0,
  totalMaskedMs: 0,
  ok: 1,
  fail: 0,
  unknown: 0,
  notSent: 0,
});

describe('the threshold', () => {
  test('is five intervals, and never less than 250 ms', () => {
    expect(getThresholdNs(20)).toBe(250e6);
    expect(getThresholdNs(50)).toBe(250e6);
    expect(getThresholdNs(100)).toBe(500e6);
  });
});

describe('noise before the fault', () => {
  const idle = { isBusy: () => false };

  test('is an outage that had lasted longer than the threshold when the fault was injected', () => {
    expect(findNoise(availability([400, 700], [700, 9000]), 1000, idle)).toHaveLength(2);
  });

  test('is not the outage of the fault, whose last success is a little before the injection', () => {
    expect(findNoise(availability([980, 9000]), 1000, idle)).toEqual([]);
  });

  test('exists without a fault only if the test machine was busy', () => {
    expect(findNoise(availability([400, 700]), null, idle)).toEqual([]);
    expect(findNoise(availability([400, 700]), null, { isBusy: () => true })).toHaveLength(1);
  });
});
