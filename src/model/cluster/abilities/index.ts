/**
 * What a driver can do with the nodes of a cluster. Each ability is small, and optional: a fault names those
 * that it needs. No function waits until a started node is ready.
 */

import type { AddedAbilities } from '../../../base/extension-types.ts';
import type { Java, JavaClients } from './java.ts';
import type {
  Capacity,
  Dns,
  IdleConnections,
  Links,
  Network,
  Packets,
  Pings,
  Requests,
  Resolver,
  Toxics,
  Wire,
} from './network.ts';
import type { Drains, Evictions, LoadPods, PodDeletion, Pods } from './pods.ts';
import type { Cpus, Logs, Memory, Pausing, Processes, Replacement } from './processes.ts';
import type { Acls, Certificates, Logins, Quotas } from './security.ts';
import type { Disks, Files, SlowDisks } from './storage.ts';
import type { Engine, Helpers, Relay, Standby } from './surroundings.ts';

export interface Abilities extends AddedAbilities {
  processes: Processes;
  /** A process that has ended can be kept down until `processes.start`. */
  downtime: true;
  /** If kafka-chaos is killed, another process undoes its changes, or removes the cluster. */
  watchdog: true;
  pausing: Pausing;
  pings: Pings;
  links: Links;
  toxics: Toxics;
  requests: Requests;
  wire: Wire;
  idleConnections: IdleConnections;
  capacity: Capacity;
  packets: Packets;
  network: Network;
  dns: Dns;
  clientDns: Resolver;
  logs: Logs;
  cpus: Cpus;
  memory: Memory;
  files: Files;
  disks: Disks;
  slowDisks: SlowDisks;
  replacement: Replacement;
  java: Java;
  javaClients: JavaClients;
  acls: Acls;
  certificates: Certificates;
  logins: Logins;
  quotas: Quotas;
  standby: Standby;

  helpers: Helpers;
  engine: Engine;
  relay: Relay;
  pods: Pods;
  podDeletion: PodDeletion;
  evictions: Evictions;
  drains: Drains;
  loadPods: LoadPods;
}
export type AbilityName = keyof Abilities;

/** Uses of an ability that need more of the kernel than the ability itself. Only the engine can lack them. */
const variants = [
  'randomLoss',
  'refusedLinks',
  'refusedDependencies',
  'lostAnswers',
  'failedLookups',
  'slowLookups',
] as const;

/** What a fault with its parameters can require. */
export type Need = AbilityName | (typeof variants)[number];
export const isAbility = (need: Need): need is AbilityName => !variants.some((variant) => variant === need);

/** Why each of these needs is not met, as the end of a sentence. */
export type MissingAbilities = Partial<Record<Need, string>>;

/** @returns the reason for the first need that is not met */
export const explainUnmet = (needs: readonly Need[], missing: MissingAbilities = {}): string | undefined =>
  needs.map((need) => missing[need]).find(Boolean);
