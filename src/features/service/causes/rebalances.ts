import { nsPerMs } from '../../../model/history/measures/time.ts';
import { countRequests } from '../measure/wire-history.ts';
import { listRebalanceLoops } from '../progress/rebalance-loops.ts';
import type { CauseDeclarations } from './cause.ts';
import { searchRequests } from './evidence.ts';

/** A consumer begins to rebalance with its next poll. */
const reactionNs = 1_500 * nsPerMs;

/** Why a group never settles. */
export const rebalanceCauses = {
  'leaves-at-rebalance': {
    explains: 'rebalances',
    find: searchRequests((evidence) => {
      const [loop] = listRebalanceLoops(evidence.progress, evidence.healedNs);
      if (!loop?.isEndless) return undefined;
      const requests = evidence.wire.requests.filter(({ toNs }) => toNs > loop.sinceNs);
      const notices = requests.filter(({ outcome }) => outcome === 'REBALANCE_IN_PROGRESS');
      const leaves = requests.filter(({ api }) => api === 'LeaveGroup');
      const attempts = countRequests(
        leaves.filter(({ toNs }) =>
          notices.some((notice) => notice.toNs <= toNs && toNs < notice.toNs + reactionNs),
        ),
      );
      // Leaving and returning are a rebalance each.
      return attempts > Math.max(countRequests(leaves), loop.rebalances / 2) / 2 ? { attempts } : undefined;
    }),
    word: ({ attempts = 0 }, library) => ({
      action: 'Keep the consumer in its group during a rebalance',
      evidence: `${attempts} times, a consumer left the group just after a rebalance had begun, and its return began the next one`,
      advice: `A revoked partition is no error, so it must not close or restart the consumer. If your code does not do that, try a newer version of ${library}.`,
    }),
  },
} as const satisfies CauseDeclarations;
