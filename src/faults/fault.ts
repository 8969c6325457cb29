/**
 * The types of faults. A fault damages its target, proves the effect, undoes the damage, and proves that the
 * target is healed.
 */

import type { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import type { AddedControls, AddedFaultTraits } from '../base/extension-types.ts';
import type { OperationName } from '../kafka/past/operations.ts';
import type { OpenTransaction } from '../kafka/past/transactions.ts';
import type { Admin } from '../kafka/requests/admin.ts';
import type { Gate } from '../kafka/requests/gate.ts';
import type { RunningGroup } from '../kafka/workloads/consumer.ts';
import type { AbilityName, Need } from '../model/cluster/abilities/index.ts';
import { type ClusterWith, withAbilities } from '../model/cluster/cluster.ts';
import type { LinkTarget } from '../model/cluster/link-targets.ts';
import type { Mode } from '../model/cluster/mode.ts';
import type { Link, Node, Topology } from '../model/cluster/topology.ts';
import type { Demand } from '../model/cluster/turn.ts';
import type { Evidence } from '../model/history/entry.ts';

/** The targets of faults. A fault has one kind of target. */
export interface FaultTargets {
  nodes: readonly Node[];
  links: readonly Link[];
  /** The number of a partition of the topic under test. */
  partition: number;
  /** The whole cluster: there is nothing to select. */
  cluster: null;
}

/** With the abilities that a fault names in `needs`. */
export interface FaultContext<Needs extends AbilityName = never> extends AddedControls {
  cluster: ClusterWith<Needs>;
  admin: Admin;
  topic: string;
  /** The gate through which the running consumer connects, if there is a consumer. */
  consumerGate?: Pick<Gate, 'close' | 'open' | 'connections' | 'refused'>;
  /** The consumer groups of the client libraries. */
  clientGroups?: readonly Pick<RunningGroup, 'process' | 'kill' | 'restart' | 'hasExited'>[];
  userService?: UserService | undefined;
  /** The topic with which a participant keeps the cluster busy. */
  busyTopic?: string | undefined;
  past?: Past | undefined;
  /** The names of the client libraries that write and read in the run. */
  libraries?: Record<'writers' | 'readers', readonly string[]>;
  /** Called when links are damaged, before it is proved. */
  onDamage?(links: readonly Link[]): void;
  /** Aborts the injection, and the wait for the healing. Damage is undone in any case. */
  signal: AbortSignal;
}

/** The past of the cluster, if the workload has one. */
export interface Past {
  /** Begins when the operations before it have ended. @returns what was done */
  administer(operation: OperationName): Promise<string>;
  /** Writes to a new topic with this many replicas, and leaves the transaction open. */
  openTransaction(replicas: number): Promise<OpenTransaction>;
  /**
   * Gives each broker its roles back, moves replicas, and waits until every kind of work has succeeded. What
   * fails is recorded. Call it while all replicas are in sync.
   * @param when for a finding, such as "after the restart of broker-1"
   */
  exercise(when: string): Promise<void>;
  /** No further work begins until the result is disposed. */
  pause(): Disposable;
}

/** The user's service, as far as the faults and steps of the engine have to consider it. */
export interface UserService {
  /** Its consumer group; undefined if it has none, or if that is unknown. */
  group?: string | undefined;
  /**
   * The permissions for `operation` that it needs on its own topics.
   * @throws NoEffectError if its topics are unknown
   */
  listPermissions(operation: Permission['operation']): Promise<Permission[]>;
  /** Narrows a fault of requests down to those of the service, or tells why it sends no such request. */
  aimRequests?(aim: RequestAim): Pick<RequestAim, 'topic' | 'group'> | { obstacle: string };
  /** How long it collects inputs before it writes their results; 0 if it writes them at once. */
  getBatchMs?(): number;
  /** Whether new inputs have stopped coming out. */
  hasFallenSilent?(): Promise<boolean>;
  /** Waits until a new input of each partition has come out. @returns whether that happened in time */
  untilFlowing?(atMostMs: number): Promise<boolean>;
  /** Waits until all inputs so far have come out. */
  untilDelivered?(atMostMs: number): Promise<void>;
}

export interface Permission {
  operation: 'READ' | 'WRITE' | 'ALL';
  topic: string;
}

export interface RequestAim {
  apis: readonly string[];
  isRejected: boolean;
  mayMiss?: boolean | undefined;
  topic?: string | undefined;
  group?: string | undefined;
}

export interface Fault<
  Kind extends string = string,
  Target extends keyof FaultTargets = keyof FaultTargets,
  Parameters extends z.ZodObject = z.ZodObject,
> extends AddedFaultTraits {
  kind: Kind;
  /** One line for `kafka-chaos list faults`: what the fault does, and how it is healed. */
  summary: string;
  target: Target;
  /** For an experiment that names no target. */
  defaultTarget?: LinkTarget;
  /** Whether the healed cluster differs from a new one, so that no other run should use it. */
  leavesTraces?: true;
  /**
   * Whether it is over, or its nodes are starting again, when the next step begins. Healing it later changes
   * nothing, so it has no duration.
   */
  isMomentary?: true;
  /**
   * What the cluster needs of the machine while the fault lasts, and while it heals. Without it, the run is
   * busy from the injection to its end.
   */
  demands?: Record<'active' | 'healing', Demand>;
  /** What the cluster must be able to do. */
  needs: readonly AbilityName[];
  /** Whether the experiment must have `workload.past`. */
  needsPast?: true;
  /** What it must be able to do for some parameters, in addition. */
  needsFor?(parameters: z.output<Parameters>): readonly Need[];
  /**
   * Whether it affects only the topics and clients of kafka-chaos, and so cannot reach the user's
   * service.
   */
  sparesService?(parameters: z.output<Parameters>): boolean;
  /**
   * Why no experiment may use it in an attached cluster, which has other users and outlives the run.
   * @returns the end of a sentence; undefined if it may
   */
  explainHarm?(parameters: z.output<Parameters>, hasService: boolean): string | undefined;
  /** The parameters that an experiment can set. Each has a description with its unit. */
  parameters: Parameters;
  /** For a dry run, if a list of the parameters would be hard to read. */
  describe?(parameters: z.output<Parameters>): string;
  /** Returns the reason why a topology does not support the fault, or undefined if it does. */
  validateTopology?(topology: Topology): string | undefined;
  /** Returns the reason why a Kafka version does not support the fault, or undefined if it does. */
  validateVersion?(kafkaVersion: string, mode: Mode): string | undefined;
  /**
   * Damages the target, and waits until the effect is proven.
   * @throws after undoing the damage, if the effect is not proven in time
   */
  inject(
    context: FaultContext,
    target: FaultTargets[Target],
    parameters: z.output<Parameters>,
  ): Promise<ActiveFault>;
}

export function listNeeds({ needs, needsFor }: Fault, parameters: Record<string, unknown>): Need[] {
  return [...needs, ...(needsFor?.(parameters) ?? [])];
}

/** Healing shows that a fault never had an effect. */
export class NoEffectError extends EnvironmentError {}

export interface ActiveFault {
  evidence: Evidence;
  /**
   * Undoes the damage, and does not wait for the healing, because another fault may still prevent it. Further
   * calls have no effect.
   */
  undo(): Promise<void>;
  /** Waits until the target is healed, and returns the proof. */
  awaitHealed(): Promise<Evidence>;
}

type FaultDefinition<
  Kind extends string,
  Target extends keyof FaultTargets,
  Parameters extends z.ZodObject,
  Needs extends AbilityName,
> = Omit<Fault<Kind, Target, Parameters>, 'needs' | 'inject'> & {
  needs: readonly Needs[];
  inject(
    context: FaultContext<Needs>,
    target: FaultTargets[Target],
    parameters: z.output<Parameters>,
  ): Promise<ActiveFault>;
};

/** The fault is refused, with the reason, in a cluster that lacks what it needs. */
export function defineFault<
  const Kind extends string,
  Target extends keyof FaultTargets,
  Parameters extends z.ZodObject,
  const Needs extends AbilityName,
>(fault: FaultDefinition<Kind, Target, Parameters, Needs>): Fault<Kind, Target, Parameters> {
  return {
    ...fault,
    inject: async (context, ...rest) =>
      await fault.inject({ ...context, cluster: withAbilities(context.cluster, ...fault.needs) }, ...rest),
  };
}
