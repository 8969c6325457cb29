import { formatCount, formatDuration, pluralize } from '../../../base/text/words.ts';
import { measureRewinds, type RewindDoubt } from '../progress/rewinds.ts';
import { broken, held, notChecked, type ServiceGuarantee } from './guarantee.ts';

const doubts: Record<RewindDoubt, string> = {
  'hidden-by-output':
    'it fetched finished records again, and its output cannot show whether it handled them or only filled a cache',
  'no-old-work': 'it had saved no position before the fault, and all of its work was recent',
  'no-requests': 'kafka-chaos did not see all of its requests',
  'out-of-range': 'its offset was out of range, so it had to begin elsewhere',
};

const describeRewind = (records: number): string =>
  `went back ${pluralize(records, 'record')} behind its committed offsets`;

export const restartResumes = {
  id: 'restart-resumes',
  subject: 'whether your service repeats only recent work',
  field: 'rewound',
  explainedBy: ['rewind'],
  ownNumber: {
    label: 'finished records that the service read again',
    description:
      'Records that the service handled again, although its group had committed them or they were older than --patience',
  },
  remedy: {
    action: 'Resume where the service stopped',
    advice:
      'In production, each restart can repeat the whole topic. If the service saves its position less often than --patience, raise that. If it is meant to begin again, give service.rewound a limit.',
  },
  judge({ rewound, mayHaveRewound }, evidence) {
    if (evidence === undefined) {
      if (rewound) return broken(rewound, describeRewind(rewound));
      return mayHaveRewound && notChecked(doubts['hidden-by-output']);
    }
    const { progress } = evidence;
    if (progress.hasRequests && progress.partitions.length === 0) return undefined;
    const { first, repeated, doubt } = measureRewinds(evidence);
    if (first === undefined) return doubt ? notChecked(doubts[doubt]) : held('it repeated no finished work');
    if (first.groups.length > 0) return broken(repeated, describeRewind(repeated), first.source);
    const age = formatDuration(progress.oldWork!.ageMs);
    return broken(
      repeated,
      `went back to offset ${formatCount(first.offset)} of ${first.source}, which it had processed more than ${age} earlier`,
      first.source,
    );
  },
} as const satisfies ServiceGuarantee;
