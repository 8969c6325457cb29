/** Finds the request versions that the brokers refuse. The client sees only a closed connection. */
import { readLogTimeNs } from './nodes.ts';
import type { Observation } from './observation.ts';

const refusal = /Received request for api with key \d+ \((\w+)\) and unsupported version (\d+)/;

/** @returns a function for each line of a node's log, which notes each refused version once */
export function observeRefusedRequests({ clock, emit }: Observation): (node: string, line: string) => void {
  const seen = new Set<string>();
  /** The refusal is part of a stack trace, whose lines have no time. */
  const timesNs = new Map<string, number>();
  return (node, line) => {
    const timeNs = readLogTimeNs(line, clock) ?? timesNs.get(node) ?? -1;
    timesNs.set(node, timeNs);
    const found = refusal.exec(line);
    if (found === null || timeNs < 0) return;
    const refusedRequest = `${found[1]} v${found[2]}`;
    if (seen.has(refusedRequest)) return;
    seen.add(refusedRequest);
    emit({
      kind: 'note',
      what: `${node} refused a request: it does not support ${refusedRequest}`,
      refusedRequest,
    });
  };
}
