/** A chain: services that pass each input on to the next one, through Kafka topics. */

export interface Hop {
  /** Its name in the Compose project. */
  service: string;
  /** The topic that it reads. Missing if it takes the inputs from outside of Kafka. */
  from?: string | undefined;
  /** The topic that it writes. Missing if the output command shows its results. */
  to?: string | undefined;
}

export interface Chain {
  /** In the order in which an input passes them. */
  hops: Hop[];
  /** The service that faults kill, freeze and redeploy. */
  tested: string;
  /** Whether the first service is the API to which the inputs are sent. */
  beginsWithApi: boolean;
}

/** A service can appear twice, for example as the API and as the consumer of replies. */
export function findTestedHop({ hops, tested }: Chain): Hop | undefined {
  const own = hops.filter(({ service }) => service === tested);
  return own.find(({ from }) => from !== undefined) ?? own[0];
}

/** Whose consumer group is observed: the tested service, or the first consumer if it has no group. */
export const findObservedHop = (chain: Chain): Hop & { from: string } =>
  [findTestedHop(chain), ...chain.hops].find((hop) => hop?.from !== undefined) as Hop & { from: string };

export const listInnerTopics = ({ hops }: Chain): string[] => hops.slice(1).map(({ from }) => from!);

/** "orders → billing → invoices → mailer". */
export const describeChain = (hops: readonly Hop[]): string =>
  [hops[0]?.from, ...hops.flatMap(({ service, to }) => [service, to])].filter(Boolean).join(' → ');
