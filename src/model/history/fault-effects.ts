/**
 * What measures and reports know about each fault. They read stored runs, which have only the name of a
 * fault, so a fault cannot declare this itself. The list of faults does not compile without an entry here.
 */

import type { Evidence } from './entry.ts';

/** Without any effect, measures assume that requests can hang until the fault is healed. */
type Effect =
  /**
   * Clients notice it at once, and do not wait for a response. The address of a removed pod stops responding,
   * so pods do not have this effect.
   */
  | 'closes connections'
  /** The broker hands over its partitions before it exits. */
  | 'shuts down'
  | 'crashes'
  /** Kafka halts, or refuses to start, with a damaged disk, identity or certificate. That is no defect. */
  | 'can halt'
  /** The process does not run until the healing starts it. */
  | 'keeps down'
  /** The node has to start again before the fault is healed. */
  | 'ends the process'
  /** The fault is over when its effect is proved. */
  | 'restarts'
  | 'freezes'
  /** Requests take longer, so reports show their latency. */
  | 'slows'
  /** Its healing closes them, which frees a client that would never have reconnected. */
  | 'forgets connections'
  /** Its evidence has the `client ids` and their `producer_byte_rate`. */
  | 'throttles'
  | 'cuts off the consumer'
  | 'breaks DNS for clients';

interface FaultTraits {
  /** What was done to its nodes or links, whose names follow. */
  verb: string;
  effects: readonly Effect[];
}

export const faultTraits = {
  administer: { verb: 'administered', effects: [] },
  bandwidth: { verb: 'limited the bandwidth of', effects: ['slows'] },
  blackhole: { verb: 'blackholed', effects: [] },
  'client-dns': { verb: 'disrupted DNS for the clients', effects: ['breaks DNS for clients'] },
  corrupt: { verb: 'corrupted a file of', effects: ['can halt'] },
  'cpu-starve': { verb: 'throttled the CPU of', effects: ['slows'] },
  cut: { verb: 'cut', effects: [] },
  'cut-consumer': { verb: 'cut off the consumer', effects: ['cuts off the consumer'] },
  'delete-pod': { verb: 'deleted the pod of', effects: ['shuts down', 'ends the process'] },
  disconnect: { verb: 'disconnected', effects: [] },
  'disk-full': { verb: 'filled the disk of', effects: ['can halt', 'ends the process'] },
  dns: { verb: 'disrupted DNS for', effects: [] },
  drain: { verb: 'drained the Kubernetes node of', effects: ['shuts down', 'ends the process'] },
  'elect-preferred': { verb: 'elected the preferred leader', effects: [] },
  evict: { verb: 'evicted the pod of', effects: ['shuts down', 'ends the process'] },
  'expire-certificate': { verb: 'expired the certificate of', effects: ['can halt'] },
  'fail-log-directory': { verb: 'broke a log directory of', effects: ['can halt', 'ends the process'] },
  flap: { verb: 'repeatedly disrupted', effects: ['slows'] },
  'forget-idle': { verb: 'silently dropped the idle connections of', effects: ['forgets connections'] },
  kill: { verb: 'killed', effects: ['closes connections', 'crashes', 'keeps down', 'ends the process'] },
  'kill-consumer': { verb: 'killed the consumers', effects: ['closes connections'] },
  latency: { verb: 'delayed', effects: ['slows'] },
  'limit-data': { verb: 'limited the bytes per connection of', effects: [] },
  'lose-metadata': { verb: 'deleted the metadata log of', effects: ['can halt', 'ends the process'] },
  'open-transaction': { verb: 'began a transaction', effects: [] },
  'out-of-memory': {
    verb: 'caused an out-of-memory error in',
    effects: ['closes connections', 'can halt', 'ends the process'],
  },
  'packet-loss': { verb: 'dropped packets of', effects: ['slows'] },
  partition: { verb: 'partitioned', effects: [] },
  pause: { verb: 'paused', effects: ['freezes'] },
  quota: { verb: 'throttled the clients', effects: ['throttles'] },
  reassign: { verb: 'reassigned a partition', effects: [] },
  reconfigure: { verb: 'changed the configuration', effects: [] },
  reformat: { verb: 'reformatted all nodes', effects: ['can halt'] },
  request: { verb: 'disturbed the requests on', effects: [] },
  reset: { verb: 'reset', effects: ['closes connections'] },
  restart: {
    verb: 'restarted',
    effects: ['closes connections', 'shuts down', 'ends the process', 'restarts'],
  },
  'revoke-access': { verb: 'revoked the permissions of the clients', effects: [] },
  'revoke-login': { verb: 'changed the password of the clients', effects: [] },
  'roll-pods': { verb: 'replaced, one at a time, the pods of', effects: ['shuts down', 'ends the process'] },
  slice: { verb: 'fragmented the traffic of', effects: ['slows'] },
  'slow-close': { verb: 'delayed the closing of connections on', effects: [] },
  'slow-disk': { verb: 'slowed the disk of', effects: ['slows'] },
  stop: {
    verb: 'shut down',
    effects: ['closes connections', 'shuts down', 'keeps down', 'ends the process'],
  },
  unregister: { verb: 'unregistered', effects: ['can halt'] },
  wipe: { verb: 'wiped', effects: ['closes connections', 'can halt', 'ends the process'] },
  'wrong-certificate': { verb: 'installed an untrusted certificate on', effects: ['can halt'] },
} satisfies Record<string, FaultTraits>;

const traitsByName = new Map<string, FaultTraits>(Object.entries(faultTraits));

export const hasEffect = (fault: string, effect: Effect): boolean =>
  traitsByName.get(fault)?.effects.includes(effect) ?? false;

/** A fault of a feature, or of a later version, is shown by its name. */
export const getVerb = (fault: string): string => traitsByName.get(fault)?.verb ?? fault;

/** The node that all of these links begin or end at, if there is one. */
export function findSharedEnd(links: readonly string[]): string | undefined {
  const ends = links.map((link) => link.split('->'));
  return ends[0]?.find((node) => ends.every((each) => each.includes(node)));
}

const targetsOutsideKafka = ['service', 'store', 'input', 'dependencies', 'consumers', 'nothing'];

/** False for a fault that hit only consumers, the user's service, or something else that it uses. */
export const touchesKafka = (evidence: Evidence): boolean =>
  !('instance' in evidence) && !targetsOutsideKafka.includes(`${evidence.of}`);

/** Part of the evidence of a fault during which the service's attempts to connect got no answer. */
export const droppedSyns = { 'SYNs of the service': 'dropped' } as const;

export const hasDroppedSyns = (evidence: Evidence): boolean =>
  Object.keys(droppedSyns).every((key) => key in evidence);
