import type { EventFields } from '../../model/history/validate.ts';
import type { Finding } from './evidence/finding.ts';
import { findingStates, statementNames } from './evidence/finding.ts';

export type WatchEvent =
  | ({ kind: 'finding' } & Finding)
  /**
   * The user's topics were polled every `resolutionMs` or more often. The `broken` partitions could not be
   * written before the change.
   */
  | { kind: 'topics-observed'; resolutionMs: number; broken: string[]; movedLeaders: number }
  /**
   * A broker that had none of the user's replicas was stopped. It had replicas of these `partitions` of the
   * test topic.
   */
  | {
      kind: 'empty-broker-stopped';
      broker: number;
      partitions: number[];
      fromNs: number;
      toNs: number | null;
    }
  /** A watch could not reach a leader that may have served other clients. */
  | { kind: 'blind-spot'; reason: string; fromNs: number; toNs: number };

declare module '../../base/extension-types.ts' {
  interface AddedEvents {
    watch: WatchEvent;
  }
}

export const events: EventFields<WatchEvent> = {
  finding: { statement: statementNames, state: findingStates, text: 'string' },
  'topics-observed': { resolutionMs: 'number', broken: 'array', movedLeaders: 'number' },
  'empty-broker-stopped': { broker: 'number', partitions: 'array', fromNs: 'time', toNs: 'number or null' },
  'blind-spot': { reason: 'string', fromNs: 'time', toNs: 'time' },
};
