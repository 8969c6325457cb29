import { describe, expect, test } from 'vitest';
import { createExperiment } from '../../../src/jobs/explore/create-experiment.ts';
import { judge } from '../../../src/jobs/explore/judge.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { literalRun } from '../../judge/literal-results.ts';

/** The faults of `literalRun` begin after 10 s, and the cluster is healthy after 30 s. */
const healthyMs = 30_000;
const served = literalRun({}, 0).produce;

/**
 * A client that was last served when the leader was killed, in a run that ended so long after the cluster was
 * healthy.
 */
function silentFor(ms: number, partitions = 1, of = partitions): Run['produce'] {
  const atMostMs = healthyMs + ms - 10_000;
  const outage = { fromMs: 10_000, toMs: null, atLeastMs: atMostMs, atMostMs, ongoing: true };
  return {
    ...served,
    partitions: Array.from({ length: of }, (_, partition) => {
      const windows = partition < partitions ? [outage] : [];
      return { partition, windows, longestMs: atMostMs, unavailableMs: atMostMs };
    }),
  };
}

const withService = (serviceHealth: Run['produce'], changes: Partial<Run> = {}) =>
  literalRun({ serviceHealth, ...changes });
const harness = (changes: Partial<Run['harness']>) => ({ harness: { ...literalRun().harness, ...changes } });

function withClient({
  writes = served,
  reads = served,
}: {
  writes?: Run['produce'];
  reads?: Run['produce'];
}) {
  const run = literalRun();
  return literalRun({
    workload: { ...run.workload, applications: [{ client: 'client', intervalMs: 100, acks: 'all' }] },
    clients: { client: { produce: writes } as Run['clients'][string] },
    groups: { client: reads },
  });
}

describe('a client that does not come back', () => {
  test.each([
    [
      'a service',
      withService(silentFor(130_000)),
      'your service can answer again',
      'serviceHealth.longestMs',
    ],
    [
      'a producer on one partition',
      withClient({ writes: silentFor(130_000, 1, 3) }),
      'client can write again',
      'clients.client.produce.longestMs',
    ],
    [
      'a consumer group',
      withClient({ reads: silentFor(130_000, 3) }),
      'the client group can read again',
      'groups.client.longestMs',
    ],
  ])('is a finding: %s', (_, run, name, measure) => {
    expect(judge(run)).toMatchObject({ judgement: 'broken', guarantee: name, client: { name, measure } });
    // The repetitions expect that it comes back.
    const faults = [{ fault: 'kill', target: { leaderOf: 0 }, with: {}, atMs: 0, forMs: 6_000 }] as const;
    const { expectations } = createExperiment('x', 'x', faults, { client: { name, measure } });
    expect(expectations.at(-1)).toMatchObject({ name, measure, atMost: 120_000 });
  });

  test('is described', () => {
    expect(judge(withService(silentFor(130_000))).what).toBe(
      'your service did not answer for 130 s, although the cluster was healthy',
    );
  });
});

describe('is no finding:', () => {
  test('a client that may need longer, which another run can tell', () => {
    const { judgement, what, guarantee, client } = judge(withService(silentFor(60_000)));
    expect({ judgement, guarantee }).toEqual({ judgement: 'unknown', guarantee: undefined });
    expect(what).toContain('the client may need more time to recover');
    expect(client).toBeDefined();
  });

  test.each<[string, Run['produce'], Partial<Run>]>([
    [
      'the test machine was too busy',
      silentFor(130_000),
      harness({ processors: { busy: 0.99, stolen: null } }),
    ],
    ['the probe was also unavailable', silentFor(130_000), { produce: silentFor(130_000) }],
    ['the client had no successful operation, even before the faults', { ...silentFor(130_000), ok: 0 }, {}],
    ['no fault was injected', silentFor(130_000), { faults: [] }],
  ])('%s', (reason, serviceHealth, changes) => {
    const judged = judge(withService(serviceHealth, changes));
    expect(judged).toEqual({ judgement: 'unknown', what: expect.stringContaining(reason) });
  });

  test('a client that was missing while the test machine stalled', () => {
    const stalls = [{ fromMs: 40_000, toMs: 70_000 }];
    expect(judge(withService(silentFor(130_000), harness({ stalls }))).judgement).toBe('unknown');
  });

  test('a long outage that is over, even if an expectation of its length failed', () => {
    const run = withService(literalRun({}, 150_000).produce);
    const expectation = {
      name: 'x',
      measure: 'serviceHealth.longestMs',
      bound: '≤ 120000',
      measured: 150_000,
    };
    expect(judge({ ...run, expectations: [{ ...expectation, outcome: 'failed' }] })).toEqual({
      judgement: 'intact',
    });
  });

  test('a group that still reads another partition', () => {
    const run = withClient({ reads: silentFor(130_000, 2, 3) });
    expect(judge(run)).toEqual({ judgement: 'intact' });
  });
});
