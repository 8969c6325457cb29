import { shortenList } from '../../../base/text/words.ts';
import type { Waiver } from '../allowed.ts';
import type { Finding } from './finding.ts';

/** What the checks of a watch share. They read the history, and send no request. */
export interface EvidenceContext {
  /** The time of the entry that is being read, in ns since the run began. */
  clock: { now(): number };
  /** Whether `--allow` covers this topic or group. */
  isAllowed(name: string): boolean;
  isWaived(word: Waiver): boolean;
  /** Adds evidence for or against one statement of the verdict. */
  report(finding: Finding): void;
}

/** In ns since the run began. */
export interface ChangeTimes {
  beganNs: number;
  endedNs: number;
}

/**
 * Kafka Streams deletes their records itself, as soon as it has processed them. A foreign-key join has two of
 * them.
 */
export const isRepartitionTopic = (topic: string): boolean =>
  /-(repartition|subscription-(registration|response)(-\d+)?-topic)$/i.test(topic);

/** "a, b, c and 12 more". */
export const listNames = (names: Iterable<string>): string => shortenList([...names].join(', '), 3);
