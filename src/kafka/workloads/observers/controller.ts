/**
 * Observes the active controller from two sources; the highest epoch wins.
 *
 * - Every broker is polled separately: an isolated broker may still report the old controller.
 * - A controller logs its own election. This is known at once, even while brokers wait for a frozen
 *   controller. In ZooKeeper mode it is the only source of the epoch.
 */
import { type Access, accessThrough } from '../../../model/cluster/access.ts';
import type { Cluster } from '../../../model/cluster/cluster.ts';
import { parseElection } from '../../../model/cluster/elections.ts';
import { findPossibleControllers } from '../../../model/cluster/targets.ts';
import { describeController } from '../../requests/administration.ts';
import { brokerConnections } from '../../requests/broker-connections.ts';
import { type Observation, pause, waitForTurn } from './observation.ts';

export interface Controller {
  node: string | null;
  epoch: number | null;
}

const pollIntervalMs = 250;
/** Of a watched cluster, only one broker is asked, and less often. */
const watchedPollMs = 1_000;
/** After this time without a response, the broker's last report no longer counts. */
const requestTimeoutMs = 2_000;

/**
 * Emits an event whenever the controller or its epoch changes. `watch` polls the brokers until the
 * observation ends; `readLogLine` needs every line of the nodes' logs, including those from before the run.
 */
export function controllerObserver(cluster: Cluster, { clock, emit, signal }: Observation) {
  const { topology, access } = cluster;
  const candidates = findPossibleControllers(topology);
  // An election before the run has a negative time. Then the event gets the time of the first report.
  const tracker = trackController((controller, electedNs = -1) => {
    emit({ kind: 'controller', ...controller }, electedNs < 0 ? clock.now() : electedNs);
  });
  const observeBroker = async (through: Access, wait: () => Promise<void>) => {
    const server = through.bootstrapServers[0]!;
    const connections = brokerConnections(through, {
      clientId: 'kafka-chaos-controller-observer',
      requestTimeoutMs,
    });
    try {
      while (!signal.aborted) {
        const reported = await connections
          .sendToAny((connection) => describeController(connection, topology.mode))
          .catch(() => null);
        const node = candidates.find(({ id }) => id === reported?.id)?.name;
        if (!signal.aborted) {
          tracker.addReport(server, node === undefined ? null : { node, epoch: reported!.epoch });
        }
        await wait();
      }
    } finally {
      await connections.close();
    }
  };
  return {
    readLogLine(node: string, line: string) {
      const election = parseElection(line);
      if (election === undefined) return;
      const timeNs = clock.at(election.atMs);
      if (topology.mode !== 'zk-to-kraft') tracker.addElection(node, election.epoch, timeNs);
      // During a migration brokers are not polled, and epochs of ZooKeeper and KRaft are not comparable.
      else if (timeNs >= 0) emit({ kind: 'controller', node, epoch: election.epoch }, timeNs);
    },
    async watch(): Promise<void> {
      if (topology.mode === 'zk-to-kraft') return;
      if (cluster.watched === undefined) {
        await Promise.all(
          access.bootstrapServers.map((server, turn, { length }) =>
            observeBroker(accessThrough(access, server), () =>
              waitForTurn(turn, length, pollIntervalMs, signal),
            ),
          ),
        );
      } else if (candidates.length > 0) await observeBroker(access, () => pause(watchedPollMs, signal));
    },
  };
}

/**
 * Combines reports of brokers and elections from logs.
 * @param onChange also gets the time of the election if an election caused the change
 */
export function trackController(onChange: (controller: Controller, electedNs?: number) => void) {
  const reports = new Map<string, Controller | null>();
  let election: { node: string; epoch: number } | undefined;
  let last: Controller | undefined;
  /** The epoch of the controller that brokers have lost: an older election does not count. */
  let lostEpoch = Infinity;
  const update = (electedNs?: number) => {
    const reported = [...reports.values()].filter((each) => each !== null);
    const isKnown = election !== undefined && (reported.length > 0 || election.epoch > lostEpoch);
    const known = [...(isKnown ? [election!] : []), ...reported];
    const newest = known.toSorted((a, b) => (b.epoch ?? -1) - (a.epoch ?? -1))[0];
    const { node, epoch } = newest ?? { node: null, epoch: null };
    if (last !== undefined && node === last.node && epoch === last.epoch) return;
    if (node === null && last?.epoch != null) lostEpoch = last.epoch;
    last = { node, epoch };
    onChange(last, newest === election ? electedNs : undefined);
  };
  return {
    /** @param controller null if the broker knows none, or does not respond */
    addReport(broker: string, controller: Controller | null) {
      reports.set(broker, controller);
      update();
    },
    addElection(node: string, epoch: number, timeNs?: number) {
      if (election !== undefined && election.epoch >= epoch) return;
      election = { node, epoch };
      update(timeNs);
    },
  };
}
