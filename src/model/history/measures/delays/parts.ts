import { ceilMs, nsPerMs } from '../time.ts';
import type { DelayEvidence } from './evidence.ts';
import { type Outage, shortestPartNs } from './outage.ts';
import type { DelayCause, DelayPart } from './schema.ts';

type Named = Omit<DelayPart, 'cause' | 'ms'>;

export interface Parts {
  list: DelayPart[];
  /** Where the last part ends. */
  readonly atNs: number;
  /** @param setting is named only if the client has it */
  add(toNs: number, cause: DelayCause, setting?: string): void;
  /** Adds a part whose setting is known from the client's log. */
  addLogged(toNs: number, cause: DelayCause, named: Named): void;
  /**
   * Adds the cluster's outages that begin before `beforeNs`. `addOwn` gets the end of the client's own time
   * before each of them.
   */
  addClusterOutages(beforeNs: number, addOwn: (toNs: number) => void): void;
}

const unnamed = { setting: null, value: null };

/** Collects the parts of an outage from its start on, and inserts the cluster's own outages between them. */
export function collectParts(outage: Outage, evidence: DelayEvidence): Parts {
  const parts: DelayPart[] = [];
  let atNs = outage.fromNs;
  const append = (toNs: number, cause: DelayCause, named: Named = unnamed) => {
    const endNs = Math.min(toNs, outage.toNs);
    if (endNs - atNs < shortestPartNs) return;
    const last = parts.at(-1);
    const isOtherSetting = named.isLogged && last?.isLogged && last.setting !== named.setting;
    if (last?.cause === cause && !isOtherSetting) last.ms = ceilMs(last.ms * nsPerMs + endNs - atNs);
    else parts.push({ cause, ms: ceilMs(endNs - atNs), ...named });
    atNs = endNs;
  };

  const changes = evidence.leaders.filter((each) => outage.isConcerned(each.partition));
  const pending = [...outage.excused];
  const addClusterOutages = (beforeNs: number, addOwn: (toNs: number) => void) => {
    while (pending[0] !== undefined && pending[0].fromNs < beforeNs) {
      const { fromNs, toNs } = pending[0];
      if (fromNs > atNs) addOwn(fromNs);
      pending.shift();
      const isDuringOutage = (timeNs: number) => timeNs > fromNs && timeNs <= toNs;
      const hasElection = changes.some(({ timeNs }) => isDuringOutage(timeNs));
      if (hasElection) append(Math.max(...evidence.declaredDeadNs.filter(isDuringOutage)), 'detection');
      if (evidence.dnsFailures.some((each) => each.fromNs < toNs && each.toNs > fromNs)) append(toNs, 'dns');
      append(toNs, hasElection ? 'election' : 'cluster');
    }
  };
  const addPart = (toNs: number, cause: DelayCause, named: Named) => {
    addClusterOutages(toNs, (untilNs) => append(untilNs, cause, named));
    append(toNs, cause, named);
  };

  return {
    list: parts,
    get atNs() {
      return atNs;
    },
    add(toNs, cause, setting) {
      const value = setting === undefined ? undefined : outage.timeouts[setting];
      addPart(toNs, cause, value === undefined ? unnamed : { setting: setting!, value });
    },
    addLogged: (toNs, cause, { setting, value }) => addPart(toNs, cause, { setting, value, isLogged: true }),
    addClusterOutages,
  };
}
