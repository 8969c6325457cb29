/** Extends a change until Strimzi's operator has carried it out. */
import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../base/errors.ts';
import { unlessAborted } from '../../base/promises.ts';
import type { KubernetesSection } from '../../drivers/attached/cluster-file.ts';
import { connectKubernetes } from '../../drivers/attached/kubernetes/kubectl.ts';
import { trackOperator } from '../../drivers/attached/kubernetes/strimzi/operator-progress.ts';
import { compareWarnings } from '../../drivers/attached/kubernetes/strimzi/operator-warnings.ts';
import type { OperatorState } from '../../drivers/attached/kubernetes/strimzi/operator-work.ts';
import { findKafka, getResource, listParts } from '../../drivers/attached/kubernetes/strimzi/resources.ts';

export interface Operator {
  first: OperatorState;
  /** What was read last. */
  latest(): OperatorState;
  read(): Promise<OperatorState>;
}

export interface FollowedOperator extends Disposable {
  /**
   * Returns when the operator has finished, or is not needed. In every other case, it reports a doubt first.
   */
  waitUntilFinished(beginsWithinMs: number, signal: AbortSignal): Promise<void>;
}

/** Two periodic reconciliations, with time to spare. */
export const operatorBeginsWithinMs = 300_000;
const pollMs = 3_000;
export const waitingMessage = "waiting for Strimzi's operator";

/** @throws UsageError or EnvironmentError if the resources cannot be read, or belong to another cluster */
export async function findOperator(kubernetes: KubernetesSection, clusterId: string): Promise<Operator> {
  const kubectl = await connectKubernetes(kubernetes);
  const { metadata, status } = await findKafka(kubectl, kubernetes.strimzi?.kafka);
  if ((status?.clusterId ?? clusterId) !== clusterId)
    throw new UsageError(
      `the Kafka ${metadata.name} has another cluster id than the brokers; check the address and --namespace`,
    );
  const read = async (): Promise<OperatorState> => ({
    kafka: await getResource(kubectl, 'Kafka', metadata.name),
    ...(await listParts(kubectl, metadata.name)),
  });
  const first = await read();
  let latest = first;
  return {
    first,
    latest: () => latest,
    async read() {
      latest = await read();
      return latest;
    },
  };
}

/**
 * Call it before the user's command, during which the operator may already work or fail.
 * @param isExpected whether to wait for an operator that has got no work yet
 */
export function followOperator(
  { first, latest, read }: Operator,
  { mark, note, doubt }: Record<'mark' | 'note' | 'doubt', (text: string) => void>,
  isExpected: boolean,
): FollowedOperator {
  const progress = trackOperator(first);
  const end = new AbortController();
  let wait: { sinceMs: number; beginsWithinMs: number } | undefined;
  const isNeedless = (): boolean => !isExpected && progress.isIdle();
  const poll = async (): Promise<void> => {
    for (let reported = ''; ; await sleep(pollMs, undefined, { signal: end.signal })) {
      // A state that was read before the command ended may lack the command's last step.
      const current = wait;
      progress.add(await read().catch((error: Error) => error), performance.now());
      if (end.signal.aborted) return;
      if (current === undefined) continue;
      if (isNeedless() || progress.isOver(current.sinceMs + current.beginsWithinMs)) return;
      if (reported !== progress.describe()) mark(`${waitingMessage}: ${progress.describe()}`);
      reported = progress.describe();
    }
  };
  const polling = poll();
  polling.catch(() => {});
  return {
    async waitUntilFinished(beginsWithinMs, signal) {
      wait = { sinceMs: performance.now(), beginsWithinMs };
      await unlessAborted(polling, signal).catch((error: Error) => {
        if (!signal.aborted) throw error;
      });
      for (const quote of compareWarnings(first, latest()).others) note(quote);
      if (isNeedless()) return;
      const problem = progress.findProblem();
      if (problem === undefined && !signal.aborted) mark("Strimzi's operator has finished");
      else doubt(problem ?? "the watch ended while it was waiting for Strimzi's operator");
    },
    [Symbol.dispose]: () => end.abort(),
  };
}
