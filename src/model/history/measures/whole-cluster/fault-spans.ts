/** When each fault could have had an effect: from the start of its injection until its healing was proved. */

import { isDeepStrictEqual } from 'node:util';
import { hasEffect } from '../../fault-effects.ts';
import type { Fold } from '../fold.ts';
import type { Span } from '../time.ts';

export interface FaultSpan extends Span {
  fault: string;
  nodes: readonly string[];
  links: readonly string[];
}

/** A fault that can halt nodes, and names none, hits all of them. */
export const hits = ({ fault, nodes }: FaultSpan, node: string): boolean =>
  nodes.includes(node) || (nodes.length === 0 && hasEffect(fault, 'can halt'));

/** A fault that was never healed lasts for ever. */
export function trackFaultSpans(): Fold<FaultSpan[]> {
  const spans: FaultSpan[] = [];
  return {
    readsOnlyEvents: true,
    add(entry) {
      if (entry.type !== 'event') return;
      if (entry.kind === 'fault-began') {
        const { fault, nodes, links, timeNs } = entry;
        spans.push({ fault, nodes, links, fromNs: timeNs, toNs: Infinity });
      }
      if (entry.kind !== 'fault-healed') return;
      const healed = spans.findLast(
        ({ fault, nodes, links, toNs }) =>
          toNs === Infinity &&
          isDeepStrictEqual([fault, nodes, links], [entry.fault, entry.nodes, entry.links]),
      );
      if (healed !== undefined) healed.toNs = entry.timeNs;
    },
    result: () => spans,
  };
}
