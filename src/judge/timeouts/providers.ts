/** The lowest values that managed services document for the timeouts of their clients. */
import type { Provider } from '../../model/cluster/provider.ts';
import type { Setting, Situation } from './situation.ts';

interface Minimum {
  /** The advice never sets a lower value. */
  recommended: number;
  /** The team may keep its own value down to this one. Default: any value. */
  permitted?: number;
}

/** By the names of the Java client. */
type Minimums = Readonly<Record<string, Minimum>>;

/** https://learn.microsoft.com/azure/event-hubs/apache-kafka-configurations */
const eventHubs: Minimums = {
  'request.timeout.ms': { recommended: 60_000, permitted: 20_001 },
  // The service accepts shorter sessions, but Microsoft warns that they cause one rebalance after another.
  'session.timeout.ms': { recommended: 30_000, permitted: 30_000 },
  'heartbeat.interval.ms': { recommended: 3_000 },
};

/** https://docs.aws.amazon.com/msk/latest/developerguide/bestpractices-kafka-client.html */
const msk: Minimums = {
  'request.timeout.ms': { recommended: 10_000 },
  'delivery.timeout.ms': { recommended: 60_000 },
};

const providers: ReadonlyMap<string | undefined, Minimums> = new Map<Provider, Minimums>([
  ['Azure Event Hubs', eventHubs],
  ['Amazon MSK', msk],
  ['Amazon MSK Serverless', msk],
]);

export const hasKnownMinimums = ({ provider }: Situation): boolean => providers.has(provider);

export const findMinimum = ({ library, key }: Setting, { provider }: Situation): Minimum | undefined =>
  library && providers.get(provider)?.[key];

export const isPermitted = (found: Setting, situation: Situation): boolean =>
  found.current >= (findMinimum(found, situation)?.permitted ?? 0);

/** @returns the wanted value, or else the closest one that the provider's documentation allows */
export function respectMinimum(wanted: number, found: Setting, situation: Situation): number {
  const { recommended = 0 } = findMinimum(found, situation) ?? {};
  const canKeep = wanted <= found.current && isPermitted(found, situation) && !found.isDerived;
  return Math.max(wanted, canKeep ? Math.min(found.current, recommended) : recommended);
}
