import { matchPatterns } from '../../base/text/patterns.ts';

/**
 * People start and stop these groups all the time: those of the console consumer, and of Spring Cloud Stream
 * without a group name.
 */
const temporaryGroups = ['console-consumer-*', 'anonymous.*'];

/** Returns a test for the names of topics, groups and settings that may change or stop. */
export const matchAllowed = (allowed: readonly string[]): ((name: string) => boolean) =>
  matchPatterns([...allowed, ...temporaryGroups]);

/** The words that switch a statement off. They have to be written out: no pattern matches them. */
export type Waiver = 'overlapping-restarts' | 'latency' | 'lost-records';
