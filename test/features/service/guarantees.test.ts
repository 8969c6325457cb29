import { describe, expect, test } from 'vitest';
import { describeServiceFailure } from '../../../src/features/service/failure.ts';
import type { GuaranteeId } from '../../../src/features/service/guarantees/index.ts';
import { buildProgress, isAhead } from '../../../src/features/service/progress/progress.ts';
import { atOnce, fault, measure, type Outputs, signal, type Timed } from './timed-history.ts';
import { client, eachSecond, fetch, request } from './wire-events.ts';

/** Each history ends at 99 s. */
const caughtUp = (second: number): Timed => [
  second,
  { kind: 'service-caught-up', offsets: { 'in-0': 200, 'in-1': 200 }, limitMs: 75_000 },
];
const commit = (second: number, source: string, offset: number, group = 'billing'): Timed => [
  second,
  {
    ...{ kind: 'wire-commit', group, source, offset, outcome: 'ok', openWrites: 0 },
    ...{ fromNs: second * 1e9, toNs: second * 1e9 },
  },
];
const commitUntil = (last: number, source: string, group?: string): Timed[] =>
  eachSecond(0, last + 1, (second) => commit(second, source, 10 * second, group));
const told = (second: number, offset: number, group: string): Timed => [
  second,
  { kind: 'wire-offset', group, source: 'in-0', offset, atNs: second * 1e9 },
];
const generations = (seconds: number[]): Timed[] =>
  seconds.map((second, i) => [
    second,
    { kind: 'wire-generation', group: 'billing', generation: i + 2, atNs: second * 1e9 },
  ]);

function judge(id: GuaranteeId, events: Timed[], outputs: Outputs = atOnce) {
  const service = measure([outputs], [request(0, 0.1, 'Fetch', 'ok'), fetch(0, 0), ...events]);
  return { ...service, verdict: service.guarantees!.find((each) => each.id === id) };
}

describe('commits follow the work', () => {
  const own = [fault(), ...commitUntil(60, 'in-1')];

  test('if each partition has committed the judged inputs', () => {
    const service = judge('commits-follow-work', [...own, ...commitUntil(20, 'in-0'), caughtUp(20)]);
    expect(service).toMatchObject({ verdict: { state: 'held' }, uncommitted: 0, violations: 0 });
  });

  test('but not if one committed offset does not advance for the whole limit', () => {
    const service = judge('commits-follow-work', [...own, ...commitUntil(9, 'in-0'), caughtUp(20)]);
    expect(service).toMatchObject({ uncommitted: 110, violations: 110 });
    expect(describeServiceFailure(service)).toBe(
      'the service did not commit its work on in-0 for 79.0 s: the group billing stayed at offset 90, while it went on to offset 600',
    );
  });

  test.each<[string, Timed[]]>([
    ['the run ended before the limit', [...own, ...commitUntil(9, 'in-0'), caughtUp(60)]],
    ['the service never commits', [fault(), caughtUp(20)]],
    [
      'another group that never commits may do the work',
      [...own, ...commitUntil(60, 'in-0'), client({ group: 'view' }), told(0, -1, 'view'), caughtUp(20)],
    ],
  ])('is not checked, and has no number, if %s', (_, events) => {
    const service = judge('commits-follow-work', events);
    expect([service.verdict?.state, service.uncommitted, service.violations]).toEqual([
      'not-checked',
      undefined,
      0,
    ]);
  });

  test('although the group of an earlier instance has stopped', () => {
    const events = [...commitUntil(60, 'in-0'), ...commitUntil(9, 'in-0', 'old'), signal(10, 'SIGKILL')];
    expect(judge('commits-follow-work', [...own, ...events, caughtUp(20)]).verdict?.state).toBe('held');
  });

  test('with a warning if they are one too low', () => {
    const last = ['in-0', 'in-1'].map((source) => commit(61, source, 599));
    expect(judge('commits-follow-work', [fault(), ...last, caughtUp(20)]).verdict).toMatchObject({
      state: 'held',
      warning: expect.stringContaining('one too low'),
    });
  });
});

describe('a restart at 30 s', () => {
  const restart: Timed[] = [
    [29, { kind: 'fault-injected', fault: 'any', nodes: [], links: [], evidence: { instance: 1 } }],
    signal(30, 'SIGKILL'),
  ];
  const oldWork: Timed = [28, { kind: 'old-work', offsets: { 'in-0': 20, 'in-1': 20 }, ageMs: 75_000 }];
  const repeatFrom =
    (from: number): Outputs =>
    (second) =>
      second >= from && second < 30 ? [second, 33] : [second];
  const resumeAt = (from: number, ...events: Timed[]) =>
    judge('restart-resumes', [...restart, fetch(32, 10 * from), ...events], repeatFrom(from));

  test('may repeat the work since a checkpoint in the own store', () => {
    expect(resumeAt(3, oldWork)).toMatchObject({ verdict: { state: 'held' }, violations: 0 });
  });

  test('must not repeat old work', () => {
    expect(resumeAt(0, oldWork)).toMatchObject({ rewound: 321, kinds: ['never-commits'] });
  });

  test('is not checked if all work is recent', () => {
    const { verdict, rewound } = resumeAt(0);
    expect([verdict?.state, rewound]).toEqual(['not-checked', undefined]);
  });

  test('must not begin again in another group', () => {
    const other = [client({ group: 'new' }), told(31.9, -1, 'new')];
    expect(resumeAt(0, ...commitUntil(29, 'in-0'), ...other).kinds).toEqual(['changing-group']);
  });

  test('is no excuse for a service that commits the target of its seek', () => {
    const seek = [told(31, 290, 'billing'), commit(31.5, 'in-0', 0), told(31.8, 0, 'billing')];
    expect(resumeAt(0, ...commitUntil(29, 'in-0'), ...seek)).toMatchObject({
      rewound: 290,
      kinds: ['rewind'],
    });
  });

  test('may fill a cache with a new group that commits', () => {
    const cache = [told(31.9, -1, 'cache'), fetch(32, 0), commit(32.5, 'in-0', 100, 'cache')];
    expect(judge('restart-resumes', [...restart, ...commitUntil(60, 'in-0'), ...cache]).verdict?.state).toBe(
      'held',
    );
  });

  test('is not checked if some requests are missing', () => {
    const service = resumeAt(0, ...commitUntil(29, 'in-0'), oldWork, [31, { kind: 'wire-gap' }]);
    expect(service.verdict?.state).toBe('not-checked');
  });
});

test.each<[string, number[], string]>([
  ['a burst that ends', [21, 22, 23, 24, 25, 26, 27], 'held'],
  ['one just before the end', [95], 'not-checked'],
  ['a fast loop', Array.from({ length: 26 }, (_, i) => 21 + 3 * i), 'broken'],
  ['a slow loop that began before the catch-up', [55, 70, 85], 'not-checked'],
  ['a slow loop', [25, 40, 55, 70, 85], 'broken'],
])('the group settles after %s: %s', (_, seconds, state) => {
  const events = [
    fault(),
    client({ group: 'billing' }),
    caughtUp(seconds.length === 3 ? 90 : 20),
    ...generations(seconds),
  ];
  expect(judge('group-settles', events).verdict?.state).toBe(state);
});

test('a record is ahead of a group until the group commits past it, but never in a changelog', () => {
  const fetches = ['retry-0', 'changelog-0'].map((source) => ({ source, offset: 0, highest: 9, atNs: 1 }));
  const commits = [{ group: 'billing', source: 'retry-0', offset: 5, outcome: 'ok', fromNs: 2 }];
  const wire = { clients: [], generations: [], offsets: [], fetches, commits };
  const progress = buildProgress({ wire, inputs: [], commits: [], states: [], interruptions: [] } as never);
  const isAheadAt = (source: string, offset: number) => isAhead(progress, { source, offset });
  expect([isAheadAt('retry-0', 4), isAheadAt('retry-0', 5), isAheadAt('retry-1', 0)]).toEqual([
    false,
    true,
    true,
  ]);
  expect(isAheadAt('changelog-0', 20)).toBe(false);
});
