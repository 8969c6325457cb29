/**
 * Unregisters a live broker, like an administrator who removes a dead broker but enters the wrong id.
 *
 * The controller removes the broker from all ISRs at once, and the other brokers no longer report it to
 * clients (tested with Kafka 3.9.2 and 4.3.1). Its process still runs and answers, but its heartbeats fail
 * with STALE_BROKER_EPOCH, and it never registers again by itself. Only a restart helps. The healing uses
 * SIGKILL, because a controlled shutdown needs heartbeats: after SIGTERM, the process was still running 90
 * seconds later.
 */
import { z } from 'zod';
import { EnvironmentError, UsageError } from '../base/errors.ts';
import { registeredBrokers, unregisterBroker } from '../kafka/requests/administration.ts';
import { ifPossible } from '../kafka/requests/request.ts';
import { forceRestart, proveServing, requireRestartable } from '../model/cluster/process-life.ts';
import { nodeFault } from './damage.ts';

export const unregister = nodeFault({
  kind: 'unregister',
  summary:
    'unregisters a running broker from the cluster; healed by restarting the broker, which then registers again',
  leavesTraces: true,
  needs: ['processes', 'watchdog'],
  parameters: z.strictObject({}),
  validateTopology: ({ mode }) =>
    mode === 'zk'
      ? 'brokers can be unregistered only in KRaft mode; in ZooKeeper mode, a broker stays registered until its session ends'
      : undefined,
  async damage({ cluster, admin }, node) {
    if (!node.roles.includes('broker'))
      throw new UsageError(`${node.name} cannot be unregistered: it is not a broker`);
    if (!(await registeredBrokers(admin)).includes(node.id)) {
      throw new EnvironmentError(`${node.name} cannot be unregistered: it is not registered`);
    }
    const { pid } = await requireRestartable(cluster, node, 'unregistered');
    const repair = { node: node.name, do: 'register' } as const;
    let wasRequested = false;
    return {
      effect: `${node.name} is no longer registered`,
      apply() {
        wasRequested = true;
        cluster.journal?.add(repair);
        return unregisterBroker(admin, node.id);
      },
      async proveEffect() {
        const registered = await registeredBrokers(admin);
        if (registered.includes(node.id)) return undefined;
        const { running } = await cluster.processes.state(node);
        return { pid, running, registered: false, 'registered brokers': registered.join(',') };
      },
      async undo() {
        if (!wasRequested) return;
        await forceRestart(cluster, node);
        cluster.journal?.remove(repair);
      },
      async proveHealed() {
        const registered = await ifPossible(registeredBrokers(admin));
        if (!registered?.includes(node.id)) return undefined;
        const serving = await proveServing(cluster, node);
        return serving && { ...serving, registered: true };
      },
    };
  },
});
