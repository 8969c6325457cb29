/**
 * What measures and reports know about the effects of faults. They read stored runs, which have only the name
 * of a fault, so a fault cannot declare this itself. Unless a fault is listed here, measures assume that
 * requests can hang until it is healed.
 */
import type { Evidence } from './entry.ts';

const podRemovals = ['delete-pod', 'evict', 'drain', 'roll-pods'] as const;

export const faultsByEffect = {
  /**
   * Clients notice it at once, and do not wait for a response. The address of a removed pod stops responding,
   * so pods are not listed.
   */
  'closes connections': ['kill', 'stop', 'restart', 'out-of-memory', 'wipe', 'reset', 'kill-consumer'],
  /** The broker hands over its partitions before it exits. */
  'shuts down': ['stop', 'restart', ...podRemovals],
  crashes: ['kill'],
  /** Kafka halts, or refuses to start, with a damaged disk, identity or certificate. That is no defect. */
  'can halt': [
    'disk-full',
    'corrupt',
    'fail-log-directory',
    'wipe',
    'reformat',
    'lose-metadata',
    'unregister',
    'out-of-memory',
    'expire-certificate',
    'wrong-certificate',
  ],
  /** The process does not run until the healing starts it. */
  'keeps down': ['kill', 'stop'],
  /** The node has to start again before the fault is healed. */
  'ends the process': [
    'kill',
    'stop',
    'restart',
    'out-of-memory',
    'disk-full',
    'fail-log-directory',
    'wipe',
    'lose-metadata',
    ...podRemovals,
  ],
  /** The fault is over when its effect is proved. */
  restarts: ['restart'],
  freezes: ['pause'],
  /** Requests take longer, so reports show their latency. */
  slows: ['latency', 'bandwidth', 'packet-loss', 'slice', 'flap', 'slow-disk', 'cpu-starve'],
  /** Its healing closes them, which frees a client that would never have reconnected. */
  'forgets connections': ['forget-idle'],
  /** Its evidence has the `client ids` and their `producer_byte_rate`. */
  throttles: ['quota'],
  'cuts off the consumer': ['cut-consumer'],
  'breaks DNS for clients': ['client-dns'],
} as const;

export const hasEffect = (fault: string, effect: keyof typeof faultsByEffect): boolean =>
  (faultsByEffect[effect] as readonly string[]).includes(fault);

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
