/**
 * The life cycle of a fault: apply the damage, prove the effect, undo the damage, prove the healing. The
 * damage is also undone if the effect cannot be proven.
 */
import pRetry from 'p-retry';
import type { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import { allSettledOrThrow, waitUntil } from '../base/promises.ts';
import type { AbilityName } from '../model/cluster/abilities/index.ts';
import type { Node, Topology } from '../model/cluster/topology.ts';
import type { Evidence } from '../model/history/entry.ts';
import { type ActiveFault, defineFault, type Fault, type FaultContext, NoEffectError } from './fault.ts';

/** Evidence, in which facts that the cluster cannot tell are undefined. */
export type Facts = Record<string, Evidence[string] | undefined>;

export interface Damage {
  /** The effect as a sentence for error messages, such as "broker-1 was killed". */
  effect: string;
  apply(): Promise<unknown>;
  /** Returns facts that prove the effect, or undefined if there is no effect yet. */
  proveEffect(): Promise<Facts | undefined>;
  /** Says more about an effect that did not come, instead of `effect`. */
  explainMiss?(): string;
  /** Is called before the damage is undone. Returns the reason if the effect has not lasted until then. */
  explainEarlyEnd?(): Promise<string | undefined>;
  /** Undoes the damage. Must also work after `apply` has failed. */
  undo(): Promise<unknown>;
  /** Returns facts that prove the healing, or undefined if the target is not healed yet. */
  proveHealed(): Promise<Facts | undefined>;
  /** The maximum time until the effect, in ms. */
  timeoutMs?: number;
}

/** Defines a fault of nodes. Each node is damaged independently, and all at the same time. */
export function nodeFault<
  const Kind extends string,
  Parameters extends z.ZodObject,
  const Needs extends AbilityName,
>(options: {
  kind: Kind;
  summary: string;
  leavesTraces?: true;
  isMomentary?: true;
  demands?: NonNullable<Fault['demands']>;
  needs: readonly Needs[];
  parameters: Parameters;
  validateTopology?(topology: Topology): string | undefined;
  validateVersion?: NonNullable<Fault['validateVersion']>;
  /** Prepares the damage to one node. Throws if the node cannot be damaged now. */
  damage(context: FaultContext<Needs>, node: Node, parameters: z.output<Parameters>): Promise<Damage>;
}): Fault<Kind, 'nodes', Parameters> {
  const { damage, ...rest } = options;
  return defineFault({
    ...rest,
    target: 'nodes',
    inject: (context, nodes, parameters) =>
      injectEach(nodes, async (node) => applyDamage(context.signal, await damage(context, node, parameters))),
  });
}

const defaultTimeoutMs = 30_000;
/** Long, because a node that starts may have to wait for other nodes. */
const healTimeoutMs = 120_000;
/** For later attempts. */
const recheckTimeoutMs = 10_000;
/** A single failed request must not leave damage behind. */
const undoRetries = { retries: 3, minTimeout: 200, factor: 2 };

/**
 * Applies damage and waits for the proof of its effect. Undoes it and throws if there is no proof, or if
 * `signal` aborts.
 */
export async function applyDamage(signal: AbortSignal, damage: Damage): Promise<ActiveFault> {
  const { effect, timeoutMs = defaultTimeoutMs } = damage;
  const undo = once(async () => void (await pRetry(() => damage.undo(), undoRetries)));
  let atMostMs = healTimeoutMs;
  const awaitHealed = once(() => {
    const message = `the fault was not healed within ${atMostMs / 1000} s (fault: ${effect})`;
    const failure = () => message;
    const proof = waitForProof(() => proveHealed(damage), { timeoutMs: atMostMs, failure, signal });
    atMostMs = recheckTimeoutMs;
    return proof;
  });
  signal.throwIfAborted();
  try {
    await damage.apply();
    const evidence = await waitForProof(() => damage.proveEffect(), {
      timeoutMs,
      failure: () =>
        `the fault had no effect within ${timeoutMs / 1000} s; ${damage.explainMiss?.() ?? `expected: ${effect}`}`,
      signal,
    });
    return requireLasting(damage, { evidence, undo, awaitHealed });
  } catch (error) {
    throw await undoAfterFailure(error as Error, { undo, awaitHealed });
  }
}

/** A fault that ended by itself was weaker than the one that the experiment describes. */
function requireLasting({ explainEarlyEnd }: Damage, fault: ActiveFault): ActiveFault {
  if (explainEarlyEnd === undefined) return fault;
  // No error may prevent the healing.
  const findReason = once(() => explainEarlyEnd().catch(() => undefined));
  return {
    evidence: fault.evidence,
    undo: () => findReason().then(fault.undo),
    async awaitHealed() {
      const evidence = await fault.awaitHealed();
      const reason = await findReason();
      if (reason !== undefined) throw new NoEffectError(reason);
      return evidence;
    },
  };
}

/**
 * For a fault that does not suit the service. The run goes on, and lists the subject as not checked.
 * @param reason completes "because …"
 */
export const skipFault = (unchecked: string, reason: string): ActiveFault => ({
  evidence: { of: 'nothing', unchecked, reason },
  undo: async () => {},
  awaitHealed: async () => ({}),
});

/**
 * Injects a fault into all targets at the same time. If one injection fails, heals the other targets and
 * throws.
 */
export async function injectEach<Target extends { name: string }>(
  targets: readonly Target[],
  inject: (target: Target) => Promise<ActiveFault>,
): Promise<ActiveFault> {
  const results = await Promise.allSettled(targets.map(inject));
  const active = results.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  const undo = once(async () => void (await allSettledOrThrow(active.map((each) => each.undo()))));
  const awaitHealed = once(async () =>
    mergeEvidence(targets, await allSettledOrThrow(active.map((each) => each.awaitHealed()))),
  );
  const failure = results.find((each) => each.status === 'rejected');
  if (failure !== undefined) throw await undoAfterFailure(failure.reason, { undo, awaitHealed });
  const evidence = active.map((each) => each.evidence);
  return { evidence: mergeEvidence(targets, evidence), undo, awaitHealed };
}

/** Returns the error to throw: the cause, and the reason if undoing failed too. */
async function undoAfterFailure(
  cause: Error,
  { undo, awaitHealed }: Pick<ActiveFault, 'undo' | 'awaitHealed'>,
): Promise<Error> {
  try {
    await undo();
    await awaitHealed();
    return cause;
  } catch (error) {
    // An aborted run does not wait for the healing.
    if (error === cause) return cause;
    const reason = (error as Error).message;
    return new EnvironmentError(`${cause.message}; undoing the fault also failed: ${reason}`, { cause });
  }
}

/** Puts the target's name before each fact. */
function mergeEvidence(targets: readonly { name: string }[], evidence: readonly Evidence[]): Evidence {
  const facts = evidence.flatMap((each, index) =>
    Object.entries(each).map(([fact, value]) => [`${targets[index]!.name} ${fact}`, value]),
  );
  return Object.fromEntries(facts);
}

/** Calls `work` until it succeeds once, and then returns the same result every time. */
function once<T>(work: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  const attempt = async () => {
    try {
      return await work();
    } catch (error) {
      result = undefined;
      throw error;
    }
  };
  return () => (result ??= attempt());
}

/** A healing cluster may not answer yet. That is no error. */
async function proveHealed(damage: Damage): Promise<Facts | undefined> {
  try {
    return await damage.proveHealed();
  } catch (error) {
    if (error instanceof EnvironmentError) return undefined;
    throw error;
  }
}

async function waitForProof(
  prove: () => Promise<Facts | undefined>,
  { timeoutMs, failure, signal }: { timeoutMs: number; failure(): string; signal?: AbortSignal },
): Promise<Evidence> {
  const evidence = await waitUntil(prove, { atMostMs: timeoutMs, signal });
  if (evidence === false) throw new EnvironmentError(failure());
  return Object.fromEntries(Object.entries(evidence).filter(([, value]) => value !== undefined)) as Evidence;
}
