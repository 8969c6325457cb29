/**
 * A combined node joins the quorum before it registers as a broker. Until then, Kafka shows it like a
 * dedicated controller.
 */
import type { FoundNode } from './discover.ts';
import type { RunningContainer } from './running-containers.ts';

/** The ids of controllers. */
export interface UnregisteredBrokers {
  /** Their containers are configured as brokers, too. */
  certain: number[];
  /** Their roles are unknown, and other controllers are brokers, too. */
  possible: number[];
}

export function findUnregisteredBrokers<Node extends Pick<FoundNode, 'id' | 'roles'>>(
  nodes: readonly Node[],
  containers: ReadonlyMap<Node, Pick<RunningContainer, 'processRoles'>>,
): UnregisteredBrokers {
  const controllers = nodes
    .filter(({ roles }) => roles.join() === 'controller')
    .map((node) => ({ id: node.id, isBroker: containers.get(node)?.processRoles?.includes('broker') }));
  const hasCombinedNodes = nodes.some(({ roles }) => roles.length > 1);
  return {
    certain: controllers.filter(({ isBroker }) => isBroker).map(({ id }) => id),
    possible: controllers
      .filter(({ isBroker }) => isBroker === undefined && hasCombinedNodes)
      .map(({ id }) => id),
  };
}
