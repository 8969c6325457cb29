import { formatQuantity } from '../../base/text/quantity.ts';
import { formatCount, joinWithAnd, pluralize } from '../../base/text/words.ts';
import type { Resource, Rise } from './measure/resources.ts';

const phrases: Record<Resource, (before: number, end: number) => string> = {
  producers: (before, end) => `created ${pluralize(end - before, 'producer')}`,
  connections: (before, end) =>
    `went from ${formatCount(before)} to ${pluralize(end, 'connection')} to Kafka`,
  descriptors: (before, end) =>
    `went from ${formatCount(before)} to ${pluralize(end, 'open file descriptor')}`,
  memoryBytes: (before, end) =>
    `went from ${formatQuantity(before, 'bytes')} to ${formatQuantity(end, 'bytes')} of memory`,
};

export const growthAdvice: Record<Resource, string> = {
  producers: 'Reuse one producer, instead of creating a new one for each send or retry',
  connections: 'Reuse your Kafka clients, and close each client that you replace',
  descriptors: 'Close files and sockets also after an error',
  memoryBytes: 'Take a heap dump, and look for a queue or a buffer without a limit',
};

/** "created 41 producers and went from 9 to 80 connections to Kafka". */
export const describeRises = (rises: readonly Rise[]): string =>
  joinWithAnd(
    rises.map(
      ({ resource, before, end, isSteady }) =>
        `${phrases[resource](before, end)}${isSteady ? ' (at a similar rate as without a fault)' : ''}`,
    ),
  );
