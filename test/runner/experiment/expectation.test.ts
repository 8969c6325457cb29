import { describe, expect, test } from 'vitest';
import { claims } from '../../../src/jobs/claims/claims.ts';
import { getThresholdNs } from '../../../src/model/history/measures/windows.ts';
import {
  isExpected,
  type WrittenExpectation,
  withBound,
} from '../../../src/runner/experiment/expectation.ts';
import type { Experiment } from '../../../src/runner/experiment/experiment.ts';
import { loadAllExperiments } from '../../../src/runner/experiment/load.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { firstIntervalMs } from '../../../src/runner/loop/warm-up.ts';
import '../../with-extensions.ts';

const lost = { name: 'x', measure: 'safety.lost', equals: 0 } as const;

describe('an expectation', () => {
  test('with modes applies only to clusters in these modes', () => {
    const ofKraft: WrittenExpectation = { ...lost, modes: ['kraft'] };
    const modes = (['zk', 'kraft', 'kraft-combined'] as const).filter((mode) =>
      isExpected(ofKraft, { mode, kafkaVersion: '3.9.2' }),
    );
    expect(modes).toEqual(['kraft']);
  });

  test('with `since` and `before` applies only to these releases', () => {
    const where = (bounds: Partial<WrittenExpectation>) =>
      ['3.9.2', '3.10.0', '4.0.0', '4.1.0', '4.3.1', '5.0.0'].filter((kafkaVersion) =>
        isExpected({ ...lost, ...bounds }, { mode: 'kraft', kafkaVersion }),
      );
    expect(where({ since: '4.1' })).toEqual(['4.1.0', '4.3.1', '5.0.0']);
    expect(where({ before: '4.0' })).toEqual(['3.9.2', '3.10.0']);
    expect(where({ since: '4.0', before: '4.2' })).toEqual(['4.0.0', '4.1.0']);
  });

  test('gets the predicted number for the bound "predicted"', () => {
    const expectation = { name: 'x', measure: 'produce.longestMs', atMost: 'predicted' } as const;
    expect(withBound(expectation, 11_000).atMost).toBe(11_000);
  });

  test('can combine "predicted" with a lower bound', () => {
    const both = { name: 'x', measure: 'produce.longestMs', atLeast: 1_000, atMost: 'predicted' } as const;
    const experiment = { name: 'x', shows: 'x', method: [], prediction: 'broker-death' as const };
    const checked = checkExperiment({ ...experiment, expectations: [both] }, 'x.ts');
    expect(checked.expectations).toEqual([both]);
  });

  test('is required for every mode and version', () => {
    const experiment = { name: 'x', shows: 'x', method: [], expectations: [{ ...lost, since: '4.1' }] };
    expect(() => checkExperiment(experiment, 'x.ts')).toThrow(
      /at least one expectation must apply to all modes and versions/,
    );
    const wrong = { ...experiment, expectations: [lost, { ...lost, before: 'four' }] };
    expect(() => checkExperiment(wrong, 'x.ts')).toThrow(/must be a Kafka release such as 4.1/);
  });
});

/** The shortest outage that a measure can detect, in ms. */
function shortestOutageMs({ workload, topic }: Experiment, measure: string): number {
  const {
    intervalMs = firstIntervalMs(topic.partitions, 2),
    administer,
    newClients,
    transactions,
    isolation,
  } = workload;
  const isCommitted = isolation === 'committed' && transactions !== undefined;
  const interval = {
    'produce.longestMs': intervalMs,
    'consume.longestMs': isCommitted ? Math.max(intervalMs, transactions.intervalMs) : intervalMs,
    'admin.longestMs': administer?.intervalMs,
    'newClients.longestMs': newClients?.intervalMs,
  }[measure];
  return interval === undefined ? 0 : getThresholdNs(interval) / 1e6;
}

describe('no bound is shorter than the shortest outage that a run can detect', { timeout: 60_000 }, () => {
  test("in the project's experiments", async () => {
    for (const experiment of await loadAllExperiments()) {
      for (const { name, measure, atMost = 0 } of experiment.expectations) {
        if (atMost === 'predicted' || atMost === 0) continue;
        expect(atMost, `${experiment.name}: ${name}`).toBeGreaterThanOrEqual(
          shortestOutageMs(experiment, measure),
        );
      }
    }
  });

  test('in the claims', async () => {
    const experiments = new Map((await loadAllExperiments()).map((each) => [each.name, each]));
    for (const { id, evidence } of claims) {
      for (const { experiment, measure, atMost = 0 } of evidence) {
        if (atMost === 0) continue;
        const shortestMs = shortestOutageMs(experiments.get(experiment)!, measure);
        expect(atMost, `${id}: ${experiment}`).toBeGreaterThanOrEqual(shortestMs);
      }
    }
  });
});
