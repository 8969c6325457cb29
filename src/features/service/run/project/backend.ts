import type Docker from 'dockerode';
import { controlPackets, type HoldRules } from '../../../../drivers/docker/packets.ts';
import { setPaused } from '../../../../drivers/docker/supervised-container.ts';
import type { PacketSwitches } from '../../../../model/cluster/abilities/network.ts';
import type { Backend } from '../service-control.ts';
import { listContainers } from './resources.ts';

export interface BackendContext {
  docker: Docker;
  project: string;
  holdRules: HoldRules;
  /** The addresses at which the containers reach Kafka, and from which this machine reaches them. */
  findGateways(): Promise<string[]>;
}

/** Disturbs the store or the dependencies of a service, without ending their processes. */
export function controlBackend(names: readonly string[], context: BackendContext): Backend {
  const { docker, project, holdRules, findGateways } = context;
  const packets = controlPackets(holdRules);
  const listIds = async (): Promise<string[]> =>
    (await Promise.all(names.map((each) => listContainers(docker, project, each)))).flat();
  const hold = (action: string, except: 'not-from' | 'not-to'): PacketSwitches =>
    packets.hold([], action, async () => {
      // A registry that stores its schemas in Kafka keeps that connection. An output command on this
      // machine would use up the resets that are meant for the service.
      const rule = [action, ...(await findGateways()).map((address) => `${except}=${address}`)].join(' ');
      return (await listIds()).map((network) => ({ network, rules: [rule] }));
    });
  const setAllPaused = async (shouldPause: boolean): Promise<void> => {
    for (const id of await listIds()) await setPaused(docker.getContainer(id), shouldPause);
  };
  return {
    names,
    refuse: () => hold('input reject', 'not-from'),
    resetAnswers: (percent) => hold(`output reset=${percent}`, 'not-to'),
    dropAnswers: () => hold('output reject', 'not-to'),
    freeze: { on: () => setAllPaused(true), off: () => setAllPaused(false) },
  };
}
