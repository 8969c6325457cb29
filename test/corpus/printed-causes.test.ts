/**
 * Reads the printed causes and remedies as a user does, and compares them with the raw events and with the
 * source of the service. It shares no code with the search for causes, so it can disagree with it.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainCause } from '../../src/features/service/causes/explain-cause.ts';
import type { MeasuredService } from '../../src/features/service/measure/schema.ts';
import { identifyLibraries } from '../../src/model/cluster/libraries/index.ts';
import type { Entry, Event, EventOf } from '../../src/model/history/entry.ts';
import type { Case } from './case.ts';
import { cases } from './cases/index.ts';
import { judgeEntries, listRecorded, readEntries } from './histories.ts';

function readFacts(entries: readonly Entry[], { firstAffected = [] }: MeasuredService) {
  const list = <Kind extends Event['kind']>(kind: Kind) =>
    entries.filter((each) => each.kind === kind) as EventOf<Kind>[];
  const outputsNs = new Map(
    list('output')
      .reverse()
      .flatMap(({ numbers, timeNs }) => numbers.map((number) => [number, timeNs])),
  );
  const sent = list('wire-commit').filter(({ outcome }) => outcome === 'ok');
  const commits =
    sent.length > 0 ? sent.map((each) => ({ ...each, timeNs: each.fromNs })) : list('pipeline-committed');
  return {
    firstLost: firstAffected.find(({ result }) => result === 'lost'),
    endNs: list('input').at(-1)!.timeNs,
    endingsNs: [...list('pipeline-interrupted'), ...list('pipeline-restarted')].map(({ timeNs }) => timeNs),
    listCommits: (source: string) => commits.filter((each) => each.source === source),
    listFetches: (source: string) => list('wire-fetch').filter((each) => each.source === source),
    listOutputs: (source: string) =>
      list('input')
        .filter((each) => each.source === source && each.offset !== undefined && outputsNs.has(each.number))
        .map(({ number, offset }) => ({ offset: offset!, timeNs: outputsNs.get(number)! })),
  };
}

type Facts = ReturnType<typeof readFacts>;
type Statement = [
  words: RegExp,
  isTrue: (facts: Facts, named: { source: string; offset: number }) => boolean,
];

const place = String.raw`offset (?<offset>[\d,]+) of (?<source>[\w-]+)`;

const statements: Statement[] = [
  [
    /an instance (ended|crashed|had received)|after the restart|after instance|crashed \d/,
    ({ endingsNs }) => endingsNs.length > 0,
  ],
  [
    /kept running/,
    ({ firstLost, listOutputs, endingsNs }) => {
      if (firstLost?.offset === undefined) return true;
      const outputs = listOutputs(firstLost.source);
      const fromNs = outputs.findLast(({ offset }) => offset < firstLost.offset!)?.timeNs ?? 0;
      const toNs = outputs.find(({ offset }) => offset > firstLost.offset!)?.timeNs ?? Infinity;
      return endingsNs.every((ns) => ns < fromNs || ns > toNs);
    },
  ],
  [
    new RegExp(`when an instance ended, the group had committed ${place}`),
    ({ endingsNs, listCommits }, { source, offset }) =>
      endingsNs.some(
        (ns) => listCommits(source).findLast(({ timeNs }) => timeNs < ns + 5e8)?.offset === offset,
      ),
  ],
  [
    new RegExp(`committed ${place}`),
    ({ listCommits }, { source, offset }) => listCommits(source).some((each) => each.offset === offset),
  ],
  [
    /of (?<source>[\w-]+), and the output had reached offset (?<offset>[\d,]+)/,
    ({ listOutputs, endingsNs }, { source, offset }) =>
      listOutputs(source).every((each) => each.offset < offset || each.timeNs > Math.min(...endingsNs)),
  ],
  [
    /of (?<source>[\w-]+), although offset (?<offset>[\d,]+) had no result/,
    ({ listOutputs }, { source, offset }) => listOutputs(source).every((each) => each.offset !== offset),
  ],
  [
    new RegExp(`fetched ${place}`),
    ({ listFetches }, { source, offset }) => listFetches(source).some(({ highest }) => highest > offset),
  ],
  [
    new RegExp(`(consumer resumed at|began at|went back to) ${place}`),
    ({ listFetches }, { source, offset }) =>
      listFetches(source).some((each) => each.offset === offset || each.highest === offset),
  ],
  [
    /(no longer fetches|never began to read the new partition) (?<source>[\w-]+)/,
    ({ listFetches, endNs }, { source }) => listFetches(source).every(({ atNs }) => atNs < endNs - 10e9),
  ],
  [
    /never committed an offset for (?<source>[\w-]+)/,
    ({ listCommits }, { source }) => listCommits(source).length === 0,
  ],
];

function listContradictions(text: string, facts: Facts): string[] {
  return statements.flatMap(([words, isTrue]) => {
    const match = words.exec(text);
    const { source = '', offset = '' } = match?.groups ?? {};
    return match && !isTrue(facts, { source, offset: Number(offset.replaceAll(',', '')) }) ? match[0] : [];
  });
}

/** The values that remedies ask for. */
const wanted = {
  'enable.auto.commit': 'false',
  'enable.auto.offset.store': 'false',
  'auto.offset.reset': 'earliest',
  'enable.idempotence': 'true',
  'isolation.level': 'read_committed',
  acks: 'all',
};

/** What the requests show replaces the settings of the case, and these replace those in its source. */
function readSettings({ library, program = library, consumer, producer }: Case, service: MeasuredService) {
  const [path] = globSync(join(import.meta.dirname, `../live/libraries/services/${program}.*`));
  const pairs = readFileSync(path!, 'utf8').matchAll(/^\s*"([a-z._]+)"[:,] "?(\w+)/gm);
  const { clients = [] } = service;
  const shown = [
    clients.some(({ acks }) => acks === -1) && ['acks', 'all'],
    clients.some(({ isIdempotent }) => isIdempotent) && ['enable.idempotence', 'true'],
    clients.some(({ isReadCommitted }) => isReadCommitted) && ['isolation.level', 'read_committed'],
  ].filter((each) => each !== false);
  const all = [
    ...pairs.map((match) => match.slice(1)),
    ...Object.entries({ ...consumer, ...producer }),
    ...shown,
  ];
  return new Map(all.map(([name, value]) => [name!.replaceAll('_', '.'), value!.toLowerCase()]));
}

const explainAll = ({ causes, expect, clients = [] }: MeasuredService) =>
  causes.map((cause) => explainCause(cause, expect, identifyLibraries(clients)));

test.for(listRecorded())('%s gets no cause that contradicts it, and no setting that it has', async (name) => {
  const entries = await readEntries(name);
  const service = judgeEntries(entries)!;
  if (service.causes.length === 0) return;
  // Vitest and existing clusters do not show the requests.
  const withoutRequests = entries.filter(({ kind }) => !kind?.startsWith('wire-'));
  for (const [history, judged] of [
    [entries, service],
    [withoutRequests, judgeEntries(withoutRequests)!],
  ] as const)
    for (const { evidence } of explainAll(judged))
      expect.soft(listContradictions(evidence, readFacts(history, judged)), evidence).toEqual([]);

  const settings = readSettings(cases[name]!, service);
  for (const { advice } of explainAll(service)) {
    const named = Object.entries(wanted).filter(([setting]) => new RegExp(setting).test(advice));
    expect
      .soft(
        named.filter(([setting, value]) => settings.get(setting) === value),
        advice,
      )
      .toEqual([]);
  }
});
