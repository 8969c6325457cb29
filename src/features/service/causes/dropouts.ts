/** An instance or its consumer gave up, although no fault had touched it. */
import { pluralize } from '../../../base/text/words.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import { listDepartures, observationLagNs } from '../measure/group-history.ts';
import type { CauseDeclarations, Finding } from './cause.ts';
import { type CauseEvidence, isGroupUndisturbed } from './evidence.ts';

/**
 * A consumer that restarts after an error has kept up until then. A slow one is behind by at least this much.
 */
const slowFromNs = 4_000 * nsPerMs;
/** A service that fails closes its consumer shortly before its process exits. */
const exitWithinNs = 1_000 * nsPerMs;

export const dropoutCauses = {
  crashed: {
    explains: 'wait',
    find: findCrashes,
    word: ({ exits = 0, api }) => ({
      action: 'Handle the error that ends the service',
      evidence: `the service exited by itself ${pluralize(exits, 'time')}${api ? `, just after a failed ${api} request` : ''}`,
      advice:
        'Requests fail in every failover and restart of a broker, so the service must retry them until Kafka is back.',
      remedies: api === 'Produce' ? ['retry-send', 'survive-error'] : ['survive-error'],
    }),
  },
  'slow-handler': {
    explains: 'wait',
    yieldsTo: ['leaves-at-rebalance'],
    find: findRemovedMember,
    word: () => ({
      action: 'Keep the consumer in its group while it handles records',
      evidence:
        'a consumer dropped out of the group although its instance was running, which is typical of a handler that is slower than max.poll.interval.ms, or of a process that gets too little CPU time',
      advice:
        'Each batch must be finished before the group gives up on its consumer, so take fewer records at a time, or allow more time.',
      remedies: ['slow-handler'],
      otherwise:
        'If the log shows that the service closed its consumer after an error, fix that error instead.',
    }),
  },
} as const satisfies CauseDeclarations;

/** Instances exited by themselves after the fault. While the store is away, that is a correct reaction. */
function findCrashes(evidence: CauseEvidence): Finding | undefined {
  const { interruptions, storeOutages, hasClusterFault, faultNs, wire } = evidence;
  const exits = interruptions.filter(({ by, toNs }) => by === 'exit' && toNs > faultNs);
  if (!hasClusterFault || exits.length === 0 || storeOutages.length > 0) return undefined;
  const exitNs = exits[0]!.toNs;
  // The requests that the service gave up are those that its exit cut short.
  const failed = wire?.requests.filter(
    ({ outcome, toNs }) =>
      !['ok', 'gave-up'].includes(outcome) && toNs < exitNs && toNs > exitNs - exitWithinNs,
  );
  const [api, other] = new Set(failed?.map(({ api }) => api));
  return { exits: exits.length, ...(api && !other && { api }) };
}

/**
 * A member left while all instances were running and its inputs had been waiting for seconds, and the group
 * got a member back.
 */
function findRemovedMember(evidence: CauseEvidence): Finding | undefined {
  const { states, interruptions, inputs } = evidence;
  const [departure] = listDepartures(states);
  if (departure === undefined || !isGroupUndisturbed(evidence)) return undefined;
  const leftNs = departure.timeNs;
  if (interruptions.some(({ fromNs }) => fromNs < leftNs + exitWithinNs)) return undefined;
  const isBack = states.some(
    ({ timeNs, members }) => timeNs > leftNs && members.length > departure.members.length,
  );
  const wasBehind = inputs.some(
    ({ sentNs, first }) =>
      sentNs < leftNs - slowFromNs && first !== undefined && first.timeNs > leftNs - observationLagNs,
  );
  return isBack && wasBehind ? {} : undefined;
}
