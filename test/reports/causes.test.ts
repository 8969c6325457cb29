/** What the answer says about each cause. */

import { expect, test } from 'vitest';
import { renderMarkdown } from '../../src/base/document/markdown.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { answerNight, type ObjectivesAnswer } from '../../src/reports/objectives/answer.ts';
import { formatAnswer, showAnswer } from '../../src/reports/objectives/text.ts';
import { listFaultRows } from '../../src/reports/run/fault-rows.ts';
import { formatRun } from '../../src/reports/terminal.ts';
import { loss, shopNight, shopRun, stall } from '../features/service/shop-runs.ts';
import { diagnoseRuns, dropRecords, judge, toNight } from '../judge/diagnosis/diagnose-runs.ts';
import { literalRun } from '../judge/literal-results.ts';

const answer = (...runs: Run[]): ObjectivesAnswer => answerNight(toNight(...runs))!;

test('the action comes first, for risks and for timeouts', () => {
  const night = answerNight(shopNight)!;
  expect(night.causes[3]!.title).toMatch(/^(Lower|Shorten) .*session/);
  expect(formatAnswer(night)).toContain('1. Set acks=all\n');
  expect(renderMarkdown(showAnswer(night))).toContain('\n1. **Set acks=all**\n');
});

test('an unknown cause gets no action', () => {
  expect(answer(shopRun('disk-is-slow', stall(50_000))).causes[0]!.title).toMatch(
    /^Your service had outages/,
  );
});

test('each run of a cause has its own numbers and ids, and the table has its losses', () => {
  const loseOne = (inputs: number): Run =>
    shopRun('disk-is-slow', {
      ...{ ...loss, lost: 1, violations: 1, inputs },
      firstAffected: [{ result: 'lost', id: `9${inputs}`, source: 'jobs-0', offset: 1_234, copies: 0 }],
    });
  const night = answer(loseOne(731), loseOne(439), shopRun('disk-is-slow'));
  expect(night.causes).toMatchObject([
    {
      title: expect.stringMatching(/failure-0.* 1 of 731/),
      evidence: expect.arrayContaining([expect.stringMatching(/failure-1.* 1 of 439/)]),
      inputs: [
        'First lost: id 9731, jobs-0, offset 1234 (failure-0)',
        'First lost: id 9439, jobs-0, offset 1234 (failure-1)',
      ],
    },
  ]);
  expect(night.rows.map(({ lost }) => lost)).toEqual(['1', '1', '0']);
  expect(formatAnswer(night, 'monday')).toMatch(/ monday\/\S+\/affected-inputs.tsv\n/);
});

test('the summary of a run leaves out what the answer below it says', () => {
  const run = shopRun('disk-is-slow', { ...loss, causes: [{ kind: 'weak-acks', acks: 1 }] });
  expect(formatRun(run)).toMatch(/Cause.*What to do/s);
  expect(formatRun(run, answer(run))).not.toMatch(/Cause|What to do/);
});

test('a wait within the limit has a cause, but asks for no shorter timeout', () => {
  expect(formatRun(shopRun('service-crashes'))).toMatch(/Cause.*What to do/s);
  const text = formatRun(shopRun('service-crashes', stall(5_000)));
  expect(text).toContain('Cause');
  expect(text).not.toContain('What to do');
});

test('a wait to which the limit does not apply asks for no shorter timeout', () => {
  const run = shopRun('service-crashes');
  const text = formatRun({ ...run, objectives: { ...run.objectives!, forcesOutage: true } });
  expect(text).toMatch(/Cause.*does not apply/s);
  expect(text).not.toContain('What to do');
});

test('the cause of a stall follows the stall, and not the lost inputs', () => {
  const { causes } = shopRun('service-crashes').service!;
  const run = shopRun('service-crashes', { ...loss, causes: [...causes, { kind: 'weak-acks', acks: 1 }] });
  const [ofOutput, ofStall] = formatRun(run).split('Longest stall');
  expect(ofOutput).toMatch(/Cause.*acks/s);
  expect(ofOutput).not.toContain('session');
  expect(ofStall).toMatch(/Cause.*session/s);
});

test('the headline says that the service exited', () => {
  const { headline } = answer(shopRun('disk-is-slow', { ...stall(50_000), restarts: 3 }));
  expect(headline).toContain('exited by itself 3 times');
});

test.each([dropRecords(36), shopRun('broker-hangs'), shopRun('service-crashes')])(
  '$experiment alone gets the causes and remedies that it gets in a night',
  (run) => {
    const { causes } = answer(run);
    expect(causes[0]!.advice.join()).toContain('timeout.ms');
    expect(causes).toEqual(answer(run, judge(0)).causes);
  },
);

test('one stall is one cause, although the output and the health check both show it', () => {
  const { service, workload } = shopRun('service-crashes');
  const listKinds = (healthMs: number): string[] =>
    diagnoseRuns(judge(0, { service, workload, serviceHealth: literalRun({}, healthMs).produce }))
      .causes.flatMap((cause) => [cause, ...cause.includes])
      .map(({ kind }) => kind);
  expect(listKinds(47_000)).toEqual(['service-wait']);
  expect(listKinds(200_000)).toEqual(['unexplained-outage', 'service-wait']);
});

test('a silence as long as the outage of Kafka belongs to the longer delay of the same inputs', () => {
  const { service, workload } = shopRun('service-crashes', { silenceMs: 16_000 });
  expect(diagnoseRuns(judge(14_000, { service, workload })).causes).toMatchObject([
    { kind: 'service-wait', occurrences: { length: 2 } },
  ]);
});

test('a stuck service is not listed again as an outage with an unknown cause', () => {
  const run = shopRun('disk-is-slow', {
    ...stall(120_000),
    state: 'stuck',
    lost: null,
    late: 9,
    violations: 9,
  });
  expect(diagnoseRuns(run).causes).toMatchObject([{ kind: 'service-damage' }]);
});

test('a fault without a proven effect is named', () => {
  const harness = { ...literalRun().harness, troubles: [{ atMs: 0, what: '', fault: 'pause-store' }] };
  expect(listFaultRows({ faults: [], harness })).toEqual([['Fault', expect.stringContaining('pause-store')]]);
});
