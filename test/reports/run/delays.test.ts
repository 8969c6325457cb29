import { describe, expect, test } from 'vitest';
import type { Delay } from '../../../src/model/history/measures/delays/schema.ts';
import {
  describeDelays,
  describeProof,
  findCulprit,
  formatDivision,
} from '../../../src/reports/run/delays.ts';
import { literalRun } from '../../judge/literal-results.ts';

const part = (cause: Delay['parts'][number]['cause'], ms: number, setting?: string, value?: number) => ({
  cause,
  ms,
  setting: setting ?? null,
  value: value ?? null,
});

const delay: Delay = {
  client: 'java',
  does: 'writes',
  partition: 0,
  fromMs: 0,
  toMs: 31_000,
  clusterMs: 9_000,
  parts: [
    part('detection', 9_000),
    part('answer', 21_000, 'request.timeout.ms', 30_000),
    part('retries', 1_000),
  ],
};

describe('why a client was slower than Kafka', () => {
  test('names the parts and the setting', () => {
    expect(describeDelays({ ...literalRun(), delays: [delay] })).toEqual([
      'java was unavailable 22.0 s longer than the cluster: 21.0 s waiting for a broker that did not respond (request.timeout.ms=30000), 1.0 s backing off between retries',
    ]);
    expect(formatDivision(delay)).toBe(`Why was my client slower than Kafka? The outage of java lasted 31.0 s:

  9.0 s   waiting for the cluster to declare the broker dead
  21.0 s  waiting for a broker that did not respond (request.timeout.ms=30000)
  1.0 s   backing off between retries

Most of the extra time, compared with the outage of Kafka itself, was caused by
request.timeout.ms.`);
  });

  test('names no culprit without evidence', () => {
    const unexplained = {
      ...delay,
      parts: [part('detection', 9_000), part('unknown', 21_000), ...delay.parts.slice(2)],
    };
    expect(findCulprit(unexplained)).toBeUndefined();
    expect(formatDivision(unexplained)).toContain('There is not enough evidence');
    const [short] = describeDelays({
      ...literalRun(),
      delays: [{ ...delay, parts: unexplained.parts.slice(0, 2) }],
    });
    expect(short).toMatch(/longer than the cluster, for an unknown reason; --explain can find the cause$/);
    expect(formatDivision(undefined)).toMatch(/^No client was noticeably slower/);
  });

  test('says that the defaults of an application may not be its values', () => {
    expect(describeDelays({ ...literalRun(), delays: [{ ...delay, does: 'serves' }] })[0]).toMatch(
      /^your service .*\(request\.timeout\.ms=30000 by default\)/,
    );
  });

  const culprit = findCulprit(delay)!;
  test.each([
    [11_500, /11\.5 s \(predicted: 11\.0 s\)\n\nThis confirms that request\.timeout\.ms caused the delay/],
    [30_000, /30\.0 s \(predicted: 11\.0 s\)\n\nrequest\.timeout\.ms alone does not explain the delay/],
    [null, /unknown \(predicted/],
  ])('judges a second run with an outage of %s ms', (measuredMs, sentence) => {
    expect(describeProof({ delay, culprit, otherValue: 10_000, measuredMs })).toMatch(sentence);
  });

  test('expects a second timeout if the first one expires before there is a new leader', () => {
    expect(describeProof({ delay, culprit, otherValue: 8_000, measuredMs: 22_000 })).toMatch(
      /\(predicted: 17\.0 s\)\n\nThis confirms/,
    );
  });
});

test('adds up the time of one cause before and after an outage of the cluster', () => {
  const backoff = part('retries', 6_000, 'retry.backoff.ms', 12_000);
  const divided = { ...delay, parts: [backoff, part('cluster', 2_400), backoff, part('unknown', 7_000)] };
  expect(describeDelays({ ...literalRun(), delays: [divided] })).toEqual([
    'java was unavailable 19.0 s longer than the cluster: 12.0 s backing off between retries (retry.backoff.ms=12000), 7.0 s unexplained',
  ]);
  expect(findCulprit(divided)).toMatchObject({ setting: 'retry.backoff.ms', ms: 12_000 });
});
