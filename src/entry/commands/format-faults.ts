import type { FaultStatus } from '../library/background.ts';
import { summarizeFault } from '../library/select-faults.ts';

const maxLinks = 3;

/** What `inject` and `heal` print. */
export const formatFaults = (faults: readonly FaultStatus[], done: 'injected' | 'healed'): string =>
  faults.map((fault) => `${done}: ${describeFault(fault).join('\n  ')}\n`).join('');

/** @returns the headline, and a line for each fact of the evidence */
function describeFault(status: FaultStatus): string[] {
  const { fault, nodes, links, evidence } = status;
  const hidden = links.filter((link) => link in evidence).slice(maxLinks);
  // The evidence says which node each target was. That is no news if the target was the node's name.
  const facts = Object.entries(evidence).filter(([fact, value]) => fact !== value && !hidden.includes(fact));
  return [
    links.length > maxLinks ? summarizeFault(status) : [fault, ...nodes, ...links].join(' '),
    ...facts.map(([fact, value]) => `${fact}: ${value}`),
    ...(hidden.length > 0 ? [`and ${hidden.length} more (--json lists all links)`] : []),
  ];
}
