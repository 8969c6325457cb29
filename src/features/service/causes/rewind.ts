import { formatCount } from '../../../base/text/words.ts';
import { findFirstRewind } from '../measure/rewinds.ts';
import type { CauseDeclarations } from './cause.ts';
import { searchRequests } from './evidence.ts';
import { describeRecord } from './phrases.ts';

export const rewindCauses = {
  rewind: {
    explains: 'damage',
    find: searchRequests(findFirstRewind),
    word: (cause, library) => ({
      action: 'Resume at the committed offset',
      evidence: `the group had committed offset ${formatCount(cause.committedOffset!)}, but the service went back to ${describeRecord(cause)}`,
      advice: `In production, that can repeat the whole topic. If your code does not seek, try a newer version of ${library}. If it is intended, give service.rewound a limit.`,
    }),
  },
} as const satisfies CauseDeclarations;
