import { formatCount, formatDuration, pluralize } from '../../../base/text/words.ts';
import type { Finding, Wording } from './cause.ts';

export const useTransactions: Omit<Wording, 'evidence'> = {
  action: 'Use transactions',
  advice:
    'Exactly-once needs transactions: the output and the offsets must be committed in one transaction, no offsets may be committed in any other way (such as auto commit), and the consumers of the output must use read_committed. Each instance needs its own transactional.id, which stays the same after a restart.',
  remedies: ['use-transactions'],
};

export const acceptDuplicates = 'If duplicates are acceptable, use --expect at-least-once';

export const askForValues =
  'Timeouts depend on each other, so "recommend" computes them together for your --max-outage.';

export const describeOffsets = ({ source, committedOffset = 0, outputOffset = 0 }: Finding): string =>
  `the group had committed offset ${formatCount(committedOffset)} of ${source}, and the output had reached offset ${formatCount(outputOffset)}`;

export const describeEarlyCommit = ({ source, committedOffset = 0, outputOffset = 0 }: Finding): string =>
  `when an instance ended, the group had committed offset ${formatCount(committedOffset)} of ${source}, although offset ${formatCount(outputOffset)} had no result`;

export const describeRecord = ({ source, offset = 0 }: Finding): string =>
  `offset ${formatCount(offset)} of ${source}`;

export const describeSession = ({ sessionMs }: Finding): string =>
  `the session timeout is ${sessionMs === undefined ? 'long' : formatDuration(sessionMs)}`;

export const countInputs = ({ inputs = 0 }: Finding): string => pluralize(inputs, 'input');
