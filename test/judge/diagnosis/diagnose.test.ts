import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { compareFolders } from '../../../src/judge/analysis/compare/compare.ts';
import { type Diagnosis, diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { answerNight } from '../../../src/reports/objectives/answer.ts';
import { formatAnswer } from '../../../src/reports/objectives/text.ts';
import { judgeShopRun } from '../../features/service/shop-runs.ts';
import { reference } from '../../findings/stored-runs.ts';
import { literalRun } from '../literal-results.ts';
import { diagnoseRuns, dropRecords, judge, toNight, withTopics } from './diagnose-runs.ts';

const readRedNight = (team: string) => readResults(join(reference, 'teams', team, 'red'));
const listIds = ({ causes }: Diagnosis): string[] =>
  causes.flatMap(({ id, includes }) => [id, ...includes.map((each) => `  ${each.id}`)]);

const { controllers, replication, safety, harness } = literalRun();
const predicted = { atMostMs: 20_000, because: '', setting: 'session=16000' };
const busy = { ...harness, processors: { busy: 0.99, stolen: 0 } };

test.each<[string, number, Partial<Run>]>([
  ['broker-session/kafka/session=16000', 16_400, { predicted }],
  [
    'broker-session/kafka/session=16000/new-controller',
    30_000,
    { predicted, controllers: { ...controllers, changes: 1 } },
  ],
  ['slow-follower/kafka', 30_000, { predicted, replication: { ...replication, isrShrinks: 1 } }],
  ['unexplained-outage/kafka', 30_000, { predicted }],
  ['slow-requests/kafka/admin.longestMs', 9_000, { admin: literalRun({}, 30_000).produce }],
  ['lost-records/kafka', 9_000, { safety: { ...safety, lost: 3 } }],
  ['unjudged/saturated', 20_000, { harness: busy }],
])('finds %s', (id, outageMs, changes) => {
  expect(listIds(diagnoseRuns(judge(outageMs, changes)))).toEqual([id]);
});

test('a client that only waited for Kafka shares its cause', () => {
  const diagnoseWait = (ms: number) => {
    const groups = { kafkajs: literalRun({}, ms).produce } as Run['groups'];
    return diagnoseRuns(judge(16_400, { predicted, groups }, { clients: ['kafkajs'] }));
  };
  expect(listIds(diagnoseWait(17_000))).toEqual(['broker-session/kafka/session=16000']);
  expect(listIds(diagnoseWait(40_000))).toContain('unexplained-outage/kafkajs');
});

test('the log of a service explains the outage of its health check', () => {
  const wait = { cause: 'answer', ms: 31_000, setting: 'request.timeout.ms', value: 30_000 } as const;
  const delays: Run['delays'] = [
    { client: 'app', does: 'serves', partition: 0, fromMs: 0, toMs: 40_000, clusterMs: 9_000, parts: [wait] },
  ];
  const run = judge(9_000, { serviceHealth: literalRun({}, 40_000).produce, delays });
  expect(diagnoseRuns(run).causes).toMatchObject([
    { kind: 'client-delay', party: 'service', evidence: wait },
  ]);
});

test('the same cause in several runs is one, with the evidence of the worst', () => {
  expect(diagnoseRuns(dropRecords(1), judge(0), dropRecords(36)).causes).toMatchObject([
    {
      kind: 'dropped-records',
      party: 'clients',
      client: 'java',
      evidence: { records: 36 },
      occurrences: [{ index: 2 }, { index: 0 }],
    },
  ]);
});

test('records that a library of somebody else drops are no miss', () => {
  expect(diagnoseRuns(judge(9_000, { clients: dropRecords(36).clients })).causes).toEqual([]);
});

test('one experiment has the same causes as a night', () => {
  const { causes } = diagnoseRuns(dropRecords(36));
  expect(causes).toHaveLength(1);
  expect(causes).toEqual(diagnoseRuns(dropRecords(36), judge(0)).causes);
});

test('only a measurement shows that the machine was busy', () => {
  const troubles = [{ atMs: 0, what: 'the state machine was reset' }];
  const { causes } = diagnoseRuns(
    judge(20_000, { harness: busy }),
    judge(0, { harness: { ...harness, troubles } }),
  );
  expect(causes).toMatchObject([
    { evidence: { isMachineBusy: true } },
    { evidence: { isMachineBusy: false } },
  ]);
});

test.each([
  [9_000, 9_000, 'met', 'passed'],
  [30_000, 30_000, 'missed', 'passed'],
  [5_000, 14_000, 'worse', 'failed'],
])(
  'with a gate, an outage of %d ms and then of %d ms is %s, and the night has %s',
  (beforeMs, nowMs, verdict, outcome) => {
    const night = { ...toNight(judge(nowMs)), isGated: true };
    expect(diagnose(night, compareFolders(toNight(judge(beforeMs)), night))).toMatchObject({
      verdict,
      outcome,
    });
  },
);

describe('the first nights of the example teams', () => {
  test('shop: acks=1 explains the losses, and one set of timeouts shortens several outages', () => {
    expect(listIds(diagnose(readRedNight('shop')))).toMatchInlineSnapshot(`
      [
        "risk/weak-acks",
        "  service-damage/service/lost",
        "  lost-records/librdkafka",
        "risk/too-few-replicas",
        "silent-broker/service/socket.timeout.ms",
        "  client-delay/librdkafka/session/session.timeout.ms",
        "  client-delay/librdkafka/answer/socket.timeout.ms",
        "service-wait/service/long-session",
      ]
    `);
  });

  test('payments: a topic stops the service, and hides no timeout', () => {
    const diagnosis = diagnose(readRedNight('payments'));
    expect(listIds(diagnosis)).toMatchInlineSnapshot(`
      [
        "service-damage/service/aborted",
        "risk/too-few-replicas",
        "  blocking-topic/service/ledger-entries",
        "hidden-wait/service/producerRequest",
      ]
    `);
    expect(diagnosis.changes[0]).toMatchObject({ name: 'isolation.level', value: 'read_committed' });
    expect(JSON.parse(JSON.stringify(diagnosis))).toEqual(diagnosis);
  });

  test.each([
    [['a', 'b', 'c', 'ledger-entries'], true],
    [['a'], false],
  ])('a risk of the topics %j explains the wait for ledger-entries: %s', (fragileTopics, isExplained) => {
    const night = readRedNight('payments');
    for (const risk of night.assessment!.risks) Object.assign(risk, { problem: '', fragileTopics });
    expect(diagnose(night).causes.every(({ kind }) => kind !== 'blocking-topic')).toBe(isExplained);
  });

  test('acks=1 is not blamed for a loss without an election', () => {
    const night = readRedNight('logistics');
    const findHarm = () => diagnose(night).causes.find(({ id }) => id === 'risk/weak-acks')!.harm;
    expect(findHarm()).toBe('records');
    for (const { run } of night.results) run!.replication.leaderChanges = 0;
    expect(findHarm()).toBe('risk');
  });
});

describe('a topic with one replica is one cause', () => {
  /** The service of this night waits for ledger-entries, which a risk names. */
  function readNightWithFragileTopic(): Results {
    const night = readRedNight('payments');
    const results = night.results.map((result) => {
      if (result.run === undefined) return result;
      const run = judgeShopRun({
        ...result.run,
        objectives: { ...result.run.objectives!, risks: undefined },
      });
      return { ...result, run, outcome: run.outcome };
    });
    return { ...night, results };
  }
  const listTitlesAbout = (topic: string, night: Results): string[] =>
    answerNight(night)!.causes.flatMap(({ title, evidence }) =>
      [title, ...evidence].join().includes(topic) ? title : [],
    );

  test('although each failure hits other topics besides it', () => {
    const hit = (...topics: string[]): Run => judge(0, withTopics(...topics.map((topic) => ({ topic }))));
    const night = toNight(hit('audit'), hit('audit', 'logs'), hit('audit', 'mails'));
    expect(listTitlesAbout('audit', night)).toEqual([
      'Give audit, logs, mails more replicas than min.insync.replicas',
    ]);
    expect(diagnose(night).experiments.map(({ causes }) => causes.length)).toEqual([1, 1, 1]);
  });

  test('although it also stops the service', () => {
    const night = { ...readNightWithFragileTopic(), assessment: undefined };
    expect(listTitlesAbout('ledger-entries', night)).toHaveLength(1);
    expect(formatAnswer(answerNight(night)!, '', [], true)).toMatch(/waiting\s+for\s+ledger-entries/);
  });

  test('although a risk names it, too', () => {
    const night = readNightWithFragileTopic();
    expect(listTitlesAbout('ledger-entries', night)).toHaveLength(1);
    expect(answerNight(night)!.causes).toEqual(answerNight(readRedNight('payments'))!.causes);
  });
});
