import { UsageError } from '../base/errors.ts';
import { waitUntil } from '../base/promises.ts';
import { errorNamesOf } from '../kafka/requests/request.ts';
import type { Listener } from '../model/cluster/abilities/security.ts';
import type { ClusterWith } from '../model/cluster/cluster.ts';
import { proveServing, requireRunning, shutDown } from '../model/cluster/process-life.ts';
import type { Node } from '../model/cluster/topology.ts';
import type { Damage } from './damage.ts';

/** Kafka reads a new certificate within a second. */
const usedWithinMs = 5_000;

/**
 * A broker assigns connections to its network threads in turn. On the inter-broker listener, each thread can
 * refuse a certificate that the others use.
 */
const connectionsToCheck: Record<Listener, number> = { clients: 1, brokers: 8 };

function acceptRefusal(error: Error): false {
  if (errorNamesOf(error.cause).includes('INVALID_CONFIG')) return false;
  throw error;
}

interface Wanted {
  effect: string;
  listener: Listener;
  certificate: { expiresInMs?: number; isTrusted?: boolean };
}

/** What the faults of certificates share: a running broker gets another certificate, and later a good one. */
export async function damageCertificate(
  cluster: ClusterWith<'certificates' | 'processes'>,
  node: Node,
  { effect, listener, certificate }: Wanted,
): Promise<Damage> {
  const { certificates } = cluster;
  if (!node.roles.includes('broker'))
    throw new UsageError(`${node.name} is not a broker, and this fault works only on brokers`);
  await requireRunning(cluster, node, 'given another certificate');
  const isGood = async () => {
    const { expiresAt, isTrusted } = await certificates.read(node, listener);
    return { isGood: isTrusted && expiresAt.getTime() > Date.now(), expiresAt: expiresAt.toISOString() };
  };
  let wasRestarted = false;
  return {
    effect: `${node.name} ${effect}`,
    apply: () => certificates.replace(node, listener, certificate),
    async proveEffect() {
      for (let i = 1; i < connectionsToCheck[listener]; i++) if ((await isGood()).isGood) return undefined;
      const { isGood: stillGood, expiresAt } = await isGood();
      return stillGood ? undefined : { 'certificate for': listener, 'expires at': expiresAt };
    },
    async undo() {
      const isUsed = async () => (await isGood()).isGood;
      const isAccepted = await certificates.replace(node, listener, {}).then(() => true, acceptRefusal);
      if (isAccepted && (await waitUntil(isUsed, { atMostMs: usedWithinMs }))) return;
      // Between brokers, a new certificate has to get on with the one before, and an expired one gets on with
      // nobody. With ZooKeeper, Kafka refuses the change; in KRaft it confirms the change, and goes on with
      // the expired certificate. A restart reads the new one.
      wasRestarted = true;
      await shutDown(cluster, node);
      await cluster.processes.start(node);
    },
    async proveHealed() {
      if (wasRestarted && (await proveServing(cluster, node)) === undefined) return undefined;
      const { isGood: isHealed, expiresAt } = await isGood();
      return isHealed ? { 'expires at': expiresAt, 'needed a restart': wasRestarted } : undefined;
    },
  };
}
