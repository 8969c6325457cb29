/** Measures the clock of each Kubernetes node that runs a Kafka pod, because it stamps the pod's log. */
import {
  measureJumpMs,
  measureOffset,
  type Offset,
  startSteadyClock,
} from '../../../model/cluster/clock-offset.ts';
import type { PodContainer } from '../cluster-file.ts';
import type { Kubectl } from './kubectl.ts';
import type { PodContext } from './pod-context.ts';
import { formatScript } from './scripts.ts';

export interface PodClocks extends Disposable {
  /** How far the pod's clock is ahead; 0 while no pod of its Kubernetes node can run a command. */
  getAheadMs(place: PodContainer): Promise<number>;
}

/** Each look for a jump starts kubectl for each Kubernetes node. */
const everyMs = 20_000;

export function followPodClocks({ kubectl, pods, places, fail }: PodContext): PodClocks {
  const now = startSteadyClock();
  const offsets = new Map<string | undefined, Offset>();
  const getHost = ({ name }: PodContainer) => pods.get(name)?.spec.nodeName;
  const measure = async (place: PodContainer) => {
    const host = getHost(place);
    // The pod may be restarting.
    const offset = await measurePodClock(kubectl, place, now).catch(() => undefined);
    if (offset === undefined || host !== getHost(place)) return;
    if (!offsets.has(host)) offsets.set(host, offset);
    if (measureJumpMs(offsets.get(host)!, offset) > 0)
      fail(`the clock of the Kubernetes node ${host} jumped`);
  };
  let isDisposed = false;
  const timer = setTimeout(async () => {
    for (const [host, [place]] of Map.groupBy(places.values(), getHost))
      if (offsets.has(host) && !isDisposed) await measure(place!);
    if (!isDisposed) timer.refresh();
  }, everyMs).unref();
  return {
    async getAheadMs(place) {
      if (!offsets.has(getHost(place))) await measure(place);
      return offsets.get(getHost(place))?.aheadMs ?? 0;
    },
    [Symbol.dispose]() {
      isDisposed = true;
      clearTimeout(timer);
    },
  };
}

async function measurePodClock(kubectl: Kubectl, place: PodContainer, now: () => number): Promise<Offset> {
  const program = kubectl.execute(place.name, place.container, formatScript('clock'));
  let answer = Promise.withResolvers<string>();
  program.onLine((line) => answer.resolve(line));
  const read = async () => {
    answer = Promise.withResolvers();
    program.send('time');
    const line = await Promise.race([answer.promise, program.ended]);
    if (!/^\d+\.\d+$/.test(line)) throw new Error(`cannot read the clock of pod ${place.name}: ${line}`);
    return { systemMs: Number(line) * 1_000 };
  };
  return await measureOffset({ read }, now).finally(program.end);
}
