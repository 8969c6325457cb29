/**
 * Checks that the user's topics lose no records, without reading any. It remembers the high watermark and the
 * leader epoch of each partition. After an election, it asks the new leader where that epoch ends (KIP-320).
 * If it ends below the high watermark, records were cut off, even if the log has grown again since.
 */

import { sum } from 'd3-array';
import { pluralize } from '../../../base/text/words.ts';
import { findEpochEnds, listOffsets, logPositions } from '../../../kafka/requests/partition-offsets.ts';
import type { EpochOffset } from '../../../model/cluster/partitions.ts';
import { getTopic, isOwn, isSameTopic, type Partition } from '../../../model/cluster/partitions.ts';
import { describeElections, type Elections, trackElections } from './elections.ts';
import { type ConnectedScene, listNames, type Snapshot } from './scene.ts';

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

export interface Truncation {
  /** The latest high watermarks, by partition name. */
  ends: ReadonlyMap<string, EpochOffset>;
  /** Whether a partition got records between nearly all of the latest samples, which were close together. */
  isBusy(partition: string): boolean;
  /** Looks for unclean elections. */
  add: Elections['add'];
  /**
   * Reads all high watermarks, and compares them with the last ones.
   * @returns the partitions whose leader did not answer
   */
  sample(snapshot: Snapshot): Promise<Partition[]>;
  /**
   * @param unanswered what the last sample returned
   * @param emptied topics for which nothing may be claimed
   */
  conclude(snapshot: Snapshot, unanswered: readonly Partition[], emptied?: readonly string[]): void;
}

const busySamples = 6;

const unknownEpochEnd: EpochOffset = { offset: -1, leaderEpoch: -1 };

/**
 * @param whyNoEpochs if the brokers cannot say where an epoch ends. Then only a log that is shorter than
 *   before shows a loss.
 */
export function trackTruncation(
  { connections, clock, report, isAllowed, isWaived }: ConnectedScene,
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

  // A loss is reported at once, because the watch may be interrupted. Later samples can add to it.
  const reportLosses = (losses: readonly Loss[]): void => {
    for (const [topic, same] of Map.groupBy(losses, ({ partition }) => partition.topic)) {
      const earlier = truncated.get(topic);
      const all = [...(earlier ?? []), ...same];
      truncated.set(topic, all);
      report({
        statement: 'topic-records',
        state: mayLose(topic) ? 'noted' : 'broken',
        text: describeLosses(topic, all),
        partitions: [...new Set(all.map(({ partition }) => partition.name))],
        ...(earlier && { replaces: describeLosses(topic, earlier) }),
      });
    }
  };

  return {
    ends: marks,
    isBusy(name) {
      const growth = marks.get(name)?.growth ?? [];
      return growth.filter(Boolean).length >= Math.max(2, growth.length - 2);
    },
    add: elections.add,
    async sample({ brokers, partitions }) {
      const leaders = { connections, brokers };
      const wanted = [...partitions.values()].filter(({ topic }) => !isOwn(topic));
      const ends = await listOffsets(leaders, wanted, () => logPositions.highWatermark);
      const answered = wanted.filter(({ name }) => ends.has(name));
      const suspects = new Set(
        answered.filter((each) => {
          const [mark, end] = [getMark(each), ends.get(each.name)!];
          return mark !== undefined && (end.leaderEpoch !== mark.leaderEpoch || end.offset < mark.offset);
        }),
      );
      const epochEnds =
        whyNoEpochs === undefined
          ? await findEpochEnds(leaders, suspects, (each) => getMark(each)!.leaderEpoch)
          : new Map(suspects.values().map(({ name }) => [name, unknownEpochEnd]));
      const checked = new Set(answered.filter((each) => !suspects.has(each) || epochEnds.has(each.name)));
      const losses = [...suspects.intersection(checked)].map((partition) => ({
        partition,
        count: countLost(getMark(partition)!, epochEnds.get(partition.name)!, ends.get(partition.name)!),
      }));
      reportLosses(losses.filter(({ count }) => count > 0));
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
        return report({
          statement,
          state: 'not-checked',
          text: 'the records of your topics',
          reason: whyNoEpochs,
        });
      const unchecked = unanswered.filter(({ topic }) => !isAllowed(topic)).map(({ name }) => name);
      for (const [wasSeen, names] of Map.groupBy(unchecked, (name) => marks.has(name))) {
        const reason = wasSeen ? 'no leader responded at the end' : 'offline since before the change';
        report({
          statement,
          state: 'not-checked',
          text: `the records of ${listNames(names)}`,
          reason,
          partitions: names,
        });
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
