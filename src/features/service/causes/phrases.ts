/** The phrases that the wordings of several causes share. */

import { formatCount, formatDuration, pluralize } from '../../../base/text/words.ts';
import type { Finding } from './cause.ts';

export const useTransactions =
  'Exactly-once needs transactions: commit the output and the offsets in one transaction, commit no offsets in any other way (such as auto commit), and read with isolation.level=read_committed. Give each instance (in kafkajs, each input partition) its own transactional.id, which stays the same after a restart. If duplicates are acceptable, use --expect at-least-once';

export const askForValues =
  'Timeouts depend on each other, so "recommend" computes them together for your --max-outage.';

export const describeOffsets = ({ source, committedOffset = 0, outputOffset = 0 }: Finding): string =>
  `the group had committed offset ${formatCount(committedOffset)} of ${source}, and the output had reached offset ${formatCount(outputOffset)}`;

export const describeRecord = ({ source, offset = 0 }: Finding): string =>
  `offset ${formatCount(offset)} of ${source}`;

export const describeSession = ({ sessionMs }: Finding): string =>
  `the session timeout is ${sessionMs === undefined ? 'long' : formatDuration(sessionMs)}`;

export const countInputs = ({ inputs = 0 }: Finding): string => pluralize(inputs, 'input');
