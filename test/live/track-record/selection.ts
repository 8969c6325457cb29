/**
 * The cases that run on a real cluster. `npm test` judges the recorded histories, and `npm run reproduce`
 * runs any case.
 */
import type { FaultKind } from '../../../src/faults/index.ts';

/** The bugs without a history, except for races, which a single run does not prove. */
export const liveBugs = [
  'unawaited-send',
  'skipped-record',
  'stopped-consumer',
  'crashes',
  'rewind',
  'librdkafka-1122',
  'sarama-1498',
];

export const liveCorrectCases: [name: string, fault: FaultKind][] = [
  // The everyday mistakes are planted in these.
  ['latest-orders', 'stop-service'],
  ['order-totals', 'stop-service'],
  ['invoice-lines', 'stop-service'],
  // ../libraries does not inject these faults.
  ['kafka-7755-fixed', 'change-address'],
  ['kafka-python-3131-fixed', 'add-partitions'],
  ['nest-9956-fixed', 'move-leaders'],
  // A history cannot prove that a run notices the exit of the second instance.
  ['runs-only-once', 'add-instance'],
];
