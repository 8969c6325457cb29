import { formatCount } from '../../../base/text/words.ts';
import { getPartition } from '../progress/progress.ts';
import { measureRewinds } from '../progress/rewinds.ts';
import { type CauseDeclarations, type FindingOf, select } from './cause.ts';
import { searchRequests } from './evidence.ts';
import { describeRecord } from './phrases.ts';

type Reason = FindingOf<'rewind' | 'changing-group' | 'never-commits'>;

const explainRewind = searchRequests((evidence): Reason[] => {
  const { first, repeated } = measureRewinds(evidence);
  if (first === undefined) return [];
  const { source, offset, fromOffset, groups } = first;
  const found = { source, offset, inputs: repeated };
  const { readers } = getPartition(evidence.progress, source);
  if (readers.every(({ committed }) => committed.length === 0)) return [{ kind: 'never-commits', ...found }];
  if (groups.length === 0) return [];
  return groups.every(({ isAlive }) => !isAlive) && readers.some(({ isAlive }) => isAlive)
    ? [{ kind: 'changing-group', ...found }]
    : [{ kind: 'rewind', ...found, committedOffset: fromOffset }];
});

/** Why a service went back behind its finished work. */
export const rewindCauses = {
  rewind: {
    explains: 'rewind',
    find: select('rewind', explainRewind),
    word: (cause, library) => ({
      action: 'Resume at the committed offset',
      evidence: `the group had committed offset ${formatCount(cause.committedOffset!)}, but the service went back to ${describeRecord(cause)}`,
      advice: `In production, that can repeat the whole topic. If your code does not seek, try a newer version of ${library}. If it is intended, give service.rewound a limit.`,
    }),
  },
  'changing-group': {
    explains: 'rewind',
    claims: ['an instance ended'],
    find: select('changing-group', explainRewind),
    word: (cause) => ({
      action: 'Use the same group id at each start',
      evidence: `after the restart, the service joined another group, which had no offsets and began at ${describeRecord(cause)}`,
      advice: 'Committed offsets belong to a group id, so it must not contain a random value or a host name.',
    }),
  },
  'never-commits': {
    explains: 'rewind',
    find: select('never-commits', explainRewind),
    word: ({ source }) => ({
      action: 'Commit offsets, or store them with the results',
      evidence: `the service never committed an offset for ${source}`,
      advice:
        'In production, each restart repeats the whole topic. The offset of each record must be committed after it was processed. If a framework runs the consumer, check that your handler acknowledges its records.',
      remedies: ['commit-after-handling'],
      otherwise: 'If the service is meant to begin again, give service.rewound a limit.',
    }),
  },
} as const satisfies CauseDeclarations;
