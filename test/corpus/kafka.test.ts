/** Whole histories of Kafka's public defects, each on a release that has it and on one that does not. */
import { globSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { evaluate } from '../../src/judge/verdicts/evaluate.ts';
import '../with-results.ts';

/** By the name of the history: what the tracker says, and the only reason or notice that the run may have. */
const defects: Record<string, { truth: string; reason?: RegExp; notice?: RegExp }> = {
  'kafka-14616': {
    truth: 'A topic is created again while a broker is down, and its replica there never joins the ISR.',
    reason: /^broker-2 did not rejoin the ISR of orders-0 .*InconsistentTopicIdException/,
  },
  'kafka-16814': {
    truth: 'A broker cannot start if a partition has no file partition.metadata.',
    reason: /^broker-2 crashed after its restart, .*does not have a topic ID/,
  },
  'kafka-16583': {
    truth: 'After an earlier reassignment, an upgraded node cannot start.',
    reason: /^node-\d crashed after its restart, .*directory assignment state/,
  },
  'kafka-16757': {
    truth: 'Raising metadata.version makes the brokers register again, which fences them.',
    reason: /fenced for .* right after the step "metadata.version from 14 to 19"/,
  },
  'kafka-20322': {
    truth: 'A new coordinator sends transaction markers that old brokers do not understand.',
    reason: /transactions still failed .*UnsupportedVersionException.*WriteTxnMarkers/,
  },
  'kafka-20734': {
    truth:
      'The coordinator drops the marker for a partition without a leader, so the transaction hangs there.',
    reason: /^a transaction never got its marker in kafka-chaos-past-transaction1-\d, so it hangs/,
  },
  'kafka-16992': {
    truth: 'In a roll with transactions, new brokers send a request that the old ones refuse.',
    notice: /InvalidRequestException.*ADD_PARTITIONS_TO_TXN/,
  },
};

const histories = globSync(join(import.meta.dirname, 'kafka/*.ndjson.gz'));
const findHistory = (name: string) => histories.find((path) => basename(path, '.ndjson.gz') === name)!;

test.for(Object.entries(defects))('%s is named', async ([name, { truth, reason, notice }]) => {
  const { outcome, decision } = await evaluate(findHistory(name));
  expect(outcome, truth).toBe(reason ? 'failed' : 'passed');
  expect(decision!.reasons, truth).toEqual(reason ? [expect.stringMatching(reason)] : []);
  if (notice) expect(decision!.notes, truth).toEqual([expect.stringMatching(notice)]);
});

test.for(['kafka-14616', 'kafka-16814', 'kafka-16583', 'kafka-20322', 'kafka-20734'])(
  'a release without %s passes',
  async (name) => {
    expect((await evaluate(findHistory(`${name}-fixed`))).outcome).toBe('passed');
  },
);
