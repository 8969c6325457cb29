/**
 * What brokers cannot report, or report only after an upgrade, must neither count against a change nor be
 * claimed.
 */

import { describe, expect, test } from 'vitest';
import { keepComparable } from '../../../src/jobs/watch/comparable.ts';
import { compareDescriptions } from '../../../src/jobs/watch/differences.ts';
import { trackTruncation } from '../../../src/jobs/watch/evidence/truncation.ts';
import type { Snapshot } from '../../../src/jobs/watch/observers/context.ts';
import { merge } from '../../../src/jobs/watch/observers/snapshots.ts';
import { mergeLeadership } from '../../../src/kafka/requests/merge-leadership.ts';
import { explainUnsupported } from '../../../src/kafka/requests/needed-requests.ts';
import type { ClusterDescription } from '../../../src/model/cluster/description.ts';
import { fullOffer } from '../../kafka/requests/fake-connection.ts';
import { toInventory, type WrittenInventory } from '../../kafka/requests/written-inventory.ts';
import { createContext, partition, sampleEnds, say, snapshot } from './evidence/context.ts';
import { type Log, leadersOf } from './evidence/logs.ts';

const noId = '00000000-0000-0000-0000-000000000000';

describe('the comparison', () => {
  const survey = (
    id: string,
    content: Partial<WrittenInventory> = {},
    others: Partial<ClusterDescription> = {},
  ): ClusterDescription => ({
    ...toInventory({
      topics: { orders: { id, 'partition 0': 'on 1' } },
      brokerConfigs: {},
      groups: {},
      acls: null,
      quotas: {},
      scramUsers: {},
      ...content,
    }),
    ...{
      denied: [],
      unsupported: new Map(),
      idleGroups: [],
      features: new Map(),
      brokers: new Map(),
    },
    ...others,
  });
  const compare = (first: ClusterDescription, last: ClusterDescription) => {
    const { before, after, unsupported } = keepComparable(first, last);
    return {
      differences: compareDescriptions(before, after, []).differences,
      gaps: unsupported.map(({ subject }) => subject),
    };
  };
  const old = survey(noId, {}, { unsupported: new Map([['quotas', 'too old']]) });
  const upgraded = survey('a', { quotas: { 'user a': { producer_byte_rate: 1 } } });
  const onlyGaps = { differences: [], gaps: ['quotas', 'whether a topic was deleted and created again'] };

  test('leaves out what only the newer brokers report, in both directions', () => {
    expect(compare(old, upgraded)).toEqual(onlyGaps);
    expect(compare(upgraded, old)).toEqual(onlyGaps);
  });

  test('does not miss a permission for a request that the old brokers lacked', () => {
    expect(compare(old, survey('a', {}, { denied: ['quotas'] }))).toEqual(onlyGaps);
  });

  test('still finds the other differences', () => {
    expect(compare(old, survey('a', { topics: {} })).differences).toEqual(['topic orders is missing']);
    expect(compare(survey('a'), survey('b'))).toEqual({
      differences: ['topic orders was deleted and created again'],
      gaps: [],
    });
  });
});

test('the leaders of a topic are followed while only some brokers report its id', () => {
  const findChanges = mergeLeadership();
  const report = (broker: string, topicId: string, leader: number, leaderEpoch: number) =>
    findChanges(broker, {
      topicId,
      brokers: [],
      partitions: [{ partition: 0, leader, leaderEpoch, replicas: [1, 2], isr: [1, 2] }],
    }).length;
  expect([report('old', noId, 1, 3), report('new', 'a', 2, 2), report('old', noId, 2, 4)]).toEqual([1, 0, 1]);
});

test('without topic ids, a lower leader epoch is outdated at first, and a new topic if it stays', () => {
  const follow = (topicId: string) => {
    let last: Snapshot | undefined;
    return [7, 0, 0, 0].map((leaderEpoch, index) => {
      last = merge(last, index * 3e9, snapshot(0, [partition('orders-0', { topicId, leaderEpoch })]));
      return last.partitions.get('orders-0')!.leaderEpoch;
    });
  };
  expect(follow(noId)).toEqual([7, 7, 7, 0]);
  expect(follow('a')).toEqual([7, 7, 7, 7]);
});

describe('the records of a topic', () => {
  async function follow(states: [topicId: string, log: Log][], whyNoEpochs?: string) {
    const logs: Record<string, Log> = {};
    const { context, said } = createContext([], leadersOf(logs));
    const truncation = trackTruncation(context, whyNoEpochs);
    for (const [topicId, log] of states) {
      logs['orders-0'] = log;
      await sampleEnds(context, truncation, snapshot(0, [partition('orders-0', { topicId })]));
    }
    truncation.conclude(snapshot(0, [partition('orders-0')]), []);
    return [...say(truncation.listLosses()), ...said()];
  }
  const loss = 'broken: topic orders lost at least 60 records: the log of orders-0 was truncated';

  test('are followed when the topic gets its id', async () => {
    expect(
      await follow([
        [noId, { end: 100 }],
        ['a', { end: 40 }],
      ]),
    ).toEqual([loss]);
  });

  test('are not claimed without leader epochs, although a shorter log is a loss', async () => {
    const gap = 'not-checked: the records of your topics';
    expect(
      await follow(
        [
          ['a', { end: 100 }],
          ['a', { end: 140 }],
        ],
        'too old',
      ),
    ).toEqual([gap]);
    expect(
      await follow(
        [
          ['a', { end: 100 }],
          ['a', { end: 40 }],
        ],
        'too old',
      ),
    ).toEqual([loss, gap]);
  });
});

test('names the request that a part of the watch lacks', () => {
  const [listOffsets, listGroups] = [2, 16];
  const offer = fullOffer
    .filter(({ apiKey }) => apiKey !== listGroups)
    .map((each) => (each.apiKey === listOffsets ? { ...each, maxVersion: 3 } : each));
  expect(explainUnsupported(offer, 'probe')).toBeUndefined();
  expect(explainUnsupported(offer, 'groups')).toBe('the brokers do not support ListGroups requests');
  expect(explainUnsupported(offer, 'leaderEpochs')).toBe('the brokers do not report leader epochs');
});
