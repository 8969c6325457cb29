/** `run`, `upgrade` and `watch` judge the same numbers alike. The cases come from the declared metrics. */

import { describe, expect, test } from 'vitest';
import { getUse } from '../../../src/entry/extensions.ts';
import { judge as judgeSchedule } from '../../../src/jobs/explore/judge.ts';
import type { MeasuredChange } from '../../../src/jobs/watch/measure.ts';
import { listFeatures, splitMeasure } from '../../../src/judge/extensions/installed.ts';
import type { Objectives } from '../../../src/judge/formats/objectives.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { guarantees } from '../../../src/judge/numbers/guarantees.ts';
import { listMetrics, type Metric } from '../../../src/judge/numbers/metrics.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { decide, decideRun } from '../../../src/judge/verdicts/decide-run.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { addObjectives } from '../../../src/judge/verdicts/objectives/expectations.ts';
import { listReasons } from '../../../src/judge/verdicts/reasons.ts';
import { summarizeRun } from '../../../src/reports/run/summary.ts';
import { intact } from '../../../src/runner/experiment/expectation.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { resolveSetup } from '../../../src/session/team-setup.ts';
import { availability, literalUpgrade, request, window } from '../../jobs/upgrade/checks/literal-upgrade.ts';

const readRun = (folder: string): Run => readResults(`results/reference/${folder}`).results[0]!.run!;
const [ofTeam, ofLoad, ofMirror] = ['essentials', 'load/catch-up-30', 'regions/advice'].map(readRun) as [
  Run,
  Run,
  Run,
];

const base = literalUpgrade();
const served = availability([]);
const client = { ...ofTeam.clients.java!, produce: served };
const objectives: Objectives = {
  maxOutageMs: 10_000,
  limits: {},
  clients: ['java'],
  forcesOutage: false,
  accepted: [],
};
const topic = { topic: 'orders', replicationFactor: 3, minIsr: 2, offlineMs: 0, refusedMs: 0 };
const withAllFeatures: Run = {
  ...base,
  objectives,
  setup: { settings: {}, topics: [] },
  workload: {
    ...base.workload,
    applications: ofTeam.workload.applications,
    service: ofTeam.workload.service,
  },
  admin: served,
  serviceHealth: served,
  clients: { java: client },
  groups: { java: { ...ofTeam.groups.java!, ...served, silence: served } },
  zones: { a: { ...client, consume: served } },
  otherTopics: { ...ofTeam.otherTopics!, affected: [] },
  service: {
    ...ofTeam.service!,
    expect: 'exactly-once',
    slowestMs: 0,
    lostSent: { fromMs: 0, toMs: 0 },
    requests: { accepted: 1, refused: 0, unanswered: 0, longestMs: 0 },
  },
  load: { ...ofLoad.load!, ...steadyLoad() },
  mirror: { ...ofMirror.mirror!, failover: null, crashes: 0 },
};

function steadyLoad() {
  const phase = ofLoad.load!.before!;
  const steady = { ...phase, slices: Array(4).fill(phase) };
  return { before: steady, after: steady };
}

/** Changes a metric, and the fields that a history with this value would change too. */
function withValue(original: Run, { measure, total, wholeOutage }: Metric, value: number): Run {
  const run: Run = JSON.parse(JSON.stringify(original));
  if (measure === 'topics.longestOutageMs') {
    run.otherTopics!.affected = [{ ...topic, offlineMs: value }];
    return run;
  }
  const { part, field } = splitMeasure(measure);
  for (const path of [wholeOutage ?? field, total ?? []].flat()) {
    const keys = [part, ...path.split('.')];
    const name = keys.pop()!;
    const parent = keys.reduce((object: object, key) => Reflect.get(object, key), run);
    Object.assign(
      parent,
      'thresholdMs' in parent ? availability(value ? [window(41_000, value)] : []) : { [name]: value },
    );
  }
  const [checker] =
    Object.entries(guarantees).find(([, { finding }]) => measure === `safety.${finding}`) ?? [];
  if (checker && value) run.verdicts.push({ name: checker, outcome: 'failed', count: value, witnesses: [] });
  return run;
}

/** Errors and the recovery are only compared with other runs. */
const listDeclared = (run: Run) =>
  listMetrics(run).filter(({ role }) => role !== undefined && role !== 'error' && role !== 'recovery');
const makeSound = (run: Run) => listDeclared(run).reduce((sound, metric) => withValue(sound, metric, 0), run);
const sound = makeSound(withAllFeatures);
const switched = makeSound({ ...sound, mirror: readRun('regions/planned-move').mirror });

const change: MeasuredChange = {
  ...{
    command: null,
    beganAtMs: 1_000,
    endedAtMs: 60_000,
    endedBy: 'itself',
    exitStatus: 0,
    maxOutageMs: 10_000,
  },
  ...{ allowed: [], unwritableBefore: [], changed: [], incidental: [], notCompared: [], happenings: [] },
  ...{ resolutionMs: 200, brokenBefore: [], movedLeaders: 1, emptyStops: [], findings: [] },
};

function judge(measured: Run, changed: Partial<Objectives> = {}) {
  const run = { ...measured, objectives: { ...objectives, ...changed } };
  const own = [...intact, { name: 'exactly once', measure: 'service.violations', equals: 0 } as const];
  return {
    run: decideRun({ ...run, expectations: judgeExpectations(addObjectives(own, run), run) }),
    upgrade: decideRun({ ...run, expectations: [], upgrade: request }),
    watch: decideRun({ ...run, expectations: [], change }),
  };
}

function expectEverywhere(outcome: Run['outcome'], ...given: Parameters<typeof judge>) {
  for (const [command, run] of Object.entries(judge(...given)))
    expect(run.outcome, `${command}: ${JSON.stringify(listReasons(run))}`).toBe(outcome);
}

const accept = (what: Partial<Objectives['accepted'][number]>) => ({
  accepted: [{ limits: {}, topics: [], why: 'we know', ...what }],
});

test('the sound run has every feature with metrics, and passes', () => {
  const parts = listMetrics(sound).map(({ measure }) => splitMeasure(measure).part);
  for (const [name, { metrics }] of listFeatures()) if (metrics) expect(parts).toContain(name);
  expectEverywhere('passed', sound);
  expectEverywhere('passed', switched);
});

test("a watch does not claim for the user's topics that there was no outage (wording)", () => {
  const { watch } = judge(sound);
  const rows = summarizeRun({ ...watch, produce: { ...watch.produce, longestMs: 0 } });
  expect(Object.fromEntries(rows)['Writes unavailable']).toMatch(/^none over .* \(test topic\)$/);
});

const cases = [
  ...listDeclared(sound).map((metric) => ({ ...metric, run: sound })),
  ...listDeclared(switched)
    .filter(({ measure }) => measure.includes('failover'))
    .map((metric) => ({ ...metric, run: switched })),
];

describe.each(cases.filter(({ role }) => role === 'outage'))('the outage $measure', ({ run, ...metric }) => {
  // They say how far the copy is behind. Nobody waits for that long, so only a limit by name applies.
  const byName = metric.measure.startsWith('mirror.worst.') ? { limits: { [metric.measure]: 10_000 } } : {};

  test('passes within the limit, and fails above it', () => {
    expectEverywhere('passed', withValue(run, metric, 9_000), byName);
    expectEverywhere('failed', withValue(run, metric, 25_000), byName);
  });

  test('can be accepted', () => {
    expectEverywhere('passed', withValue(run, metric, 25_000), accept({ maxOutageMs: 30_000 }));
    expectEverywhere(
      'passed',
      withValue(run, metric, 25_000),
      accept({ limits: { [metric.measure]: 30_000 } }),
    );
  });
});

describe.each(cases.filter(({ role }) => role === 'guarantee'))(
  'the guarantee $measure',
  ({ run, ...metric }) => {
    const applications = [
      { ...run.workload.applications[0]!, client: 'kafkajs', idempotent: true },
      ...run.workload.applications,
    ];
    const broken = withValue({ ...run, workload: { ...run.workload, applications } }, metric, 3);
    const clients = ['java', 'kafkajs'];

    test('fails if it is broken, unless that many violations are accepted', () => {
      expectEverywhere('failed', broken, { clients });
      expectEverywhere('failed', broken, { clients, ...accept({ limits: { [metric.measure]: 2 } }) });
      expectEverywhere('passed', broken, { clients, ...accept({ limits: { [metric.measure]: 3 } }) });
    });
  },
);

test('the built-in kafkajs group does not decide for a team with other consumers', () => {
  const undelivered = cases.find(({ measure }) => measure === 'safety.undelivered')!;
  const groups = { ...sound.groups, kafkajs: availability([window(41_000, 60_000)]) };
  expectEverywhere('passed', withValue({ ...sound, groups }, undelivered, 3));
});

test('limits that leave room for a crash do not let a killed broker pass in a planned change', () => {
  const run = { ...sound, produce: availability([window(41_000, 11_000)]) };
  expectEverywhere('failed', run, { isPlanned: true, limits: { 'produce.longestMs': 12_000 } });
  expectEverywhere('failed', run, { isPlanned: true, ...accept({ maxOutageMs: 70_000, isGeneral: true }) });
  expectEverywhere('passed', run, { isPlanned: true, ...accept({ maxOutageMs: 70_000 }) });
});

test("a limit for a group's own wait does not hide its whole outage", () => {
  const java = { ...availability([window(49_000, 8_000)]), silence: availability([window(41_000, 16_000)]) };
  expectEverywhere('failed', { ...sound, groups: { java } }, { limits: { 'groups.java.longestMs': 9_000 } });
});

test('accepted duplicates do not excuse a loss', () => {
  const service = { ...sound.service!, duplicated: 3, lost: 1, violations: 4 };
  expectEverywhere('failed', { ...sound, service }, accept({ limits: { 'service.duplicated': 100 } }));
});

test('a topic with one replica fails unless it is accepted', () => {
  const affected = [{ ...topic, replicationFactor: 1, minIsr: 1, offlineMs: 20_000 }];
  const run = { ...sound, otherTopics: { ...sound.otherTopics!, affected } };
  expectEverywhere('failed', run, accept({ topics: ['audit'] }));
  expectEverywhere('passed', run, accept({ topics: ['ord*'] }));
});

test('a go names the stall that it accepts (wording)', () => {
  const stalled = { ...sound, service: { ...sound.service!, silenceMs: 25_100 } };
  const { watch, upgrade } = judge(stalled, accept({ maxOutageMs: 30_000 }));
  expect(watch.decision!.proved).toContain(
    'no outage over 10.0 s (except service without output for 25.1 s, as allowed)',
  );
  expect(upgrade.decision!.notes).toContain('your project file accepts an exception: we know');
});

test('a rehearsal gives a whole clause for each outage and each broken guarantee (wording)', () => {
  const rehearsed = { ...sound, mirror: null, service: { ...sound.service!, maxCopies: 2 } };
  // The words for these depend on further fields.
  const metrics = listDeclared(rehearsed).filter(
    ({ measure }) => !/^service\.(malformed|late)/.test(measure),
  );
  const reasons = metrics.flatMap((metric) => {
    const { upgrade } = judge(withValue(rehearsed, metric, metric.unit === 'ms' ? 12_000 : 2));
    return upgrade.decision!.reasons.map((reason) => reason.replace(/ while .*| \(no output .*/, ''));
  });
  expect([...new Set(reasons)]).toMatchInlineSnapshot(`
    [
      "writes were unavailable for 12.0 s",
      "reads were unavailable for 12.0 s",
      "admin requests were unavailable for 12.0 s",
      "new clients could not connect for 12.0 s",
      "writes to orders were unavailable for 12.0 s (limit 10.0 s)",
      "the test topic lost 2 acknowledged records",
      "2 duplicates were in the log",
      "2 records were out of order",
      "2 failed writes were found in the log",
      "2 corrupted records were in the log",
      "2 offsets had different records on different replicas",
      "2 committed offsets moved backwards",
      "writes were unavailable in zone a for 12.0 s",
      "reads were unavailable in zone a for 12.0 s",
      "the java producer could not write for 12.0 s",
      "the number of acknowledged records of java lost was 2 (limit 0)",
      "the number of records dropped by java was 2 (limit 0)",
      "the number of records of java duplicated was 2 (limit 0)",
      "the number of records of java out of order was 2 (limit 0)",
      "the java consumer group waited for 12.0 s",
      "the number of records never delivered to java was 2 (limit 0)",
      "the number of records skipped by java was 2 (limit 0)",
      "your service had no output for 12.0 s (limit 10.0 s)",
      "the output of your service was delayed for 12.0 s (limit 10.0 s)",
      "your API accepted no request for 12.0 s (limit 10.0 s)",
      "your service lost 2 of 1,116 inputs, sent 0 ms after the start",
      "Kafka lost 2 acknowledged inputs; for the remaining inputs: your service processed 1,116 inputs exactly once, in order for each key",
      "2 inputs of an aborted transaction appeared in the output (set isolation.level=read_committed in the consumer, and check that your library supports it)",
      "your service lost no input, but 2 of 1,116 inputs appeared in the output twice",
      "your service changed the order: 2 of 1,116 inputs appeared in the output after a later input with the same key",
      "your service was unavailable for 12.0 s",
      "writes of the load were unavailable for 12.0 s (limit 10.0 s)",
      "Kafka lost 2 acknowledged records of the load",
    ]
  `);
});

test('a partition that gets few inputs has not stalled', () => {
  const partitions = Array(12).fill(sound.service!.partitions[0]);
  const workload = { ...sound.workload, service: { instances: 1, rate: 1 } };
  expectEverywhere('passed', {
    ...sound,
    workload,
    service: { ...sound.service!, partitions, silenceMs: 12_000 },
  });
});

test('a stall of the test machine is not a stall of the service', () => {
  const harness = { ...sound.harness, stalls: [{ fromMs: 40_000, toMs: 48_000 }] };
  expectEverywhere('inconclusive', {
    ...sound,
    harness,
    service: { ...sound.service!, silenceMs: 12_000 },
  });
});

test('the backlog of a service is no reason for a no-go if the CPUs were saturated', () => {
  const harness = { ...sound.harness, processors: { busy: 0.99, stolen: 0 } };
  const delayed = { ...sound, service: { ...sound.service!, slowestMs: 21_000 } };
  expect(judge(delayed).upgrade.outcome).toBe('failed');
  expect(judge({ ...delayed, harness }).upgrade.outcome).toBe('inconclusive');
});

test('a limit that is shorter than a probe can notice gets no tick', () => {
  const { decision } = judge({ ...sound, admin: { ...served, thresholdMs: 15_000 } }).upgrade;
  expect(decision!.checklist.find(({ id }) => id === 'limit:admin.longestMs')!.passed).toBeNull();
  expect(decision!.notChecked[0]!.subject).toContain('15.0 s');
});

test('explore reports a topic with one replica only if the team has not accepted it', async () => {
  const affected = [{ ...topic, replicationFactor: 1, minIsr: 1, offlineMs: 20_000 }];
  const explore = async (topics: string[]) => {
    const project = {
      path: '',
      set: [],
      suites: {},
      limits: {},
      unused: [],
      accept: { all: { limits: {}, topics, why: 'we know' } },
    };
    const { equip } = await resolveSetup(getUse('explore'), {}, { project, say() {} });
    const run = {
      ...sound,
      otherTopics: { ...sound.otherTopics!, affected },
      objectives: equip(await loadExperiment('none')).objectives,
    };
    return judgeSchedule({ ...run, expectations: judgeExpectations(addObjectives([], run), run) }).judgement;
  };
  expect([await explore(['audit']), await explore(['orders'])]).toEqual(['broken', 'intact']);
});

test('a limit for the recovery from a fault is not checked in a planned change', () => {
  const { upgrade, watch } = judge(sound, { limits: { 'recovery.fullIsrMs': 1 } });
  for (const { decision } of [upgrade, watch]) {
    expect(decision!.verdict).toBe('go');
    expect(decision!.notChecked[0]!.subject).toContain('recovery.fullIsrMs');
  }
});

test.each([
  ['broken', 'no-go'],
  ['inconclusive', 'inconclusive'],
] as const)('a statement that is %s needs no reason to prevent a go', (state, verdict) => {
  expect(
    decide([{ id: 'check', title: 'Rollback', finding: 'not completed', state, reasons: [] }]),
  ).toMatchObject({
    verdict,
    reasons: ['Rollback: not completed'],
  });
});
