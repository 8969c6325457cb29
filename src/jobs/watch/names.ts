import { matchPatterns } from '../../base/text/patterns.ts';
import { shortenList } from '../../base/text/words.ts';
import { isOwn, type Partition } from '../../model/cluster/partitions.ts';
import { nameBroker } from '../../model/cluster/watched.ts';

/**
 * People start and stop these groups all the time: those of the console consumer, and of Spring Cloud Stream
 * without a group name.
 */
const temporaryGroups = ['console-consumer-*', 'anonymous.*'];

type NameTest = (name: string) => boolean;

/** Returns a test for the names of topics, groups and settings that may change or stop. */
export const matchAllowed = (allowed: readonly string[]): NameTest =>
  matchPatterns([...allowed, ...temporaryGroups]);

/** Whether a topic counts for the verdict. */
export const isJudgedTopic = (topic: string, isAllowed: NameTest): boolean =>
  !isOwn(topic) && !isAllowed(topic);

export const isWrittenByUser = ({ topic, isInternal }: Partition, isAllowed: NameTest): boolean =>
  !isInternal && isJudgedTopic(topic, isAllowed);

/** Without one, a watch can prove nothing about the user's data. */
export const hasUserTopic = (partitions: ReadonlyMap<string, Partition>, testTopic: string): boolean =>
  partitions.values().some(({ topic, isInternal }) => !isInternal && !isOwn(topic) && topic !== testTopic);

export const explainMissingTopics = (canSeeAll: boolean): string =>
  canSeeAll
    ? 'the cluster has none of your topics; check that the address is that of the right cluster'
    : 'the Kafka user sees none of your topics; grant it the Describe permission on them';

/**
 * Kafka Streams deletes their records itself, as soon as it has processed them. A foreign-key join has two of
 * them.
 */
export const isRepartitionTopic = (topic: string): boolean =>
  /-(repartition|subscription-(registration|response)(-\d+)?-topic)$/i.test(topic);

/** "a, b, c and 12 more". */
export const listNames = (names: Iterable<string>): string => shortenList([...names].join(', '), 3);

export const nameBrokers = (ids: Iterable<number>): string => listNames(Array.from(ids, nameBroker));
