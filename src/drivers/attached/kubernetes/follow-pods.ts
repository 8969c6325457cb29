/**
 * Keeps the pods of a namespace up to date. Faults ask for them many times a second, which is too often to
 * start kubectl.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../base/errors.ts';
import { parseJsonIfValid } from '../../../base/text/parse-json.ts';
import type { Kubectl } from './kubectl.ts';
import { formatPodPath, listPods, type Pod } from './pod.ts';

export interface FollowedPods extends AsyncDisposable {
  /**
   * @throws EnvironmentError while the API server is not responding, because an old state would prove nothing
   */
  get(name: string): Pod | undefined;
  /** Calls the listener after each change of any pod. */
  onChange(listener: () => void): void;
}

const retryMs = 1_000;
/** A watch whose connection has died reports nothing, so each one is replaced after this time. */
const watchSeconds = 60;

export async function followPods(kubectl: Kubectl): Promise<FollowedPods> {
  const listeners: (() => void)[] = [];
  const end = new AbortController();
  let pods = new Map<string, Pod>();
  let failure: Error | undefined;
  const notify = () => {
    for (const listener of listeners) listener();
  };
  const list = async () => {
    const listed = await listPods(kubectl);
    pods = new Map(listed.pods.map((pod) => [pod.metadata.name, pod]));
    failure = undefined;
    notify();
    return listed.version;
  };
  const watch = async (version: string) => {
    const program = kubectl.start([
      'get',
      '--raw',
      `${formatPodPath(kubectl)}?watch=1&resourceVersion=${version}`,
    ]);
    program.onLine((line) => {
      // The last line of a watch that was ended can be incomplete.
      const { type, object }: { type?: string; object?: Pod } = parseJsonIfValid(line) ?? {};
      if (type === 'DELETED') pods.delete(object!.metadata.name);
      if (type === 'ADDED' || type === 'MODIFIED') pods.set(object!.metadata.name, object!);
      notify();
    });
    const expired = sleep(watchSeconds * 1_000, false, { signal: end.signal, ref: false }).catch(() => false);
    const lastError = await Promise.race([program.ended, expired]);
    await program.end();
    if (lastError) throw new EnvironmentError(`cannot watch the pods of ${kubectl.namespace}: ${lastError}`);
  };
  const follow = async (first: string) => {
    for (let version: string | undefined = first; !end.signal.aborted; version = undefined) {
      try {
        await watch(version ?? (await list()));
      } catch (error) {
        failure = error as Error;
        await sleep(retryMs);
      }
    }
  };
  const following = follow(await list());
  return {
    get(name) {
      if (failure !== undefined) throw failure;
      return pods.get(name);
    },
    onChange: (listener) => void listeners.push(listener),
    async [Symbol.asyncDispose]() {
      end.abort();
      await following;
    },
  };
}
