/** How the packets of a link are recognized in the network of its destination. */
import { UsageError } from '../../base/errors.ts';
import { clients, type Link, type Topology } from '../../model/cluster/topology.ts';

/** The addresses of each node, by its name. A dead node has none. */
export type Addresses = ReadonlyMap<string, readonly string[]>;

/** Below the ports that Linux gives to connections, and far from those that people give to Kafka. */
const firstProxyPort = 27_400;

export const getProxyPort = ({ links }: Topology, { name, destination }: Link): number =>
  firstProxyPort +
  links.filter((link) => link.destination === destination).findIndex((link) => link.name === name);

/**
 * @returns conditions such as `to-port=9092 from=10.0.0.2`, of which a request meets one. Clients are all who
 *   are no node.
 * @throws UsageError if the port is not known
 */
export function matchLink(
  { source, destination, service }: Link,
  port: number,
  addresses: Addresses,
): string[] {
  if (port === 0) throw new UsageError(`cluster.yaml has no "${service}" port for ${destination}`);
  const from =
    source === clients
      ? [
          [...addresses.values()]
            .flat()
            .map((address) => `not-from=${address}`)
            .join(' '),
        ]
      : addresses.get(source)!.map((address) => `from=${address}`);
  return from.map((each) => `to-port=${port} ${each}`);
}
