import type { EventOf, Evidence } from '../../../model/history/entry.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import type { Span } from '../../../model/history/measures/time.ts';
import type { Results } from '../result-kinds.ts';

interface StoreOutage extends Span {
  /** These services failed instead of the store. */
  dependencies?: string;
  /** It ended with responses that never arrived, and with no error. */
  hasSilentLoss?: boolean;
}

export interface HandlerHistory {
  storeOutages: StoreOutage[];
  hasSkippedSteps?: true;
  addedPartitions?: EventOf<'partitions-added'>;
  taskDelays?: EventOf<'tasks-delayed'>[] | undefined;
  oddInputs: EventOf<'odd-input'>[];
  /** Whether the results come from the output command, or go to an unknown place. */
  hasStore: boolean;
  results?: Results;
  /** Whether the team's check function has found wrong results after the service had caught up. */
  isRejectedByCheck?: boolean;
}

const isOfBackend = ({ evidence }: { evidence: Evidence }): boolean =>
  ['store', 'dependencies'].includes(`${evidence.of}`);

/** What the code that handles the records has met: outages of its store, odd records, new partitions. */
export function trackHandlerHistory(): Fold<HandlerHistory> {
  let faultPhaseNs: number | undefined;
  const found: HandlerHistory = { storeOutages: [], oddInputs: [], hasStore: false };
  return {
    add(entry) {
      if (entry.type !== 'event') return;
      if (entry.kind === 'odd-input') found.oddInputs.push(entry);
      if (entry.kind === 'tasks-delayed') found.taskDelays = [...(found.taskDelays ?? []), entry];
      if (entry.kind === 'pipeline-began') found.results = entry.results;
      if (entry.kind === 'output-queried' || found.results === 'none') found.hasStore = true;
      if (entry.kind === 'steps-skipped') found.hasSkippedSteps = true;
      if (entry.kind === 'phase') faultPhaseNs = entry.name === 'fault' ? entry.timeNs : undefined;
      if (entry.kind === 'fault-injected' && isOfBackend(entry)) {
        const { of, names } = entry.evidence;
        // The event comes only with the proof of the effect.
        const fromNs = faultPhaseNs ?? entry.timeNs;
        found.storeOutages.push({
          fromNs,
          toNs: Infinity,
          ...(of !== 'store' && { dependencies: `${names}` }),
        });
      }
      if (entry.kind === 'fault-injected') faultPhaseNs = undefined;
      if (entry.kind === 'pipeline-ended')
        found.isRejectedByCheck = entry.state === 'caught-up' && Boolean(entry.problems?.length);
      if (entry.kind === 'partitions-added') found.addedPartitions = entry;
      if (entry.kind === 'fault-healed' && isOfBackend(entry)) {
        const hasSilentLoss =
          entry.evidence.connection === 'hangs' && entry.evidence['rejected packets'] !== 0;
        Object.assign(found.storeOutages.at(-1)!, { toNs: entry.timeNs, hasSilentLoss });
      }
    },
    result: () => found,
  };
}
