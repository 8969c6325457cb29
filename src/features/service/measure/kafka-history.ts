import { isClients } from '../../../model/cluster/topology.ts';
import type { Entry } from '../../../model/history/entry.ts';
import { hasDroppedSyns, touchesKafka } from '../../../model/history/fault-effects.ts';
import { collectFaults } from '../../../model/history/measures/faults.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { nsPerMs, type Span } from '../../../model/history/measures/time.ts';

export interface KafkaHistory {
  /** The probe failed, a `topic` was unavailable, or a fault damaged only the links of clients. */
  outages: (Span & { topic?: string; isOfRequests?: boolean })[];
  /** From the fault until it was healed. The broker can be back at any time after `healingNs`. */
  absences: (Span & { broker: string; healingNs: number; dropsSyns?: boolean })[];
  /** When the service tried an IP address that the brokers no longer had. */
  oldAddressDialsNs: number[];
  /** Brokers or networks were damaged or changed, so Kafka may have lost outputs, commits or heartbeats. */
  hasClusterFault: boolean;
  /** That was more than dropped or rejected requests, so acknowledged outputs may be gone. */
  mayHaveLostRecords: boolean;
  /** Requests of the service other than Produce were disturbed, so it may have been unable to commit. */
  hasGroupRequestFault: boolean;
}

const isFailedProbe = (entry: Entry): boolean =>
  entry.type === 'operation' && entry.outcome !== 'ok' && /^(probe|reader)-/.test(entry.process);

/** When Kafka could not serve the service, so that only the rest of a stall is blamed on the service. */
export function trackKafkaHistory(): Fold<KafkaHistory> {
  const outages: KafkaHistory['outages'] = [];
  const faults = collectFaults();
  const oldAddressDialsNs: number[] = [];
  const healingsNs: number[] = [];
  /** A restart is recorded when its nodes serve again, but counts as healed only at the end of the run. */
  const restarts: { nodes: readonly string[]; timeNs: number }[] = [];
  const harm = { hasClusterFault: false, mayHaveLostRecords: false, hasGroupRequestFault: false };
  return {
    add(entry) {
      faults.add(entry);
      if (entry.kind === 'action' || entry.kind === 'change-began')
        Object.assign(harm, { hasClusterFault: true, mayHaveLostRecords: true });
      if (entry.kind === 'fault-injected' && !('instance' in entry.evidence)) {
        harm.hasClusterFault ||= touchesKafka(entry.evidence);
        harm.mayHaveLostRecords ||= touchesKafka(entry.evidence) && !('request' in entry.evidence);
        harm.hasGroupRequestFault ||= entry.evidence.of === 'service' && entry.evidence.api !== 'Produce';
      }
      if (entry.type === 'operation' && isFailedProbe(entry))
        outages.push({ fromNs: entry.invokedNs, toNs: entry.completedNs });
      if (entry.kind === 'phase' && entry.name === 'healing') healingsNs.push(entry.timeNs);
      if (entry.kind === 'fault-injected' && entry.fault === 'restart') restarts.push(entry);
      if (entry.kind === 'old-address-dialed') oldAddressDialsNs.push(entry.timeNs);
      if (entry.kind !== 'other-topic') return;
      const { topic, offline, refusing, timeNs } = entry;
      const ongoing = outages.find((each) => each.topic === topic && each.toNs === Infinity);
      if (ongoing) ongoing.toNs = timeNs;
      if (offline.length + refusing.length > 0) outages.push({ topic, fromNs: timeNs, toNs: Infinity });
    },
    result() {
      const found: KafkaHistory = { ...harm, oldAddressDialsNs, outages: [...outages], absences: [] };
      for (const { kind, injectedAtMs, healedAtMs, nodes, links, evidence } of faults.result()) {
        const fromNs = injectedAtMs * nsPerMs;
        const restart =
          kind === 'restart'
            ? restarts.find((each) => each.nodes[0] === nodes[0] && each.timeNs >= fromNs)
            : undefined;
        const toNs = restart?.timeNs ?? (healedAtMs ?? Infinity) * nsPerMs;
        const healingNs = healingsNs.findLast((ns) => fromNs < ns && ns <= toNs) ?? toNs;
        const cutOff = links.flatMap((link) => (isClients(link.split('->')[0]!) ? link.split('->')[1]! : []));
        // The cluster does not notice such a fault, so no other broker takes over.
        const isOfClients = nodes.length === 0 && links.length > 0 && cutOff.length === links.length;
        if (isOfClients) found.outages.push({ fromNs, toNs, isOfRequests: 'request' in evidence });
        else
          for (const broker of [...nodes, ...cutOff])
            found.absences.push({
              fromNs,
              toNs,
              healingNs,
              broker,
              ...(hasDroppedSyns(evidence) && { dropsSyns: true }),
            });
      }
      return found;
    },
  };
}
