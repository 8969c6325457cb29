/**
 * Checks that the user's topics lose no records, without reading any. It remembers the high watermark and the
 * leader epoch of each partition. After an election, it asks the new leader where that epoch ends (KIP-320).
 * If it ends below the high watermark, records were cut off, even if the log has grown again since.
 */

import { sum } from 'd3-array';
import { pluralize } from '../../../base/text/words.ts';
import {
  type EpochOffset,
  getTopic,
  isOwn,
  isSameTopic,
  type Offsets,
  type Partition,
} from '../../../model/cluster/partitions.ts';
import type { PolledState } from '../../../model/history/cluster-state.ts';
import { listNames } from '../names.ts';
import type { EvidenceContext } from './context.ts';
import { describeElections, type Elections, trackElections } from './elections.ts';
import { type Finding, notChecked } from './finding.ts';

interface Mark extends EpochOffset {
  topicId: string;
  /**
   * The first high watermark that was seen in this epoch. The records above it were written in this epoch.
   */
  firstOffset: number;
  /** For each of the latest samples, whether it showed new records. */
  growth: boolean[];
}

interface Loss {
  partition: Partition;
  count: number;
}

type ClusterPartitions = Pick<PolledState, 'partitions'>;

export interface Truncation {
  /** The latest high watermarks, by partition name. */
  ends: ReadonlyMap<string, EpochOffset>;
  /** Whether a partition got records between nearly all of the latest samples, which were close together. */
  isBusy(partition: string): boolean;
  /** Looks for unclean elections. */
  add: Elections['add'];
  /**
   * @returns the partitions with these high watermarks that may have been truncated, and their last epochs
   */
  findSuspects(state: ClusterPartitions, ends: Offsets): Map<Partition, number>;
  /**
   * Compares the high watermarks with the last ones.
   * @param epochEnds for the suspects
   * @returns the partitions whose leader did not answer
   */
  addEnds(state: ClusterPartitions, ends: Offsets, epochEnds: Offsets): Partition[];
  /** The losses so far. They count even if the watch is interrupted. */
  listLosses(): Finding[];
  /**
   * @param unanswered what the last sample returned
   * @param emptied topics for which nothing may be claimed
   */
  conclude(state: ClusterPartitions, unanswered: readonly Partition[], emptied?: readonly string[]): void;
}

const busySamples = 6;

const unknownEpochEnd: EpochOffset = { offset: -1, leaderEpoch: -1 };

/**
 * @param whyNoEpochs if the brokers cannot say where an epoch ends. Then only a log that is shorter than
 *   before shows a loss.
 */
export function trackTruncation(
  { clock, report, isAllowed, isWaived }: EvidenceContext,
  whyNoEpochs?: string,
): Truncation {
  const marks = new Map<string, Mark>();
  const truncated = new Map<string, Loss[]>();
  let lastSampleNs = -Infinity;
  const elections = trackElections();
  // A team that allows a topic to stop has not agreed to lose its records.
  const mayLose = (topic: string) => isAllowed(topic) && isWaived('lost-records');
  const getMark = ({ name, topicId }: Partition) => {
    const mark = marks.get(name);
    return isSameTopic(mark?.topicId, topicId) ? mark : undefined;
  };

  const findSuspects: Truncation['findSuspects'] = ({ partitions }, ends) =>
    new Map(
      partitions.values().flatMap((each) => {
        const [mark, end] = [getMark(each), ends.get(each.name)];
        const isSuspect = mark && end && (end.leaderEpoch !== mark.leaderEpoch || end.offset < mark.offset);
        return isSuspect ? [[each, mark.leaderEpoch] as const] : [];
      }),
    );

  return {
    findSuspects,
    listLosses: () =>
      Array.from(truncated, ([topic, all]) => ({
        statement: 'topic-records',
        state: mayLose(topic) ? 'noted' : 'broken',
        text: describeLosses(topic, all),
        partitions: [...new Set(all.map(({ partition }) => partition.name))],
      })),
    ends: marks,
    isBusy(name) {
      const growth = marks.get(name)?.growth ?? [];
      return growth.filter(Boolean).length >= Math.max(2, growth.length - 2);
    },
    add: elections.add,
    addEnds({ partitions }, ends, epochEnds) {
      const wanted = [...partitions.values()].filter(({ topic }) => !isOwn(topic));
      const suspects = findSuspects({ partitions }, ends);
      const getEpochEnd = (name: string) =>
        whyNoEpochs === undefined ? epochEnds.get(name) : unknownEpochEnd;
      const checked = new Set(
        wanted.filter((each) => ends.has(each.name) && (!suspects.has(each) || getEpochEnd(each.name))),
      );
      for (const partition of checked.intersection(suspects)) {
        const { name, topic } = partition;
        const count = countLost(getMark(partition)!, getEpochEnd(name)!, ends.get(name)!);
        if (count > 0) truncated.getOrInsert(topic, []).push({ partition, count });
      }
      const isClose = clock.now() - lastSampleNs < 1e9;
      lastSampleNs = clock.now();
      for (const partition of checked) {
        const [mark, end] = [getMark(partition), ends.get(partition.name)!];
        const firstOffset = mark === undefined || suspects.has(partition) ? end.offset : mark.firstOffset;
        const growth =
          mark === undefined ? [] : [...mark.growth, isClose && end.offset > mark.offset].slice(-busySamples);
        marks.set(partition.name, { ...end, topicId: partition.topicId, firstOffset, growth });
      }
      return wanted.filter((each) => !checked.has(each));
    },
    conclude({ partitions }, unanswered, emptied = []) {
      const statement = 'topic-records';
      const doubtful = [...elections.doubtful].filter(
        ([name, { isUnclean }]) =>
          !truncated.has(getTopic(name)) &&
          !mayLose(getTopic(name)) &&
          (isUnclean || marks.get(name)?.offset),
      );
      for (const finding of describeElections(doubtful)) report(finding);
      if (whyNoEpochs !== undefined)
        return report(notChecked(statement, 'the records of your topics', whyNoEpochs));
      const unchecked = unanswered.filter(({ topic }) => !isAllowed(topic)).map(({ name }) => name);
      for (const [wasSeen, names] of Map.groupBy(unchecked, (name) => marks.has(name))) {
        const reason = wasSeen ? 'no leader responded at the end' : 'offline since before the change';
        report({ ...notChecked(statement, `the records of ${listNames(names)}`, reason), partitions: names });
      }
      const skipped = new Set(unanswered.map(({ name }) => name));
      const checked = partitions.values().filter(({ name }) => marks.has(name) && !skipped.has(name));
      const topics = new Set(checked.filter(({ isInternal }) => !isInternal).map(({ topic }) => topic));
      const intact = topics.difference(
        new Set([...truncated.keys(), ...emptied, ...elections.doubtful.keys().map(getTopic)]),
      );
      const count = pluralize(intact.size, intact.size < topics.size ? 'other topic' : 'topic');
      report({ statement, state: 'proved', text: intact.size === 0 ? '' : `no records lost in ${count}` });
    },
  };
}

function describeLosses(topic: string, losses: readonly Loss[]): string {
  const count = sum(losses, (each) => each.count);
  const where = listNames([...new Set(losses.map(({ partition }) => partition.name))]);
  return `topic ${topic} lost at least ${pluralize(count, 'record')}: the log of ${where} was truncated`;
}

/**
 * @param epochEnd where the epoch of the mark ends in the log of the present leader
 * @param end the present high watermark
 * @returns how many records below the mark are gone, at least
 */
function countLost(mark: Mark, epochEnd: EpochOffset, end: EpochOffset): number {
  if (epochEnd.offset < 0) return Math.max(0, mark.offset - end.offset);
  // A leader without this epoch has other records at these offsets, however long its log is.
  const ofEpoch = epochEnd.leaderEpoch < mark.leaderEpoch ? mark.offset - mark.firstOffset : 0;
  return Math.max(0, ofEpoch, mark.offset - epochEnd.offset);
}
