/** Services with typical bugs. They read `in-0` from 6 s on, and something happens at 12 s. */
import type { WaitingInput } from '../../../src/features/service/events.ts';
import type { Entry, EventBody } from '../../../src/model/history/entry.ts';
import { event, inTime } from '../../model/history/literals.ts';

interface Bug {
  /** When the input that was sent at this time comes out. */
  output?(ms: number): number[];
  /** The service fetches, or commits, what was sent before the returned time. */
  fetch?(ms: number): number | undefined;
  commit?(ms: number): number | undefined;
  events?: [ms: number, body: EventBody][];
  state?: 'stuck';
  waiting?: WaitingInput[];
}

const [startMs, endMs] = [6_000, 56_000];
const own = { group: 'billing', source: 'in-0' };
const isIn = (ms: number, fromMs: number, toMs: number): boolean => ms >= fromMs && ms < toMs;
const at = (ms: number): { atNs: number } => ({ atNs: ms * 1e6 });
const span = (ms: number): { fromNs: number; toNs: number } => ({ fromNs: ms * 1e6, toNs: ms * 1e6 });
const every = (stepMs: number, fromMs = startMs): number[] =>
  Array.from({ length: (endMs - fromMs) / stepMs }, (_, i) => fromMs + i * stepMs);

const generation = (ms: number): [number, EventBody] => [
  ms,
  { kind: 'wire-generation', group: own.group, generation: ms, ...at(ms) },
];
const restart: Bug['events'] = [
  [12_000, { kind: 'pipeline-interrupted', instance: 1, signal: 'SIGKILL', signalledNs: 12e9 }],
  generation(16_900),
  [16_950, { kind: 'wire-offset', ...own, offset: 55, ...at(16_950) }],
];
const unlessDead = (ms: number): number | undefined => (isIn(ms, 12_000, 17_000) ? undefined : ms);
const sentCommit = (ms: number, source: string, offset: number): [number, EventBody] => [
  ms,
  { kind: 'wire-commit', ...own, source, offset, outcome: 'ok', openWrites: 0, ...span(ms) },
];
const request = { kind: 'wire-requests', broker: 'b1', api: 'Produce', count: 1 } as const;

export const bugs = {
  none: {},
  'early-commit': {
    output: (ms) => (isIn(ms, 11_000, 11_500) ? [] : [isIn(ms, 11_500, 16_100) ? 17_100 : ms + 1_050]),
    fetch: (ms) => (ms === 17_000 ? 11_500 : unlessDead(ms)),
    commit: unlessDead,
    events: restart,
  },
  'frozen-commits': { commit: (ms) => Math.min(ms, 12_000) },
  rewind: {
    output: (ms) => (ms < 12_000 ? [ms + 20, 17_000 + ms / 50] : [Math.max(ms + 20, 17_000 + ms / 50)]),
    fetch: (ms) => (ms === 17_000 ? startMs : unlessDead(ms)),
    commit: (ms) => (ms === 17_000 ? undefined : unlessDead(ms)),
    events: restart,
  },
  stuck: {
    output: (ms) => (ms < 12_000 ? [ms + 20] : []),
    fetch: (ms) => (ms <= 12_000 ? ms : undefined),
    commit: (ms) => Math.min(ms, 12_000),
    events: [[12_100, { ...request, outcome: 'NOT_LEADER_OR_FOLLOWER', ...span(12_100) }]],
    state: 'stuck',
  },
  'retry-topic': {
    output: (ms) => (ms === 12_000 ? [] : [ms + 20]),
    events: every(500)
      .slice(0, 12)
      .map((ms, i) => [ms, { kind: 'wire-fetch', source: 'retry-0', offset: i, highest: i, ...at(ms) }]),
    state: 'stuck',
    waiting: [{ number: 60, source: 'retry-0', offset: 11 }],
  },
  'endless-rebalances': { events: every(3_000, 14_000).map(generation) },
  // The warning needs a second partition.
  'one-too-low': {
    events: [
      [
        7_000,
        {
          kind: 'input',
          number: 999,
          role: 'warm-up',
          source: 'in-1',
          key: 0,
          outcome: 'ok',
          sentNs: 7e9,
          offset: 0,
        },
      ],
      [21_000, { kind: 'service-caught-up', offsets: { 'in-0': 140, 'in-1': 1 }, limitMs: 30_000 }],
      sentCommit(8_000, 'in-1', 0),
      sentCommit(endMs, 'in-0', 499),
    ],
  },
} satisfies Record<string, Bug>;

/** @param everyMs the time between two inputs */
export function playBug(bug: Bug, everyMs = 100): Entry[] {
  const { output = (ms) => [ms + 20], fetch = Number, commit = Number, events = [], state, waiting } = bug;
  const toOffset = (ms: number): number => (ms - startMs) / everyMs;
  const records = every(everyMs).flatMap((ms, number) => {
    const record = { offset: number, key: number };
    const input = { number, role: 'judged', source: own.source, outcome: 'ok', sentNs: ms * 1e6 } as const;
    return [
      event(ms + 5, { kind: 'input', ...input, ...record }),
      ...output(ms).map((atMs) =>
        event(atMs, { kind: 'output', numbers: [number], partition: 0, ...record }),
      ),
    ];
  });
  const requests = every(500).flatMap((ms) => {
    const [offset, committed] = [fetch(ms), commit(ms)].map((until) => until && toOffset(until));
    return [
      offset === undefined
        ? []
        : event(ms, { kind: 'wire-fetch', ...own, offset, highest: offset, ...at(ms) }),
      committed === undefined ? [] : event(...sentCommit(ms, own.source, committed)),
    ].flat();
  });
  const caughtUp = { offsets: { [own.source]: toOffset(20_000) }, limitMs: 30_000 };
  return inTime(
    event(5_000, {
      kind: 'pipeline-began',
      input: ['in'],
      output: 'out',
      expect: 'exactly-once',
      anyOrder: false,
    }),
    event(5_000, { kind: 'wire-client', clientId: 'a', group: own.group }),
    event(5_000, { ...request, outcome: 'ok', ...span(5_000) }),
    records,
    requests,
    events.map(([ms, body]) => event(ms, body)),
    state ? [] : event(20_000, { kind: 'service-caught-up', ...caughtUp }),
    event(endMs + 2_000, {
      ...{ kind: 'pipeline-ended', state: state ?? 'caught-up', absent: [], problems: null },
      ...(waiting && { waiting }),
    }),
  );
}
