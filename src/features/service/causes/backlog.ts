import { bisectRight, max } from 'd3-array';
import { formatDuration } from '../../../base/text/words.ts';
import { ceilMs, nsPerMs } from '../../../model/history/measures/time.ts';
import type { CauseDeclarations, Finding } from './cause.ts';
import type { CauseEvidence } from './evidence.ts';
import { reactionNs } from './trace-stall.ts';

const windowSeconds = 10;
const windowNs = 1_000 * windowSeconds * nsPerMs;
/** Leaves room for the unevenness of a service that just keeps up. */
const tooSlowBelow = 0.8;

/** The service cannot handle its input rate, with or without a fault. */
export const backlogCauses = {
  'too-slow': {
    explains: 'wait',
    find: findOverload,
    word: ({ waitedMs = 0, capacity = 0, rate = 0 }) => ({
      action: 'Lower the input rate, or make the service faster',
      evidence: `the service cannot keep up: it got ${rate} inputs per second, handled at most ${capacity}, and was already ${formatDuration(waitedMs)} behind before the fault`,
      advice:
        'Its backlog is part of every outage of this run. Set --input-rate to less than half of what the service handles, so that it can catch up after a fault.',
    }),
  },
} as const satisfies CauseDeclarations;

/** A service that writes in batches is behind too, but then handles many inputs at once. */
function findOverload({ inputs, faultNs }: CauseEvidence): Finding | undefined {
  const outputsNs = inputs.flatMap(({ first }) => first?.timeNs ?? []).sort((a, b) => a - b);
  const oldest = inputs.find(({ first }) => first !== undefined && first.timeNs > faultNs);
  // Lost or stuck inputs would lower the count of outputs.
  if (oldest === undefined || outputsNs.length < inputs.length) return undefined;
  const [behindNs, sendingNs] = [faultNs - oldest.sentNs, inputs.at(-1)!.sentNs - inputs[0]!.sentNs];
  if (behindNs < reactionNs || sendingNs < 2 * windowNs) return undefined;
  const rate = (inputs.length * windowNs) / sendingNs / windowSeconds;
  const mostInWindow = max(outputsNs, (ns, index) => index + 1 - bisectRight(outputsNs, ns - windowNs))!;
  const capacity = mostInWindow / windowSeconds;
  return capacity < tooSlowBelow * rate
    ? { waitedMs: ceilMs(behindNs), capacity: round(capacity), rate: round(rate) }
    : undefined;
}

const round = (perSecond: number): number => Number(perSecond.toPrecision(2));
